// tests/browser/workspace_test.mjs: what people do with a run beside watching it: stops and marks, changes
// that are changed again, files, another language, a small screen.

import assert from 'node:assert/strict';
import {readFileSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';

import {outputFolder, pageTests} from './harness.mjs';

const {browser, pageTest, panelTest} = pageTests();

// By its name in the command palette.
async function command(p, words) {
  await p.key('Control+k');
  await p.page.locator('#editor').waitFor({state: 'visible'});
  await p.page.keyboard.type(words);
  await p.settled();
  await p.page.keyboard.press('Enter');
  await p.settled();
}

async function download(p, words) {
  const event = p.page.waitForEvent('download');
  await command(p, words);
  const file = await event;
  const path = join(outputFolder, file.suggestedFilename());
  await file.saveAs(path);
  return path;
}

panelTest('playing stops where an event says the words, and passes by when told to', 's=go/mutex', {}, async p => {
  await p.set('stops.words', 'adder-3 writes');
  await p.click('stops.add');
  await p.key('End');
  assert.equal(await p.text('outcome'), 'Paused');
  const stopped = await p.step();
  assert.match(await p.page.locator('#mirror').textContent(), /Stopped here: adder-3 writes counter/);
  assert.match(p.page.url(), /&x=adder-3%20writes/);
  await p.key('Home');
  await p.click('stop.0');
  await p.key('End');
  assert.equal(await p.text('outcome'), 'Finished');
  assert.ok(stopped < await p.step());
});

pageTest('playing stops at an object of a cluster', 's=k8s/crash-loop&x=%22pod%20default/%22%20created', {}, async p => {
  await p.key('End');
  await p.page.waitForFunction(() => document.querySelector('[data-id="outcome"]').textContent === 'Paused');
  assert.match(await p.page.locator('#mirror').textContent(), /Stopped here: Pod \S+ is created/);
});

panelTest('a marked step is in the link, and leads back', 's=go/mutex&step=5', {}, async p => {
  await p.key('b');
  await p.key('Home');
  await p.settled();
  const other = await browser.open(new URL(p.page.url()).hash.slice(1));
  await other.click('bookmark.5');
  assert.equal(await other.step(), 5);
  await other.click('bookmark.5.remove');
  assert.equal(await other.node('bookmark.5').count(), 0);
  await other.close();
});

pageTest('at a pace of virtual time, a second takes a second', 's=go/waitgroup', {}, async p => {
  await p.key('v');
  await p.speed(6);
  assert.match(await p.text('pace'), /real time/);
  const since = Date.now();
  await p.click('play');
  assert.equal(await p.text('outcome'), 'Finished');
  assert.ok(Date.now() - since > 1500, 'the run sleeps two seconds');
});

panelTest('what was done by hand can be moved, edited and undone', 's=net/http-hello&step=12', {}, async p => {
  await p.click('node.server');
  await p.click('menu.crash');
  assert.match(await p.text('node.server'), /down/);
  await p.set('input.0.at', '300ms');
  assert.doesNotMatch(await p.text('node.server'), /down/);
  await p.key('End');
  assert.match(await p.text('output.text'), /200 Hello, World!/);
  assert.match(await p.text('node.server'), /down/);
  await p.set('input.0.what', 'crash nobody');
  assert.match(await p.page.locator('#mirror').textContent(), /"crash nobody" found nothing/);
  await p.click('input.0.remove');
  await p.key('End');
  assert.match(await p.text('output.text'), /connections: 1/);
});

panelTest('a border between panels is dragged, and stays there after a reload', 's=go/mutex&step=6', {}, async p => {
  const before = await p.place('run-next.8');
  await p.page.mouse.move(854, 600);
  await p.page.mouse.down();
  await p.page.mouse.move(734, 600, {steps: 6});
  await p.page.mouse.up();
  await p.settled();
  const after = await p.place('run-next.8');
  assert.ok(before.x - after.x > 80, `from ${before.x} to ${after.x}`);
  await p.page.reload();
  await p.page.waitForFunction(() => window.orrery?.ready);
  await p.settled();
  const again = await p.place('run-next.8');
  assert.ok(Math.abs(again.x - after.x) < 4, `from ${after.x} to ${again.x}`);
});

pageTest('a run is saved as a file, and opened again', 's=go/mutex&seed=5&policy=random&k.GOROUTINES=4&step=6', {}, async p => {
  const path = await download(p, 'save this run');
  const hash = await p.text('history.hash');
  const run = JSON.parse(readFileSync(path, 'utf8'));
  assert.equal(run.seed, 5);
  await p.visit(p.page.url().replace(/#.*/, '?again#s=go/deadlock'));
  const chosen = p.page.waitForEvent('filechooser');
  await command(p, 'from a file');
  await (await chosen).setFiles(path);
  await p.page.waitForFunction(() => document.querySelector('[data-id="title"]').textContent === 'Many goroutines, one counter');
  await p.settled();
  await p.set('scrubber', 6);
  assert.equal(await p.text('history.hash'), hash);
});

pageTest('a scenario with mistakes is opened in the editor, where they are shown', 's=go/mutex', {}, async p => {
  const path = join(outputFolder, 'mistake.yaml');
  writeFileSync(path, 'title: Mine\nworkloads: [{image: "orrery/go-mutx:1"}]\n');
  const chosen = p.page.waitForEvent('filechooser');
  await command(p, 'from a file');
  await (await chosen).setFiles(path);
  await p.node('scenario.problem.0').waitFor({state: 'attached'});
  assert.match(await p.text('scenario.problems'), /Line 2/);
  assert.equal(await p.text('title'), 'Many goroutines, one counter');
});

pageTest('traces are saved for Perfetto and ShiViz', 's=net/http-hello&step=30', {}, async p => {
  const trace = JSON.parse(readFileSync(await download(p, 'perfetto'), 'utf8'));
  assert.ok(trace.traceEvents.some(row => row.ph === 'X' && row.name === 'runs'));
  assert.match(readFileSync(await download(p, 'shiviz'), 'utf8'), /^client sends a packet to server\nclient \{"client":1\}$/m);
});

pageTest('the page is saved as a picture', 's=go/mutex&step=6', {}, async p => {
  const bytes = readFileSync(await download(p, 'picture'));
  assert.equal(bytes.subarray(1, 4).toString(), 'PNG');
  assert.ok(bytes.length > 20_000, 'there is something on it');
});

panelTest('panels that were brought to the front are in the link', 's=go/mutex&step=6', {}, async p => {
  await command(p, 'show: source');
  assert.match(p.page.url(), /&p=[^&]*source/);
  assert.match(await p.text('source'), /Line \d+: /);
  assert.match(await p.text('charts.goroutines'), /Goroutines: alive \d+, ready \d+/);
});

pageTest('a reader of Chinese is spoken to in Chinese, and may choose English', 's=go/mutex&step=6', {language: 'zh-CN'}, async p => {
  assert.equal(await p.page.locator('html').getAttribute('lang'), 'zh');
  assert.match(await p.text('title'), /\p{Script=Han}/u);
  await p.screenshot('mutex-chinese.png');
  await p.key('l');
  assert.equal(await p.page.locator('html').getAttribute('lang'), 'en');
  assert.equal(await p.text('title'), 'Many goroutines, one counter');
});

const PHONE = {width: 390, height: 844, scale: 2, touch: true};

pageTest('on a phone, a finger plays, steps and drags', 's=go/mutex', PHONE, async p => {
  const button = await p.place('step');
  await p.page.touchscreen.tap(button.x, button.y);
  await p.settled();
  assert.equal(await p.step(), 1);
  const line = await p.place('scrubber');
  await p.page.touchscreen.tap(line.x, line.y);
  await p.settled();
  assert.equal(await p.step(), 6);
  await p.screenshot('mutex-phone.png');
});

for (const scenario of ['go/mutex&step=6', 'net/http-hello&step=20', 'k8s/self-healing&step=9000', '']) {
  const name = scenario.split('&')[0].replace('/', '-') || 'home';
  for (const [size, view] of [['phone', PHONE], ['wide', {width: 2560, height: 1440, scale: 2, dark: false}]]) {
    // Sixteen million pixels drawn by software take their time.
    if (size === 'wide' && !process.env.ORRERY_LONG) continue;
    pageTest(`${name} fits ${size}`, scenario ? `s=${scenario}` : '', view, async p => {
      await p.screenshot(`${name}-${size}.png`);
      const inSight = await p.page.locator('#mirror [data-at]').evaluateAll(
        all => all.map(element => [element.dataset.id, ...element.dataset.at.split(',').map(Number)]));
      const beside = inSight.filter(([, x]) => x < 0 || x > view.width);
      assert.deepEqual(beside, [], 'nothing lies beside the screen');
      for (const id of scenario ? ['step', 'play', 'scrubber'] : ['gallery.tour']) {
        const [, x, y] = inSight.find(([each]) => each === id) ?? [];
        assert.ok(x > 0 && y > 0 && y < view.height, `${id} is in sight`);
      }
    });
  }
}
