// tests/browser/soak_test.mjs: a monkey with a seed. It clicks, types, scrubs, scrolls and resizes, and the
// page must neither complain nor grow without end. Half a minute; an hour with ORRERY_LONG=1. ORRERY_SEED
// picks another monkey.

import assert from 'node:assert/strict';
import {test} from 'node:test';

import {startBrowser} from './harness.mjs';

const SECONDS = Number(process.env.ORRERY_SOAK_SECONDS ?? (process.env.ORRERY_LONG ? 3600 : 30));
const SEED = Number(process.env.ORRERY_SEED ?? 1);
// Reserved, mostly untouched: 192 MiB each for the watched run, the one beside it, one that opens and one of the table
// over seeds, and 96 MiB for the gallery's pictures. The rest is history.
const MEMORY_MOST = 2 * 2 ** 30;
const KEYS = ['.', ',', 'Space', 'Home', 'End', 'm', 'o', 'g', 'n', 'p', 'r', 't', 'h', 'b', 'v', 'l', 'Enter', 'Escape',
  '-', '=', 'Shift+ArrowRight', 'Shift+ArrowLeft', 'Control+k', 'ArrowDown', 'Tab'];
const WORDS = ['step', 'show', 'open', 'kill', 'lock -main', '7', '3s', 'kubectl get pods', 'main', '{', '\u534f\u7a0b'];

// Mulberry32: small, and the same everywhere.
function random(seed) {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6D2B79F5) >>> 0;
    let t = Math.imul(state ^ (state >>> 15), 1 | state);
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
    return ((t ^ (t >>> 14)) >>> 0) / 4294967296;
  };
}

test(`a monkey plays for ${SECONDS} seconds`, {timeout: (SECONDS + 120) * 1000}, async () => {
  const browser = await startBrowser();
  try {
    const next = random(SEED);
    const pick = list => list[Math.floor(next() * list.length)];
    const done = [];
    const p = await browser.open('s=go/mutex');
    const {mouse, keyboard} = p.page;
    const at = () => {
      const {width, height} = p.page.viewportSize();
      return [Math.floor(next() * width), Math.floor(next() * height)];
    };
    const actions = {
      click: async () => mouse.click(...at()),
      drag: async () => {
        await mouse.move(...at());
        await mouse.down();
        await mouse.move(...at(), {steps: 4});
        await mouse.up();
      },
      wheel: async () => {
        await mouse.move(...at());
        await mouse.wheel(0, (next() - 0.5) * 800);
      },
      key: async () => keyboard.press(pick(KEYS)),
      type: async () => keyboard.type(pick(WORDS)),
      control: async () => p.page.evaluate(part => {
        const all = document.querySelectorAll('#mirror button:not([disabled])');
        all[Math.floor(part * all.length)]?.click();
      }, next()),
      resize: async () => p.page.setViewportSize({width: 320 + Math.floor(next() * 1500), height: 320 + Math.floor(next() * 900)}),
    };
    const chances = ['click', 'click', 'click', 'drag', 'wheel', 'key', 'key', 'key', 'type', 'control', 'control', 'control'];
    // Files are no toys for monkeys.
    p.page.on('filechooser', () => {});
    let most = 0;
    const end = Date.now() + SECONDS * 1000;
    while (Date.now() < end && p.problems.length === 0) {
      const action = next() < 0.01 ? 'resize' : pick(chances);
      done.push(action);
      await actions[action]();
      if (done.length % 50 === 0) {
        most = Math.max(most, await p.page.evaluate(() => window.orrery.memoryBytes()));
        assert.ok(await p.page.evaluate(() => document.getElementById('failure').hidden), 'the page has given up');
      }
    }
    console.log(`soak: ${done.length} actions of seed ${SEED}, at most ${(most / 2 ** 20).toFixed(0)} MiB`);
    assert.deepEqual(p.problems, [], `after ${done.length} actions of seed ${SEED}; the last: ${done.slice(-5)}`);
    assert.ok(most < MEMORY_MOST, `${most} bytes`);
  } finally {
    await browser.stop();
  }
});
