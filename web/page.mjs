// web/page.mjs: loads the program and gives it what only a page has: the mirror's HTML, storage, the
// address, the clipboard, a text editor. `window.orrery` tells a test how it goes.

import createOrrery from './orrery.js';
import {CodeField} from './code.mjs';
import {MirrorView} from './mirror.mjs';
import {unpacked} from './unpack.mjs';

const at = id => document.getElementById(id);
const canvas = at('canvas');
const line = at('editor');
const darkPreference = matchMedia('(prefers-color-scheme: dark)');
const stillPreference = matchMedia('(prefers-reduced-motion: reduce)');
const STORE = 'orrery.';
const STORED_MOST = 8;  // runs that are too long for an address
// In somebody else's page it takes neither keys nor the wheel before it is touched, and leaves nothing behind.
const isEmbedded = new URLSearchParams(location.search).has('embed');
const home = location.origin + location.pathname;

const [CODE, PROMPT] = [1, 2];  // of ui::Editor
const LINE_PER_EM = 1.21;  // of Inter; the program's sizes are heights of lines

let program = null;
let editing = null;  // the id of the field that one of the editors lies over
let isPrompt = false;

function call(name, types = [], values = [], result = null) {
  return program?.ccall(name, result, types, values);
}

const post = (id, kind, value) => call('orrery_post', ['string', 'string', 'string'], [id, kind, value]);
const mirror = new MirrorView(at('mirror'), post, canvas);
const code = new CodeField(at('code'), (kind, value) => post(editing, kind, value));

window.orrery = {
  framesDrawn: 0,
  // How long the last frames took: simulating and drawing, without what the graphics card does.
  frameMs: [],
  ready: false,
  readyMs: 0,  // after the visitor came
  // Whether everything that happened so far is drawn, mirrored and in the address.
  isIdle: () => call('orrery_idle', [], [], 'number') === 1,
  // Compares the world's bytes before and after the next frame: "unchanged", "changed" or "pending".
  checkFrame: () => call('orrery_check_frame'),
  memoryBytes: () => program.HEAPU8.length + (performance.memory?.usedJSHeapSize ?? 0),
  checkResult: () => call('orrery_check_result', [], [], 'string'),
};

function fail(title, text) {
  at('loading').hidden = true;
  at('failure-title').textContent = title;
  at('failure-text').textContent = text;
  at('failure').hidden = false;
}

function stopEditing() {
  if (!editing) return;
  editing = null;
  line.hidden = true;
  code.close();
  canvas.focus({preventScroll: true});
}

function keep(name, blob) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(blob);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
}

async function openFile(file) {
  if (!file || !program) return;
  const text = await file.text();
  call('orrery_open_file', ['string', 'number'], [file.name, program.stringToNewUTF8(text)]);
}

// Keeps a link under a new key, or under the one that the address has. Empty: there is no room.
function store(link) {
  const known = /^#stored=(\w+)$/.exec(location.hash)?.[1];
  const scenarioText = text => ['s', 't'].map(part => new URLSearchParams(text).get(part)).join();
  const key = known && scenarioText(host.load(`stored=${known}`)) === scenarioText(link) ? known : Date.now().toString(36);
  try {
    const all = Object.keys(localStorage).filter(each => each.startsWith(`${STORE}stored=`)).sort();
    if (key !== known) for (const old of all.slice(0, 1 - STORED_MOST)) localStorage.removeItem(old);
    localStorage.setItem(`${STORE}stored=${key}`, link);
    return key;
  } catch {
    return '';
  }
}

// Where the clipboard is closed, as without HTTPS, the visitor copies it.
async function copy(text) {
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    prompt('Copy this:', text);
  }
}

const scenarioOf = address => new URLSearchParams(address).get('s');
let wasAsked = location.hash !== '';  // the address is one that the visitor gave, and not yet answered
let film = null;

