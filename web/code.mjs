// web/code.mjs: a field for code that lies over the canvas: colours, marked mistakes, and what may be written.
//
// The letters of the text area are see-through. Under it lie the same lines in colours, in the same font.

const PARTS = new RegExp([
  /(?<comment>(?<=^|\s)#.*)/, /(?<string>"(?:[^"\\]|\\.)*"?|'[^']*'?)/, /(?<=^[\s-]*|[{,]\s*)(?<key>[\w./-]+)(?=\s*:(?:\s|$))/,
  /(?<word>\b(?:true|false|null)\b)/, /(?<sign>[{}[\],])/,
].map(part => part.source).join('|'), 'g');
const SHOWN = 9;

function lineOf(text) {
  const line = document.createElement('div');
  let at = 0;
  for (const match of text.matchAll(PARTS)) {
    const [kind] = Object.entries(match.groups).find(([, words]) => words !== undefined);
    line.append(text.slice(at, match.index));
    const part = document.createElement('span');
    part.className = kind;
    part.textContent = match[0];
    line.append(part);
    at = match.index + match[0].length;
  }
  line.append(text.slice(at) || (at ? '' : '\u200b'));
  return line;
}

export class CodeField {
  // post(kind, value): tells the program.
  constructor(root, post) {
    this.root = root;
    this.post = post;
    this.under = root.querySelector('pre');
    this.area = root.querySelector('textarea');
    this.list = root.querySelector('ul');
    this.mistake = root.querySelector('output');
    this.offers = [];
    this.replaced = 0;
    this.area.addEventListener('input', () => this.changed());
    this.area.addEventListener('scroll', () => this.follow());
    this.area.addEventListener('click', () => this.show([]));
    this.area.addEventListener('keydown', event => this.key(event));
    this.list.addEventListener('pointerdown', event => {
      event.preventDefault();
      const place = [...this.list.children].indexOf(event.target.closest('li'));
      if (place >= 0 && this.isFresh) this.take(place);
    });
  }

  open(label, value) {
    this.area.setAttribute('aria-label', label);
    this.area.value = value;
    this.root.hidden = false;
    this.show([]);
    this.mistake.hidden = true;
    this.paint();
    this.area.focus();
    this.area.setSelectionRange(0, 0);
    this.tellCaret();
  }

  close() {
    this.root.hidden = true;
  }

  changed() {
    this.post('input', this.area.value);
    this.paint();
    this.tellCaret();
  }

  // In bytes, as the program counts.
  tellCaret() {
    const before = this.area.value.slice(0, this.area.selectionStart);
    this.caret = new TextEncoder().encode(before).length;
    this.isFresh = false;
    this.post('caret', String(this.caret));
  }

  paint() {
    this.under.replaceChildren(...this.area.value.split('\n').map(lineOf));
    this.follow();
  }

  follow() {
    this.under.style.transform = `translate(${-this.area.scrollLeft}px, ${-this.area.scrollTop}px)`;
  }

  advise({caret, marks, offers, replaced}) {
    if (caret !== this.caret) return;  // of a text that has changed since
    this.isFresh = true;
    for (const line of this.under.children) line.classList.remove('wrong');
    for (const {line} of marks) this.under.children[line - 1]?.classList.add('wrong');
    this.mistake.hidden = marks.length === 0;
    if (marks.length > 0) this.mistake.textContent = `${marks[0].line}: ${marks[0].message}`;
    this.replaced = replaced;
    // Nothing is offered before anything is typed.
    this.show(replaced > 0 ? offers.slice(0, SHOWN) : []);
  }

  show(offers) {
    this.offers = offers;
    this.chosen = 0;
    this.list.hidden = offers.length === 0;
    this.list.replaceChildren(...offers.map(({text, about}, place) => {
      const item = document.createElement('li');
      item.setAttribute('role', 'option');
      item.setAttribute('aria-selected', String(place === 0));
      const words = document.createElement('b');
      words.textContent = text;
      item.append(words, ' ', about);
      return item;
    }));
    if (offers.length === 0) return;
    const before = this.area.value.slice(0, this.area.selectionStart).split('\n');
    const line = this.under.children[before.length - 1];
    const letter = this.letterWidth();
    this.list.style.left = `${this.area.offsetLeft + 12 + before.at(-1).length * letter - this.area.scrollLeft}px`;
    this.list.style.top = `${line.offsetTop + line.offsetHeight + 12 - this.area.scrollTop}px`;
  }

  letterWidth() {
    const probe = document.createElement('span');
    probe.textContent = 'm'.repeat(20);
    this.under.lastChild.append(probe);
    const width = probe.getBoundingClientRect().width / 20;
    probe.remove();
    return width;
  }

  choose(place) {
    this.chosen = (place + this.offers.length) % this.offers.length;
    [...this.list.children].forEach((item, i) => item.setAttribute('aria-selected', String(i === this.chosen)));
  }

  // Typed, not set, so that it can be undone.
  write(text) {
    document.execCommand('insertText', false, text);
  }

  take(place) {
    const end = this.area.selectionStart;
    const before = new TextEncoder().encode(this.area.value.slice(0, end));
    const kept = new TextDecoder().decode(before.slice(0, before.length - this.replaced));
    this.area.setSelectionRange(kept.length, end);
    this.write(this.offers[place].text);
  }

  key(event) {
    event.stopPropagation();
    const offers = this.offers.length > 0;
    if (event.isComposing) return;
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
      event.preventDefault();
      this.post('key', 'Run');
    } else if (offers && ['ArrowDown', 'ArrowUp'].includes(event.key)) {
      event.preventDefault();
      this.choose(this.chosen + (event.key === 'ArrowDown' ? 1 : -1));
    } else if (offers && this.isFresh && (event.key === 'Enter' || event.key === 'Tab')) {
      event.preventDefault();
      this.take(this.chosen);
    } else if (event.key === 'Escape') {
      if (offers) this.show([]);
      else this.area.blur();
    } else if (event.key === 'Enter') {
      // The next line begins where this one does; deeper behind a key without a value.
      event.preventDefault();
      const line = this.area.value.slice(0, this.area.selectionStart).split('\n').at(-1);
      const indent = /^ *(?:- )?/.exec(line)[0].length;
      this.write('\n' + ' '.repeat(indent + (/:\s*$/.test(line) ? 2 : 0)));
    }
  }
}
