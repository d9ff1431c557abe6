// tests/browser/playground_test.mjs: the playground, used as a reader uses it: with the pointer and the
// keyboard on the canvas, and through the accessible mirror. Run by `node --test`; see harness.mjs.

import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import {test} from 'node:test';

import {pageFolder, pageTests} from './harness.mjs';

const {browser, pageTest, panelTest} = pageTests();

panelTest('the mirror comes first, and names what is shown', 's=go/mutex', {}, async p => {
  assert.equal(await p.page.evaluate(() => document.querySelector('main, canvas').id), 'mirror');
  assert.equal(await p.page.locator('html').getAttribute('lang'), 'en');
  assert.equal(await p.text('title'), 'Many goroutines, one counter');
  for (const region of ['story', 'setup', 'branches', 'lanes', 'goroutines', 'channels', 'locks', 'output', 'events', 'transport']) {
    assert.equal(await p.node(region).count(), 1, `region ${region}`);
  }
  const unnamed = await p.page.evaluate(() => [...document.querySelectorAll('#mirror :is(button, input, select)')]
    .filter(e => !(e.textContent.trim() || e.getAttribute('aria-label'))).map(e => e.dataset.id));
  assert.deepEqual(unnamed, []);
});

panelTest('stepping through the mirror moves the world, and back again', 's=go/waitgroup', {}, async p => {
  assert.equal(await p.step(), 0);
  const before = await p.text('goroutines.table');
  await p.click('step');
  assert.equal(await p.step(), 1);
  const after = await p.text('goroutines.table');
  assert.match(after, /sync\.WaitGroup\.Wait on wg/);
  assert.notEqual(before, after);
  await p.click('step-back');
  assert.equal(await p.step(), 0);
  assert.equal(await p.text('goroutines.table'), before);
});

pageTest('the keys . and , step, Home and End go to the ends', 's=go/waitgroup', {}, async p => {
  await p.key('.');
  await p.key('.');
  assert.equal(await p.step(), 2);
  await p.key(',');
  assert.equal(await p.step(), 1);
  await p.key('End');
  assert.equal(await p.text('outcome'), 'Finished');
  await p.key('Home');
  assert.equal(await p.step(), 0);
});

pageTest('ten quick presses are ten steps', 's=go/mutex', {}, async p => {
  await p.page.locator('#canvas').focus();
  for (let press = 0; press < 10; press++) await p.page.keyboard.press('.');
  await p.settled();
  assert.equal(await p.step(), 10);
});

pageTest('dragging along the scrubber seeks', 's=go/mutex', {}, async p => {
  const {x, y} = await p.place('scrubber');
  await p.page.mouse.move(x - 300, y);
  await p.page.mouse.down();
  await p.page.mouse.move(x, y, {steps: 8});
  await p.page.mouse.up();
  await p.settled();
  assert.equal(await p.step(), 6);
  await p.set('scrubber', 2);
  assert.equal(await p.step(), 2);
});

panelTest('a click on the play button plays to the end, where the output is', 's=go/mutex', {}, async p => {
  await p.speed(9);
  await p.press('play');
  await p.page.waitForFunction(() => document.querySelector('[data-id="outcome"]')?.textContent === 'Finished');
  await p.settled();
  assert.match(await p.text('output.text'), /^Counter: 10$/m);
});

panelTest('a deadlock ends with the report that Go prints', 's=go/deadlock', {}, async p => {
  await p.key('End');
  const report = await p.text('output.text');
  assert.match(report, /fatal error: all goroutines are asleep - deadlock!/);
  assert.match(report, /goroutine \d+ \[sync\.Mutex\.Lock\]:/);
  assert.equal(await p.text('outcome'), 'Program failed');
  await p.key(',');
  assert.match(await p.text('locks.table'), /alice/);
});

pageTest('the theme can be switched, and is remembered', 's=go/mutex', {dark: true}, async p => {
  const theme = () => p.page.evaluate(() => document.documentElement.dataset.theme);
  assert.equal(await theme(), 'dark');
  await p.click('theme');
  assert.equal(await theme(), 'light');
  await p.visit(p.page.url().replace('#', '?again#'));
  assert.equal(await theme(), 'light');
});

panelTest('another seed makes another run under the random policy', 's=go/mutex&policy=random', {}, async p => {
  const lanes = async () => {
    await p.key('End');
    return p.page.evaluate(() => document.querySelector('[data-id="events"]').textContent);
  };
  const first = await lanes();
  await p.set('seed', '2');
  assert.equal(await p.step(), 0);
  assert.notEqual(await lanes(), first);
  await p.set('seed', '1');
  assert.equal(await lanes(), first);
  await p.set('seed', 'seven');
  assert.match(await p.page.locator('#mirror').textContent(), /A seed is a whole number/);
});