const host = {
  publish: json => {
    mirror.apply(JSON.parse(json));
    if (editing && !mirror.elements.has(editing)) stopEditing();
    const title = mirror.elements.get('title')?.textContent ?? 'Orrery';
    document.title = title === 'Orrery' ? title : `${title} · Orrery`;
  },
  isEmbedded: () => isEmbedded,
  drawn: (frames, ms) => {
    window.orrery.framesDrawn = frames;
    window.orrery.frameMs.push(ms);
    if (window.orrery.frameMs.length > 600) window.orrery.frameMs.shift();
    if (window.orrery.ready) return;
    window.orrery.ready = true;
    window.orrery.readyMs = performance.now();
    at('loading').hidden = true;
  },
  // A browser may refuse storage; then nothing is remembered.
  save: (key, text) => {
    if (isEmbedded) return;
    try {
      localStorage.setItem(STORE + key, text);
    } catch {}
  },
  load: key => {
    try {
      return localStorage.getItem(STORE + key) ?? '';
    } catch {
      return '';
    }
  },
  address: () => location.hash,
  // The gallery and each scenario are places that Back returns to; steps are not.
  setAddress: text => {
    const before = location.hash.slice(1);
    const isElsewhere = !wasAsked && (scenarioOf(before) !== scenarioOf(text) || !before !== !text);
    wasAsked = false;
    if (before === text || isEmbedded) return;
    history[isElsewhere ? 'pushState' : 'replaceState'](null, '', text ? '#' + text : home + location.search);
  },
  store,
  copyLink: text => copy(`${home}#${text}`),
  copyEmbedding: text => {
    const frame = document.createElement('iframe');
    Object.assign(frame, {src: `${home}?embed#${text}`, title: document.title, width: '100%', height: 540, loading: 'lazy', frameBorder: 0});
    copy(frame.outerHTML);
  },
  openWhole: text => open(`${home}#${text}`, '_blank', 'noopener'),
  theme: name => {
    document.documentElement.dataset.theme = name;
  },
  language: () => navigator.language,
  setLanguage: code => {
    document.documentElement.lang = code;
  },
  prefersDark: () => darkPreference.matches,
  reducesMotion: () => stillPreference.matches,
  edit: (id, label, {x, y, width, height, zoom, letters}, value, kind) => {
    if (editing !== id) stopEditing();
    const hasLines = kind === CODE;
    isPrompt = kind === PROMPT;
    editing = id;
    Object.assign((hasLines ? code.root : line).style, {left: `${x * zoom}px`, top: `${y * zoom}px`, width: `${width}px`, height: `${height}px`, scale: zoom});
    if (hasLines) return code.open(label, value);
    line.setAttribute('aria-label', label);
    line.style.fontSize = `${letters / LINE_PER_EM}px`;
    line.placeholder = label;
    line.value = value;
    line.hidden = false;
    line.focus();
    if (!isPrompt) line.select();
  },
  advise: (id, advice) => {
    if (id === editing) code.advise(JSON.parse(advice));
  },
  stopEditing,
  // Fields keep the canvas's letters while they are edited.
  font: (name, bytes) => document.fonts.add(new FontFace(name, bytes)),
  keepFile: (name, text) => keep(name, new Blob([text], {type: 'application/octet-stream'})),
  openFile: () => {
    const input = document.createElement('input');
    input.type = 'file';
    input.accept = '.json,.yaml,.yml';
    input.addEventListener('change', () => openFile(input.files[0]));
    input.click();
  },
  keepPicture: () => canvas.toBlob(blob => keep('orrery.png', blob)),
  // Begins to record (1) or ends it (0); -1: not here.
  film: () => {
    if (film) {
      film.stop();
      film = null;
      return 0;
    }
    if (!window.MediaRecorder || !canvas.captureStream) return -1;
    const parts = [];
    film = new MediaRecorder(canvas.captureStream(30), {videoBitsPerSecond: 8_000_000});
    film.addEventListener('dataavailable', event => parts.push(event.data));
    film.addEventListener('stop', () => keep('orrery.webm', new Blob(parts, {type: 'video/webm'})));
    film.start();
    return 1;
  },
  failed: problem => fail('Orrery cannot draw here', problem),
};

line.addEventListener('input', () => post(editing, 'input', line.value));
for (const each of [line, code.area]) {
  each.addEventListener('blur', () => {
    if (!editing) return;
    post(editing, 'set', each.value);
    stopEditing();
  });
}
line.addEventListener('keydown', event => {
  if (event.isComposing) return;
  if (isPrompt && event.key === 'Enter') {
    post(editing, 'enter', line.value);
    line.value = '';
    return;
  }
  // From an empty prompt, Tab leads on as everywhere.
  const completes = isPrompt && event.key === 'Tab' && !event.shiftKey && line.value !== '';
  if (completes || ['ArrowUp', 'ArrowDown', 'Enter', 'Escape'].includes(event.key)) {
    event.preventDefault();
    post(editing, 'key', event.key);
  }
  if (event.key === 'Enter') post(editing, 'set', line.value);
  if (event.key === 'Enter' || event.key === 'Escape') stopEditing();
  event.stopPropagation();
});

// The program sleeps while nothing happens. What comes without an event is seen within a second.
const EVENTS = ['pointermove', 'pointerdown', 'pointerup', 'mousemove', 'mousedown', 'mouseup', 'wheel', 'keydown', 'keyup',
  'touchstart', 'touchmove', 'touchend', 'focus', 'blur', 'resize', 'visibilitychange'];
