// tests/browser/people_test.mjs: five people walk through the page, each on a screen of their own, with a real
// pointer, finger or keyboard. Each press must change what can be seen.

import assert from 'node:assert/strict';

import {SCREENS, pageTests, withPage} from './harness.mjs';

const {browser, pageTest} = pageTests();

function person(name, screen, body) {
  // The long run has everybody at every size.
  const screens = process.env.ORRERY_LONG && !screen.touch ? Object.values(SCREENS).filter(each => !each.touch) : [screen];
  for (const each of screens) {
    pageTest(`${name}, at ${each.width}x${each.height}`, '', each, body);
  }
}

// The pointer is there before the first picture is taken, so that its own glow does not count.
async function press(p, id, button = 'left') {
  const {x, y} = await p.place(id);
  const hasFinger = await p.page.evaluate(() => navigator.maxTouchPoints > 0);
  if (!hasFinger) await p.page.mouse.move(x, y);
  await p.settled();
  const look = async () => [await p.page.screenshot(), await p.page.locator('#mirror').innerHTML()];
  const [picture, words] = await look();
  await (hasFinger ? p.page.touchscreen.tap(x, y) : p.page.mouse.click(x, y, {button}));
  await p.settled();
  const [nextPicture, nextWords] = await look();
  assert.ok(!picture.equals(nextPicture) && words !== nextWords, `${id} changes something`);
}

async function enter(p, words) {
  await p.page.locator('#editor').waitFor({state: 'visible'});
  await p.page.keyboard.type(words);
  await p.settled();
  await p.page.keyboard.press('Enter');
  await p.settled();
}

// The first thing on the stage that says these words.
const thing = (p, words, kind = '') => p.page.locator(`#mirror button[data-id^="stage.${kind}"][data-at]`, {hasText: words}).first().getAttribute('data-id');

person('a learner guesses, takes the lock away and finds the lost update', SCREENS.laptop, async p => {
  await press(p, 'gallery.first.go/mutex');
  while (await p.text('outcome') !== 'Finished') {
    if (await p.node('story.answer.0').count()) await press(p, 'story.answer.0');
    await press(p, 'story.next');
  }
  await press(p, 'story.next');
  assert.match(await p.node('worlds.now').getAttribute('aria-label'), /LOCKED=false/);
  await press(p, 'to-end');
  assert.match(await p.text('worlds.now'), /lost/);
  assert.doesNotMatch(await p.text('story'), /took the lock|invariant/);
  await press(p, 'door.setup');
  await press(p, 'setup.seeds');
  assert.match(await p.text('seeds'), /LOCKED=false: [1-9]\d* of 100 runs fail.*LOCKED=true: 0 of 100/);
  await press(p, 'seeds.row.1');
  await p.page.goBack();
  await p.settled();
  await p.place('gallery.tour');
});

person('a teacher pulls a plug in large type', SCREENS.projector, async p => {
  await press(p, 'large');
  await press(p, 'gallery.first.k8s/self-healing');
  assert.equal(await p.page.title(), 'A node dies · Orrery');
  const node = await thing(p, /^node-1/);
  await press(p, node, 'right');
  await press(p, 'menu.crash');
  assert.match(await p.text(node), /(off|no power).*Ready/);
  assert.match(await p.text('story'), /node-1/);
  await press(p, 'scrubber');
  assert.match(await p.text(node), /NotReady/);
  await press(p, 'door.console');
  await p.page.keyboard.type('k get nod');
  await p.page.keyboard.press('Tab');
  await p.settled();
  const step = await p.step();
  await enter(p, 'node-1');
  assert.match(await p.text('console.log'), /get nodes node-1\n.*\nnode-1 +NotReady/);
  assert.equal(await p.step(), step);
});

person('an engineer finds a reset stream, opens its packets and shares them', SCREENS.desk, async p => {
  await press(p, 'palette');
  await enter(p, 'grpc/deadlines');
  await p.key('Control+k');
  await enter(p, 'RST_STREAM');
  assert.match(await p.text('bytes'), /RST_STREAM/);
  await press(p, await thing(p, /ResourceExhausted/, 'call.'));
  const bytes = await p.text('bytes');
  await withPage(browser, new URL(p.page.url()).hash.slice(1), SCREENS.desk, async other => {
    assert.equal(await other.text('bytes'), bytes);
  });
});

person('somebody on a phone follows a story and breaks a machine by a long press', SCREENS.phone, async p => {
  await press(p, 'gallery.first.k8s/self-healing');
  await press(p, 'story.next');
  const node = await thing(p, /^node-1/);
  const touch = await p.page.context().newCDPSession(p.page);
  await touch.send('Input.dispatchTouchEvent', {type: 'touchStart', touchPoints: [await p.place(node)]});
  await p.node('menu').waitFor({state: 'attached'});
  await touch.send('Input.dispatchTouchEvent', {type: 'touchEnd', touchPoints: []});
  await p.settled();
  assert.equal(await p.node('menu').locator('button:not([data-at])').count(), 0, 'the whole menu is in sight');
  await press(p, 'menu.crash');
  assert.match(await p.text(node), /off|no power/);
  await press(p, 'door.objects');
  await press(p, 'door.close');
  await press(p, 'language');
  await press(p, 'home');
});

person('somebody with a keyboard alone reaches only what can be seen', SCREENS.desk, async p => {
  const focused = () => p.page.evaluate(() => document.activeElement.dataset.id);
  const key = async name => {
    await p.page.keyboard.press(name);
    await p.settled();
    const id = await focused();
    if (id) await p.place(id);
  };
  const reach = async (id, by) => {
    for (let presses = 0; await focused() !== id; presses++) {
      assert.ok(presses < 60, `${id} is reached`);
      await key(by);
    }
  };
  await key('ArrowDown');
  assert.equal(await focused(), 'gallery.tour');
  await reach('gallery.first.k8s/self-healing', 'ArrowDown');
  await key('Enter');
  await key('Enter');
  assert.equal(await p.node('story.text').getAttribute('role'), 'status');
  assert.match(await p.text('story.text'), /node-2/);
  const node = await thing(p, /^node-2/);
  await reach(`${node}.menu`, 'Tab');
  await key('Enter');
  await reach('menu.restart', 'ArrowDown');
  await key('Enter');
  assert.equal(await focused(), `${node}.menu`);
  assert.match(p.page.url(), /restart%20node-2/);
});
