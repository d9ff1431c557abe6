// web/mirror.mjs: the program's mirror as HTML.
//
// apply() makes the elements below `root` say what the list of nodes says, changing only what differs, so
// that a reader's place and the keyboard's focus survive. What is done to an element is posted back with
// the id of its node.

const TAGS = {
  region: 'section', heading: 'h2', text: 'p', status: 'p', log: 'pre', code: 'pre', button: 'button', toggle: 'button',
  slider: 'input', textbox: 'input', textarea: 'textarea', choice: 'select', option: 'option', table: 'table', row: 'tr',
  headercell: 'th', cell: 'td', list: 'ul', item: 'li', dialog: 'div',
};

// What these say to a screen reader is their label; other elements have words.
const LABELLED = ['region', 'dialog', 'list', 'table', 'log', 'code', 'slider', 'textbox', 'textarea', 'choice'];

export class MirrorView {
  // post(id, kind, value): hands an action to the program. `canvas` has the keyboard when no control has it.
  constructor(root, post, canvas) {
    this.canvas = canvas;
    this.opener = null;  // what had the keyboard before a menu took it
    this.root = root;
    this.post = post;
    this.elements = new Map();
    const idOf = event => event.target.closest('[data-id]')?.dataset.id;
    root.addEventListener('click', event => {
      const button = event.target.closest('button');
      if (button && !button.disabled) post(button.dataset.id, 'click', '');
    });
    root.addEventListener('input', event => {
      if (event.target.type === 'range') post(idOf(event), 'set', event.target.value);
      if (event.target.type === 'text') post(idOf(event), 'input', event.target.value);
    });
    root.addEventListener('keydown', event => {
      if (event.target.type === 'text' && event.key === 'Enter') post(idOf(event), 'key', 'Enter');
    });
    root.addEventListener('change', event => {
      if (event.target.type !== 'range') post(idOf(event), 'set', event.target.value);
    });
    root.addEventListener('focusin', event => post(idOf(event) ?? '', 'focus', ''));
    root.addEventListener('focusout', event => post(idOf(event) ?? '', 'blur', ''));
  }

  apply(nodes) {
    const focused = this.root.contains(document.activeElement) ? document.activeElement : null;
    const wanted = new Set(nodes.map(node => node.id));
    for (const [id, element] of this.elements) {
      if (wanted.has(id)) continue;
      element.remove();
      this.elements.delete(id);
    }
    const parents = [this.root];
    const before = [null];  // what was placed last at each depth
    for (const node of nodes) {
      parents.length = before.length = node.depth + 1;
      const parent = parents[node.depth];
      const element = this.element(node);
      const left = before[node.depth] ?? parent.words;
      const place = left ? left.nextSibling : parent.firstChild;
      if (place !== element) parent.insertBefore(element, place);
      this.update(element, node);
      before[node.depth] = element;
      parents.push(element);
      before.push(null);
    }
    if (focused) this.keepFocus(focused);
  }

  // The keyboard goes into a menu and comes back from it, and is never left with what has gone.
  keepFocus(focused) {
    const menu = this.elements.get('menu');
    if (menu && !this.opener) {
      this.opener = focused;
      menu.querySelector('button').focus();
    } else if (document.activeElement !== focused || focused.disabled) {
      [focused, this.opener, this.canvas].find(each => each?.isConnected && !each.disabled).focus({preventScroll: true});
    }
    if (!menu) this.opener = null;
  }

  // Arrows move through a menu and through the gallery; Escape leaves. True if the key was taken.
  takeKey({key, target, altKey, metaKey, shiftKey}) {
    if (altKey || metaKey) return false;
    // The canvas lies behind the mirror; from it, Tab would leave the page.
    if (key === 'Tab' && target === this.canvas && !shiftKey) {
      (this.elements.get('menu') ?? this.root).querySelector('button')?.focus();
      return true;
    }
    if (key === 'Escape' && this.root.contains(target)) {
      const close = this.elements.get('menu.close') ?? this.elements.get('door.close');
      if (close) close.click();
      else this.canvas.focus({preventScroll: true});
      return true;
    }
    const list = this.elements.get('menu') ?? this.elements.get('gallery');
    const move = {ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1}[key];
    if (!list || !move || target.matches('input')) return false;
    const buttons = [...list.querySelectorAll('button')];
    buttons.at((buttons.indexOf(target) + move) % buttons.length).focus();
    return true;
  }

  element(node) {
    const known = this.elements.get(node.id);
    if (known?.role_ === node.role) return known;
    known?.remove();
    const element = document.createElement(node.id === 'title' ? 'h1' : TAGS[node.role] ?? 'p');
    element.role_ = node.role;
    element.dataset.id = node.id;
    if (node.role === 'button' || node.role === 'toggle') element.type = 'button';
    if (node.role === 'slider') element.type = 'range';
    if (node.role === 'textbox') element.type = 'text';
    if (node.role === 'headercell') element.scope = 'col';
    if (['status', 'log', 'dialog'].includes(node.role)) element.setAttribute('role', node.role);
    this.elements.set(node.id, element);
    return element;
  }

  update(element, node) {
    const {role, label = '', value} = node;
    const on = Boolean(node.on);
    attribute(element, 'data-at', node.at ?? null);  // where it is on the canvas
    attribute(element, 'tabindex', node.hidden ? '-1' : null);
    if (LABELLED.includes(role)) attribute(element, 'aria-label', label || null);
    else if (role !== 'row') words(element, label);
    if (role === 'row') {
      attribute(element, 'aria-current', on ? 'step' : null);
    } else if (role === 'log' || role === 'code') {
      words(element, value ?? '');
    } else if (role === 'slider') {
      const [number, spoken] = (value ?? '0').split('\t');
      attribute(element, 'min', String(node.min));
      attribute(element, 'max', String(node.max));
      attribute(element, 'aria-valuetext', spoken ?? null);
      if (element.value !== number) element.value = number;
    } else if (role === 'textbox' || role === 'textarea') {
      if (document.activeElement !== element && element.value !== (value ?? '')) element.value = value ?? '';
    } else if (role === 'option') {
      attribute(element, 'value', label);  // a browser would make one blank of two
      if (element.selected !== on) element.selected = on;
    } else if (role === 'button' || role === 'toggle') {
      attribute(element, 'aria-keyshortcuts', node.shortcut ?? null);
      if (element.disabled !== Boolean(node.disabled)) element.disabled = Boolean(node.disabled);
      if (role === 'toggle') attribute(element, 'aria-pressed', String(on));
      else attribute(element, 'aria-current', on ? 'true' : null);
    } else if (value !== undefined && role !== 'choice') {
      attribute(element, 'data-value', value);
    }
  }
}

function attribute(element, name, value) {
  if (value === null) {
    if (element.hasAttribute(name)) element.removeAttribute(name);
  } else if (element.getAttribute(name) !== value) {
    element.setAttribute(name, value);
  }
}

// The element's own words, before its children.
function words(element, text) {
  if (!element.words) {
    if (text === '') return;
    element.words = document.createTextNode(text);
    element.insertBefore(element.words, element.firstChild);
  } else if (element.words.data !== text) {
    element.words.data = text;
  }
}