for (const kind of EVENTS) window.addEventListener(kind, () => call('orrery_wake'), {capture: true, passive: true});
setInterval(() => call('orrery_wake'), 1000);

// Tab belongs to the page, and so do the browser's own keys; SDL would keep them.
window.addEventListener('keydown', event => {
  if (!editing && (event.ctrlKey || event.metaKey) && event.key.toLowerCase() === 'k') {
    event.preventDefault();
    event.stopImmediatePropagation();
    post('palette', 'click', '');
    return;
  }
  if (!editing && mirror.takeKey(event)) {
    event.preventDefault();
    event.stopImmediatePropagation();
  }
  if (document.activeElement !== canvas) return;
  const browsers = event.key === 'Tab' || event.altKey || event.metaKey || /^F\d+$/.test(event.key) ||
    (event.ctrlKey && event.key !== 'Control');
  if (browsers) event.stopImmediatePropagation();
}, true);

if (isEmbedded) {
  // The page around it scrolls until it is clicked; SDL would keep wheel and finger.
  canvas.classList.add('embedded');
  for (const kind of ['wheel', 'touchstart', 'touchmove', 'touchend']) {
    window.addEventListener(kind, event => {
      if (!canvas.matches(':focus')) event.stopImmediatePropagation();
    }, true);
  }
}

document.addEventListener('dragover', event => event.preventDefault());
document.addEventListener('drop', event => {
  event.preventDefault();
  openFile(event.dataTransfer.files[0]);
});
canvas.addEventListener('contextmenu', event => event.preventDefault());
canvas.addEventListener(isEmbedded ? 'mousedown' : 'pointerdown', () => canvas.focus({preventScroll: true}));
canvas.addEventListener('webglcontextlost', event => {
  event.preventDefault();
  call('orrery_stop');
  fail('The graphics were reset', 'The browser took the graphics context away. The address holds seed and step: reload to go on from here.');
});
window.addEventListener('hashchange', () => {
  wasAsked = location.hash !== '';
  stopEditing();
  call('orrery_open', ['string'], [location.hash]);
});
darkPreference.addEventListener('change', () => call('orrery_system_dark', ['number'], [darkPreference.matches ? 1 : 0]));
stillPreference.addEventListener('change', () => call('orrery_reduces_motion', ['number'], [stillPreference.matches ? 1 : 0]));
at('failure-reload').addEventListener('click', () => location.reload());

async function instantiate(imports, done) {
  let fault = null;
  try {
    const response = await fetch(new URL('orrery.wasm.lzma', import.meta.url));
    if (!response.ok) throw new Error(`orrery.wasm.lzma: ${response.status} ${response.statusText}`);
    // The compiler works on what is unpacked while the rest is still on its way.
    const whole = await unpacked(response.body, part => {
      at('progress').value = part;
    }, error => {
      fault = error;
    });
    const {instance, module} = await WebAssembly.instantiateStreaming(
      new Response(whole, {headers: {'Content-Type': 'application/wasm'}}), imports);
    done(instance, module);
  } catch (error) {
    fail('Orrery could not be loaded', (fault ?? error).message);
  }
}

async function main() {
  document.documentElement.dataset.theme = darkPreference.matches ? 'dark' : 'light';
  if (!window.WebGL2RenderingContext) {
    fail('Orrery needs WebGL 2', 'This browser does not offer it, or it is switched off. A current Firefox, Chrome, Edge or Safari has it.');
    return;
  }
  program = await createOrrery({
    canvas,
    host,
    instantiateWasm: (imports, done) => {
      instantiate(imports, done);
      return {};
    },
    onAbort: reason => fail('Orrery has stopped', `This is a bug: ${reason}. The address holds seed and step: reload to go on.`),
  });
  if (!isEmbedded) canvas.focus({preventScroll: true});
}

// Works without a network from the second visit on; where that is not possible, nothing is lost. But this machine's own
// addresses belong to other projects tomorrow: what an earlier visit left there goes.
async function prepareOffline() {
  const workers = navigator.serviceWorker;
  if (!workers || isEmbedded) return;
  if (!/^(localhost|.+\.localhost|127\.[\d.]+|\[::1\])$/.test(location.hostname)) {
    await workers.register('offline.js');
    return;
  }
  const left = await workers.getRegistration();
  const worker = left?.active ?? left?.waiting ?? left?.installing;
  if (worker?.scriptURL === new URL('offline.js', import.meta.url).href) await left.unregister();
  await caches.delete('orrery');
}

prepareOffline().catch(() => {});
main().catch(error => fail('Orrery could not be started', String(error.message ?? error)));