pageTest('a seed is typed into a real text field', 's=go/mutex&door=setup', {}, async p => {
  await p.press('seed');
  await p.page.locator('#editor').waitFor({state: 'visible'});
  await p.page.keyboard.type('42');
  await p.page.keyboard.press('Enter');
  await p.settled();
  assert.match(p.page.url(), /seed=42/);
});

panelTest('a knob starts the run afresh', 's=go/mutex&step=4', {}, async p => {
  await p.set('knob.GOROUTINES', '3');
  assert.equal(await p.step(), 0);
  await p.key('End');
  assert.match(await p.text('output.text'), /^Counter: 3$/m);
  await p.settled();
  assert.match(p.page.url(), /k\.GOROUTINES=3/);
});

panelTest('the address leads back to the very step', 's=go/mutex&seed=7&policy=random&step=9', {}, async p => {
  assert.equal(await p.step(), 9);
  const events = await p.text('events');
  await p.click('step');
  await p.settled();
  assert.match(p.page.url(), /step=10/);
  await p.click('step-back');
  await p.settled();
  await p.visit(p.page.url().replace('#', '?again#'));
  assert.equal(await p.step(), 9);
  assert.equal(await p.text('events'), events);
});

pageTest('a link that makes no sense is answered', 's=go/mutex&seed=many', {}, async p => {
  assert.match(await p.page.locator('#mirror').textContent(), /seed should be a whole number, not "many"/);
  await p.place('gallery.tour');
});

panelTest('choosing who runs next in the past makes a branch, and the old one is kept', 's=go/mutex&step=3', {}, async p => {
  const old = Number(await p.node('scrubber').getAttribute('max'));
  const button = p.page.locator('#mirror button[data-id^="run-next."]').last();
  await button.evaluate(element => element.click());
  await p.settled();
  assert.equal(await p.step(), 4);
  assert.match(await p.text('branches'), /The run as it began.*forked at step 3/);
  await p.settled();
  assert.match(p.page.url(), /&i=4,0,run-next/);
  await p.click('branch.0');
  assert.equal(await p.node('scrubber').getAttribute('max'), String(old));
});

panelTest('killing the process ends it', 's=go/waitgroup&step=3', {}, async p => {
  await p.click('kill.1');
  assert.match(await p.text('goroutines'), /killed/);
});

pageTest('all commands are found by typing', 's=go/mutex', {}, async p => {
  await p.key('Control+k');
  await p.page.locator('#editor').waitFor({state: 'visible'});
  await p.page.keyboard.type('to the end');
  await p.settled();
  await p.page.keyboard.press('Enter');
  await p.settled();
  assert.equal(await p.text('outcome'), 'Finished');
  assert.equal(await p.page.locator('#editor').isVisible(), false);
});

panelTest('the wheel zooms the timeline', 's=go/mutex', {}, async p => {
  assert.equal(await p.node('lanes.fit').isDisabled(), true);
  await p.page.mouse.move(600, 220);
  await p.page.mouse.wheel(0, -200);
  await p.settled();
  assert.equal(await p.node('lanes.fit').isDisabled(), false);
  await p.click('lanes.fit');
  assert.equal(await p.node('lanes.fit').isDisabled(), true);
});

pageTest('the Tab key reaches the controls of the mirror, and Enter presses them', 's=go/mutex', {}, async p => {
  await p.node('step').focus();
  await p.page.keyboard.press('Enter');
  await p.settled();
  assert.equal(await p.step(), 1);
});

// Steps on until the mirror shows a packet on its way. The first one of net/http-hello opens a connection.
async function stepToPacket(p) {
  const packets = p.page.locator('#mirror [data-id^="packet."]:is(button)');
  for (let step = 0; step < 60 && await packets.count() === 0; step++) await p.click('step');
  return packets.first().textContent();
}

panelTest('a packet on its way is on the map of the network, and gone after a step back', 's=net/http-hello', {}, async p => {
  assert.match(await p.text('node.server'), /^server, 10\.0\.0\.1: runs hello-http/);
  assert.match(await p.text('link.server.client'), /^server \u2013 client: 5ms$/);
  const before = p.page.locator('#mirror [data-id^="packet."]:is(button)');
  assert.match(await stepToPacket(p), /^client:\d+ \u2192 server:8080 SYN: in flight, due at \d+/);
  const opened = await p.step();
  assert.match(await p.text('connections'), /SYN_SENT/);
  await p.click('step-back');
  assert.equal(await p.step(), opened - 1);
  assert.equal(await before.count(), 0);
  assert.doesNotMatch(await p.text('connections'), /SYN_SENT/);
});

