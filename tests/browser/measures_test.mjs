// tests/browser/measures_test.mjs: how heavy and how quick the page is. Prints the figures and keeps them in
// build/test-output/measures.txt; only the size is judged, since time depends on the machine.

import assert from 'node:assert/strict';
import {readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, before, test} from 'node:test';
import {gzipSync} from 'node:zlib';

import {outputFolder, pageFolder, startBrowser} from './harness.mjs';

const DOWNLOAD_MOST = 2;  // MB
const lines = [];
const say = line => {
  lines.push(line);
  console.log(line);
};

let browser;
before(async () => {
  browser = await startBrowser();
});
after(() => {
  writeFileSync(join(outputFolder, 'measures.txt'), lines.join('\n') + '\n');
  return browser?.stop();
});

// With gzip, as most hosts send texts; what is packed already stays as it is.
test('what a visitor downloads', async () => {
  const p = await browser.open('s=go/mutex');
  const names = await p.page.evaluate(() =>
    ['index.html', ...performance.getEntriesByType('resource').map(entry => new URL(entry.name).pathname.slice(1))]);
  await p.close();
  const sent = new Set(names.filter(name => /\.\w+$/.test(name)));
  assert.ok(sent.has('orrery.wasm.lzma') && sent.has('orrery.js'), [...sent].join(' '));
  const megabytes = [...sent].reduce((sum, name) => {
    const file = readFileSync(join(pageFolder, name));
    return sum + Math.min(file.length, gzipSync(file).length);
  }, 0) / 1e6;
  say(`download: ${megabytes.toFixed(2)} MB in ${sent.size} files`);
  assert.ok(megabytes < DOWNLOAD_MOST);
});

test('the time until it can be used, with nothing cached', async () => {
  const p = await browser.open('s=go/mutex', {scale: 1});
  const seconds = await p.page.evaluate(() => window.orrery.readyMs / 1000);
  say(`until it can be used, with nothing cached: ${seconds.toFixed(2)} s`);
  await p.click('step');
  assert.equal(await p.step(), 1);
  await p.close();
});

test('the time from a click in the gallery until a cluster runs', async () => {
  const p = await browser.open('', {scale: 1});
  for (const name of ['self-healing', 'rolling-update', 'high-availability', 'scale']) {
    const since = performance.now();
    await p.node(`gallery.k8s/${name}`).evaluate(card => card.click());
    await p.page.waitForFunction(() => document.querySelector('[data-id="stage.title"]'));
    say(`until k8s/${name} runs: ${((performance.now() - since) / 1000).toFixed(2)} s`);
    assert.ok(await p.step() > 0);
    await p.click('home');
  }
  await p.close();
});

const percentile = (values, part) => [...values].sort((a, b) => a - b)[Math.floor((values.length - 1) * part)];

async function frames(p, ms) {
  await p.page.evaluate(() => { window.orrery.frameMs.length = 0; });
  await p.page.waitForTimeout(ms);
  return p.page.evaluate(() => [...window.orrery.frameMs]);
}

// Which speed is chosen, and how many steps a second that is.
const [SLOW, FAST] = [[6, '100'], [7, '1,000']];
for (const [name, link, least, [speed, steps]] of [
  ['200 nodes and thousands of goroutines', 's=k8s/scale&k.NODES=200&k.PODS=400&step=60000', 2000, SLOW],
  ['a small program', 's=go/dining-philosophers', 1, SLOW],
  // Opens after two million steps, which takes half a minute or more.
  ...process.env.ORRERY_LONG
    ? [['1,000 nodes and 10,000 pods', 's=k8s/scale&k.NODES=1000&k.PODS=10000&step=1990000', 20_000, FAST]] : [],
]) {
  test(`frames while playing ${name}`, {timeout: 180_000}, async () => {
    const p = await browser.open(link, {scale: 1});
    if (link.startsWith('s=k8s/')) await p.key('v');  // by steps, not by time
    await p.speed(speed);
    await p.node('play').evaluate(button => button.click());
    const playing = await frames(p, 4000);
    await p.click('step');
    await p.click('door.more');
    const goroutines = Number(/alive ([\d,]+)/.exec(await p.text('charts.goroutines'))[1].replaceAll(',', ''));
    assert.ok(goroutines >= least, `${goroutines} goroutines`);
    say(`frames of ${name} (${goroutines} goroutines), ${steps} steps a second: median ${percentile(playing, 0.5)?.toFixed(1)} ms, ` +
      `95 of 100 within ${percentile(playing, 0.95)?.toFixed(1)} ms`);
    assert.ok(playing.length > 0);
    await p.close();
  });
}

test('at rest', async () => {
  const p = await browser.open('s=go/mutex&step=5');
  const session = await p.page.context().newCDPSession(p.page);
  await session.send('Performance.enable');
  const busy = async () => (await session.send('Performance.getMetrics')).metrics.find(m => m.name === 'TaskDuration').value;
  await p.page.waitForTimeout(1500);
  const before = await busy();
  await p.page.waitForTimeout(4000);
  say(`busy at rest: ${((await busy() - before) / 4 * 100).toFixed(1)} % of a core`);
  await p.close();
});
