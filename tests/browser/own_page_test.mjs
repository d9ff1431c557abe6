// tests/browser/own_page_test.mjs: the page of examples/own-project, built and served as docs/programs.md says.
//
// FetchContent is given this checkout in place of a clone. The command line borrows the libraries of the native build;
// the page is built whole, which takes minutes the first time. Needs what harness.mjs needs, but for the built page.

import assert from 'node:assert/strict';
import {execFileSync, spawn, spawnSync} from 'node:child_process';
import {once} from 'node:events';
import {dirname, join, resolve} from 'node:path';
import {after, before, test} from 'node:test';
import {fileURLToPath} from 'node:url';

const home = resolve(dirname(fileURLToPath(import.meta.url)), '../..');
const project = join(home, 'examples/own-project');
const build = join(home, 'build/own-project');
const counter = join(build, 'counter');
process.env.ORRERY_PAGE = `${counter}-page`;
const {startBrowser, withPage} = await import('./harness.mjs');

let browser, server, address;
before(async () => {
  const cmake = (...words) => execFileSync('cmake', words, {cwd: project, stdio: ['ignore', 2, 2]});
  cmake('-B', build, '-G', 'Ninja', `-DORRERY_REPOSITORY=${home}`, `-DFETCHCONTENT_SOURCE_DIR_ORRERY=${home}`,
    `-DORRERY_BORROW=${join(process.env.ORRERY_BUILDS ?? join(home, 'build'), 'native')}`);
  cmake('--build', build, '--target', 'counter', 'page');
  server = spawn(counter, ['play'], {stdio: ['ignore', 'pipe', 'inherit']});
  [address] = /http:\S+/.exec(await once(server.stdout, 'data'));
  browser = await startBrowser();
});
after(() => {
  server?.kill();
  return browser?.stop();
});

test('its first screen offers the scenario of the project', () => withPage(browser, '', {}, async p => {
  assert.match(await p.page.textContent('#mirror'), /Two clients and a counter/);
}));

for (const [name, file] of [['counter/lost', join(project, 'lost.yaml')], ['go/mutex', 'go/mutex']]) {
  test(`${name} has the history of the project's command line`, () => withPage(browser, '', {}, async p => {
    const [, hash] = /hash=(\w+)/.exec(spawnSync(counter, ['run', file], {cwd: build}).stdout);
    await p.visit(`${address}#s=${name}`);
    await p.key('End');
    await p.settled();
    assert.equal(await p.text('history.hash'), `Hash of history ${hash}`);
  }));
}