panelTest('a click on a link opens its menu, where it is cut, and packets are dropped there', 's=net/http-hello', {}, async p => {
  await p.press('link.server.client');
  assert.match(await p.text('menu'), /server \u2192 client: 5ms/);
  await p.press('menu.cut');
  assert.equal(await p.node('menu').count(), 0);
  assert.match(await p.text('link.server.client'), /cut both ways$/);
  assert.match(await stepToPacket(p), /SYN: dropped at \d+.*: cut off$/);
  // Mended by the same menu, as a reader of the mirror does it; the SYN is sent again and arrives.
  await p.click('link.server.client');
  await p.click('menu.mend');
  assert.match(await p.text('link.server.client'), /server \u2013 client: 5ms$/);
  await p.key('End');
  assert.match(await p.text('output.text'), /200 Hello, World!/);
});

panelTest('a machine that is crashed is down, until it is restarted', 's=net/http-hello', {}, async p => {
  await p.click('node.server');
  await p.click('menu.crash');
  assert.match(await p.text('node.server'), /: down$/);
  await p.click('node.server');
  await p.click('menu.restart');
  assert.match(await p.text('node.server'), /runs hello-http/);
  await p.click('node.client');
  await p.click('menu.next');
  assert.match(await p.text('events.list'), /client sends a packet/);
});

panelTest('the inspector tells what the bytes of a request and of a header mean', 's=net/http-hello', {}, async p => {
  await p.key('End');
  const request = p.page.locator('#mirror [data-id^="segment."]:is(button)', {hasText: 'client: PSH ACK 0'}).first();
  await request.evaluate(element => element.click());
  await p.settled();
  const bytes = await p.text('bytes');
  assert.match(bytes, /bytes: GET \/World HTTP\/1\.1/);
  assert.match(bytes, /1f 90: to port 8080/);
  assert.match(bytes, /45 00: IPv4, header of 20 bytes/);
});

panelTest('each request is a bar in the waterfall, and none of them before it was sent', 's=net/http-hello', {}, async p => {
  await p.key('End');
  const text = await p.text('waterfall');
  assert.match(text, /GET \/World: sent at \d+.*answered at .* with 200 OK, done at .* after 1\d/);
  assert.match(text, /GET \/again: /);
  await p.key('Home');
  assert.doesNotMatch(await p.text('waterfall'), /GET/);
});

panelTest('a run without machines has no panel of the network', 's=go/mutex', {}, async p => {
  for (const region of ['topology', 'connections', 'waterfall']) assert.equal(await p.node(region).count(), 0, region);
});

pageTest('nothing is drawn while nothing happens', 's=go/mutex', {}, async p => {
  await p.page.mouse.move(640, 400);
  await p.page.waitForTimeout(1200);
  const frames = () => p.page.evaluate(() => window.orrery.framesDrawn);
  const before = await frames();
  await p.page.waitForTimeout(1500);
  assert.equal(await frames(), before);
});

for (const scenario of ['go/channel', 'go/deadlock', 'go/mutex', 'go/waitgroup', 'net/http-hello', 'net/packet-loss']) {
  panelTest(`drawing every panel leaves the world's bytes unchanged (${scenario})`, `s=${scenario}&step=3`, {}, async p => {
    await p.page.evaluate(() => window.orrery.checkFrame());
    await p.page.waitForFunction(() => window.orrery.checkResult() !== 'pending');
    assert.equal(await p.page.evaluate(() => window.orrery.checkResult()), 'unchanged');
  });
}

for (const view of [
  {width: 1280, height: 800, scale: 2, dark: true}, {width: 1280, height: 800, scale: 1.5, dark: false},
  {width: 800, height: 600, scale: 1, dark: true},
]) {
  const name = `${view.width}x${view.height}@${view.scale}-${view.dark ? 'dark' : 'light'}`;
  pageTest(`the canvas has the screen's own pixels at ${name}`, 's=go/mutex&step=8', view, async p => {
    const size = await p.page.evaluate(() => [document.getElementById('canvas').width, document.getElementById('canvas').height]);
    assert.deepEqual(size, [view.width * view.scale, view.height * view.scale]);
    await p.screenshot(`mutex-${name}.png`);
  });
}

pageTest('the canvas follows the window', 's=go/mutex', {scale: 1}, async p => {
  await p.page.setViewportSize({width: 1000, height: 700});
  await p.settled();
  const size = await p.page.evaluate(() => [document.getElementById('canvas').width, document.getElementById('canvas').height]);
  assert.deepEqual(size, [1000, 700]);
});

