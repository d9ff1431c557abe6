// tests/browser/links_test.mjs: addresses: those of earlier releases, very long ones, those that lead far, the
// browser's Back, and the page inside somebody else's.

import assert from 'node:assert/strict';
import {createHash} from 'node:crypto';
import {readFileSync} from 'node:fs';
import {createServer} from 'node:http';
import {test} from 'node:test';

import {pageTests} from './harness.mjs';

const {pageTest, browser} = pageTests();
const released = name => readFileSync(new URL(`../released/${name}`, import.meta.url), 'utf8');

for (const link of released('links.txt').split('\n').filter(line => line.startsWith('#'))) {
  pageTest(`a link of release 1.0 opens without a notice: ${link.slice(0, 50)}`, link.slice(1), {}, async p => {
    const parts = new URLSearchParams(link.slice(1));
    assert.equal(await p.node('message.0').count(), 0);
    assert.equal(await p.step(), Number(parts.get('step')));
    const written = new URLSearchParams(new URL(p.page.url()).hash.slice(1));
    for (const key of ['s', 'seed', 'until', 'i', 'c', 'b', 'x']) assert.deepEqual(written.getAll(key), parts.getAll(key));
    for (const panel of parts.get('p')?.split(',') ?? []) assert.equal(await p.node(`tab.${panel}`).getAttribute('aria-current'), 'true');
  });
}

pageTest('settings and layout of release 1.0 hold', 's=go/mutex&step=6&p=goroutines', {}, async p => {
  const usual = await p.place('run-next.8');
  await p.page.evaluate(stored => Object.assign(localStorage, stored), JSON.parse(released('storage.json')));
  await p.visit(`${browser.url}?again#s=go/mutex&step=6`);
  assert.equal(await p.node('message.0').count(), 0);
  assert.equal(await p.page.evaluate(() => document.documentElement.dataset.theme), 'light');
  assert.equal(await p.text('pace'), '16 steps/s');
  await p.click('door.more');
  assert.ok(usual.x - (await p.place('run-next.8')).x > 80, 'the border is where it was dragged to');
  assert.equal(await p.node('tab.seeds').count(), 1, 'a newer panel has found a place');
});

pageTest('Back leads to the gallery, and Forward to the run as it was left', '', {}, async p => {
  await p.click('gallery.go/deadlock');
  await p.click('step');
  await p.click('step');
  await p.page.goBack();
  await p.settled();
  await p.place('gallery.tour');
  await p.page.goForward();
  await p.settled();
  assert.equal(await p.step(), 2);
});

pageTest('what is too long for a link stays in the browser, and the page says so', 's=go/mutex&door=editor', {}, async p => {
  const noise = Array.from({length: 1300}, (_, i) => `# ${createHash('sha512').update(String(i)).digest('base64')}\n`).join('');
  await p.set('scenario.text', `title: Long\nworkloads: [{image: "orrery/go-mutex:1"}]\n${noise}`);
  await p.click('scenario.run');
  assert.match(await p.text('message.0'), /too long for a link/);
  await p.click('step');
  await p.visit(p.page.url().replace('#', '?again#'));
  assert.equal(await p.text('title'), 'Long');
  assert.equal(await p.step(), 1);
  const other = await browser.open(new URL(p.page.url()).hash.slice(1));
  assert.match(await other.text('message.0'), /another browser keeps/);
  await other.close();
});

pageTest('a link into a long run shows how far it is, and can be stopped', 's=go/mutex', {}, async p => {
  await p.page.evaluate(() => { location.hash = 'v=1&s=k8s/self-healing&until=86400000000000&step=4900000'; });
  assert.match(await p.text('journey'), /4,900,000: \d+ %/);
  const {x, y} = await p.place('journey.stop');
  await p.page.mouse.click(x, y);
  await p.settled();
  assert.ok(await p.step() < 4_900_000);
  await p.place('story.next');
});

test('one line of HTML puts a moment into an article, where it is quiet until it is touched', {timeout: 90_000}, async t => {
  const p = await browser.open('s=go/deadlock&step=2');
  t.after(() => p.close());
  await p.page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await p.click('palette');
  await p.click('command.embed');
  const line = await p.page.evaluate(() => navigator.clipboard.readText());
  const server = createServer((_, answer) => answer.setHeader('Content-Type', 'text/html')
    .end(`<body style="margin:0;width:720px;height:3000px">${line}`));
  t.after(() => server.close().closeAllConnections());
  await new Promise(done => server.listen(0, '127.0.0.1', done));
  await p.page.goto(`http://127.0.0.1:${server.address().port}/`);
  const node = id => p.page.frameLocator('iframe').locator(`[data-id="${id}"]`);
  assert.equal(await node('position').getAttribute('data-value'), '2');
  assert.equal(await node('dock').count() + await node('top').count(), 0);
  assert.equal(await p.page.evaluate(() => document.activeElement.tagName), 'BODY');
  await p.page.mouse.move(300, 200);
  await p.page.mouse.wheel(0, 40);
  await p.page.waitForFunction(() => scrollY > 0);
  await p.screenshot('embedded.png');
  const [x, y] = (await node('step').getAttribute('data-at')).split(',').map(Number);
  await p.page.locator('iframe').click({position: {x, y}});
  await node('position').filter({hasText: 'Step 3'}).waitFor({state: 'attached'});
  assert.deepEqual(p.problems, []);
});
