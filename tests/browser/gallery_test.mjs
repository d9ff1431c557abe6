// tests/browser/gallery_test.mjs: every scenario of the gallery in the page: its story is followed on each size of
// screen with the button in sight and in one place, to the end that the command line has, and back to its start.

import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {tmpdir} from 'node:os';
import {dirname, join, resolve} from 'node:path';
import {fileURLToPath} from 'node:url';

import {SCREENS, pageTests} from './harness.mjs';

const builds = process.env.ORRERY_BUILDS ?? join(resolve(dirname(fileURLToPath(import.meta.url)), '../..'), 'build');

function orrery(...words) {
  try {
    return execFileSync(join(builds, 'native/bin/orrery'), words, {
      cwd: tmpdir(), encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'],  // failing runs leave files
    });
  } catch (error) {
    return error.stdout;  // a scenario may fail on purpose
  }
}

const {pageTest} = pageTests();
const hasEnded = async p => await p.node('story.another').count() > 0 || !['At the start', 'Paused'].includes(await p.text('outcome'));

async function walk(p, name) {
  await p.page.evaluate(link => { location.hash = link; }, `s=${name}`);
  await p.page.waitForFunction(() => location.hash.includes('&step='), null, {timeout: 100_000});
  await p.settled();
  assert.equal(await p.page.locator('#mirror [data-value="empty"]').count(), 0, `${name} opens on nothing empty`);
  assert.ok(await p.page.locator('#mirror [data-id^="stage."]').count() > 1, `${name} has something on its stage`);
  const atStart = await p.text('history.hash');
  const button = await p.place('story.next');
  for (let presses = 0; !await hasEnded(p); presses++) {
    assert.ok(presses < 20, `the story of ${name} ends`);
    const before = await p.step();
    await p.click('story.next');
    assert.ok(await p.step() > before, `${name} goes on from step ${before}`);
    assert.deepEqual(await p.place('story.next'), button, name);
    assert.equal(await p.node('story').locator('[data-id^="story.answer"]:not([data-at])').count(), 0, `the answers of ${name} are in sight`);
  }
  await p.key('End');
  const [, hash, steps] = /hash=(\w+) steps=(\d+)/.exec(orrery('run', name));
  assert.equal(await p.text('history.hash'), `Hash of history ${hash}`);
  assert.equal(await p.step(), Number(steps));
  await p.key('Home');
  assert.equal(await p.text('history.hash'), atStart);
}

const names = JSON.parse(orrery('list', '--json')).map(({name}) => name);
for (const group of new Set(names.map(name => name.split('/')[0]))) {
  for (const [size, screen] of Object.entries(SCREENS)) {
    pageTest(`the stories of ${group}, ${size}`, 's=go/mutex', {...screen, scale: 0.25}, async p => {
      for (const name of names.filter(each => each.startsWith(`${group}/`))) await walk(p, name);
    });
  }
}