// Panels, and what scrolls in them, get too small to be drawn at different heights.
panelTest('a window that gets smaller than its panels need does no harm', 's=go/mutex', {}, async p => {
  await p.key('End');
  for (const width of [1300, 400]) {
    for (let height = 340; height >= 200; height -= 10) {
      await p.page.setViewportSize({width, height});
      await p.page.evaluate(() => new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done))));
    }
  }
  await p.page.setViewportSize({width: 1280, height: 800});
  await p.settled();
  assert.equal(await p.text('outcome'), 'Finished');
});

panelTest('a cluster shows its nodes and pods, and why they are as they are', 's=k8s/self-healing', {scale: 1}, async p => {
  for (const region of ['cluster', 'objects', 'scheduling', 'why']) assert.equal(await p.node(region).count(), 1, `region ${region}`);
  assert.match(await p.text('stage.node.node-1'), /node-1: Ready/);
  const pod = await p.page.evaluate(() => [...document.querySelectorAll('#mirror [data-id^="stage.pod.default.web-"]')]
    .find(e => e.tagName === 'BUTTON' && e.textContent.includes('node-1')).dataset.id);
  await p.click(pod);
  assert.match(await p.text('object.yaml'), /^kind: Pod$/m);
  assert.match(await p.text('scheduling.matrix'), /node-1chosen/);
  const chain = await p.text('why.chain');
  for (const part of [/kube-scheduler on cp/, /queue "replicaset"/, /Deployment web was created/, /the scenario asks for it/]) assert.match(chain, part);
  await p.screenshot('cluster.png');
  await p.press('stage.node.node-2');
  assert.equal(await p.text('object.name'), 'node-2');
});

panelTest('an edited manifest is applied, and kubectl answers', 's=k8s/self-healing', {}, async p => {
  await p.set('objects.kind', await p.page.evaluate(() => [...document.querySelectorAll('#mirror [data-id="objects.kind"] option')]
    .find(e => e.textContent.startsWith('Deployment')).textContent));
  await p.click('object/registry/apps/deployments/default/web');
  await p.click('object.edit');
  const manifest = await p.node('object.draft').inputValue();
  assert.match(manifest, /^ {2}replicas: 3$/m);
  // What is refused stays, to be mended.
  const wrong = manifest.replace('replicas: 3', 'replicas: some');
  await p.set('object.draft', wrong);
  await p.click('object.apply');
  assert.match(await p.text('object.answer'), /cannot be handled as a Deployment/);
  assert.equal(await p.node('object.draft').inputValue(), wrong);
  await p.set('object.draft', manifest.replace('replicas: 3', 'replicas: 5'));
  await p.click('object.apply');
  assert.match(await p.text('object.answer'), /deployment\.apps\/web configured/);
  assert.match(await p.text('object.yaml'), /^ {2}replicas: 5$/m);
  await p.page.evaluate(() => window.orrery.checkFrame());
  await p.page.waitForFunction(() => window.orrery.checkResult() !== 'pending');
  assert.equal(await p.page.evaluate(() => window.orrery.checkResult()), 'unchanged');
});

pageTest('without a link, the first screen shows what there is, and a card opens it', '', {scale: 1}, async p => {
  assert.match(await p.text('gallery'), /A node dies/);
  await p.screenshot('home.png');
  await p.click('gallery.go/deadlock');
  assert.equal(await p.node('gallery').count(), 0);
  assert.equal(await p.text('title'), 'Two locks in opposite order');
  await p.key('h');
  assert.equal(await p.node('gallery').count(), 1);
  await p.key('h');
  assert.equal(await p.node('gallery').count(), 0);
});

pageTest('on a phone, a card opens with its story', '', {width: 390, height: 844, touch: true}, async p => {
  await p.click('gallery.go/cond');
  await p.place('story.next');
});

pageTest('the story asks, and plays on until it happens', 's=go/deadlock', {}, async p => {
  assert.equal(await p.node('story.1').count(), 0);
  await p.click('story.next');
  await p.page.waitForFunction(() => document.querySelector('[data-id="story.1"]'));
  await p.settled();
  assert.match(await p.text('story.question'), /What happens\?$/);
  await p.key('Enter');
  await p.settled();
  assert.match(await p.text('story.text'), /a circle of waiting/);
});

panelTest('an edited scenario shows its mistakes, runs, and travels in the link', 's=go/mutex', {}, async p => {
  const text = await p.node('scenario.text').inputValue();
  await p.set('scenario.text', text.replace('until: 10s', 'until: ten'));
  assert.match(await p.text('scenario.problems'), /Line \d+: .*expected a duration/);
  assert.equal(await p.node('scenario.run').isDisabled(), true);
  await p.set('scenario.text', text.replace('Many goroutines, one counter', 'My own counter').replace('default: 10', 'default: 4'));
  assert.equal(await p.text('scenario.problems'), '');
  await p.click('scenario.run');
  await p.key('End');
  assert.match(await p.text('output.text'), /^Counter: 4$/m);
  const step = await p.step();
  const other = await browser.open(new URL(p.page.url()).hash.slice(1));
  assert.equal(await other.text('title'), 'My own counter');
  assert.equal(await other.step(), step);
  assert.equal(await other.text('history.hash'), await p.text('history.hash'));
  await other.close();
});

pageTest('typing into a scenario offers what fits', 's=go/mutex', {width: 1600, height: 1000, scale: 1}, async p => {
  await p.key('Control+k');
  await p.page.keyboard.type('Show: Scenario');
  await p.settled();
  await p.page.keyboard.press('Enter');
  await p.settled();
  await p.press('scenario.text');
  await p.page.locator('#code textarea').waitFor({state: 'visible'});
  await p.page.keyboard.press('Control+End');
  await p.page.keyboard.type('pol');
  await p.page.locator('#code li').first().waitFor();
  await p.settled();
  assert.match(await p.page.locator('#code li').first().textContent(), /^policy: /);
  await p.page.keyboard.press('Enter');
  await p.page.keyboard.type('ra');
  await p.page.locator('#code li b', {hasText: /^random$/}).waitFor();
  await p.settled();
  await p.page.keyboard.press('Tab');
  assert.match(await p.page.locator('#code textarea').inputValue(), /\npolicy: random$/);
  await p.screenshot('editor.png');
});

panelTest('an event is found by its words, forward and back', 's=go/mutex', {}, async p => {
  await p.set('events.search', 'adder-3 ends');
  await p.click('events.next');
  await p.settled();
  const there = await p.step();
  assert.match(await p.text('events.list'), /adder-3 ends/);
  await p.set('events.search', 'main parks');
  await p.click('events.before');
  const before = await p.step();
  assert.ok(before < there);
  await p.set('events.search', 'zebra');
  await p.click('events.next');
  await p.settled();
  assert.equal(await p.step(), before);
});

pageTest('a machine has a console', 's=k8s/self-healing&door=console', {}, async p => {
  await p.set('console.line', 'kubectl get nodes');
  await p.click('console.run');
  assert.match(await p.text('console.log'), /cp\$ kubectl get nodes\nNAME +STATUS[^]*node-1 +Ready/);
  await p.set('console.line', 'get nodes');
  await p.click('console.run');
  assert.match(await p.text('console.log'), /cp\$ get nodes\nget: not found. help says/);
});

pageTest('once loaded, the page opens without a network', 's=go/mutex', {}, async p => {
  await p.visit(browser.siteUrl);
  await p.page.evaluate(async () => {
    await navigator.serviceWorker.ready;
    const cache = await caches.open('orrery');
    while ((await cache.keys()).length < 9) await new Promise(done => setTimeout(done, 50));
  });
  await p.page.context().setOffline(true);
  await p.visit(browser.siteUrl + '?offline#s=go/mutex');
  assert.equal(await p.text('title'), 'Many goroutines, one counter');
  assert.match(await (await fetch(new URL('THIRD_PARTY_NOTICES.txt', browser.url))).text(), /==== Dear ImGui ====/);
});

test('a program that arrives damaged, or only in part, is not started', async () => {
  const p = await browser.open('s=go/mutex');
  const context = await p.page.context().browser().newContext({serviceWorkers: 'block'});
  const whole = readFileSync(join(pageFolder, 'orrery.wasm.lzma'));
  const half = whole.subarray(0, whole.length / 2);
  const damaged = Buffer.concat([half, Buffer.alloc(half.length, 0xA5)]);
  for (const [body, words] of [[half, /arrived only in part/], [damaged, /arrived damaged|compil/]]) {
    const page = await context.newPage();
    await page.route('**/orrery.wasm.lzma', route => route.fulfill({body}));
    await page.goto(browser.url);
    await page.locator('#failure').waitFor({state: 'visible'});
    assert.equal(await page.locator('#failure-title').textContent(), 'Orrery could not be loaded');
    assert.match(await page.locator('#failure-text').textContent(), words);
    await page.close();
  }
  await context.close();
  await p.close();
});
