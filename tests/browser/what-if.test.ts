/** Tests the what-if page in Chromium: Node's digest, keyboard use, both widths, and as a file. */
import * as assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { suite } from 'uvu';
import { CHROMIUM, HOW_TO_INSTALL, hasChromium, launch } from '../../scripts/chromium.ts';
import { planRuns } from '../../src/run/plan.ts';
import { startRun } from '../../src/run/start-run.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { readState, scenarioText } from '../../web/state.ts';
import { temporaryFolder } from '../cli/support.ts';
import { writePage } from './web-page.ts';

interface Context {
  browser: Browser;
}

const test = suite<Context>('browser: what if');
const folder = temporaryFolder();
const file = join(folder.path, 'page.html');

test.before(async (context) => {
  if (!hasChromium) return;
  await writePage(file, OWN);
  context.browser = await launch();
});
test.after(async ({ browser }) => {
  await browser?.close();
  folder.remove();
});

const TITLES = {
  digest: 'the page computes the digest that Node computes, and fetches nothing',
  live: 'charts appear before the run ends',
  keyboard: 'sliders, faults and the baseline work by keyboard, and update the URL',
  own: "a user's scenario is embedded in the page, runs, and has its markup escaped",
  verdict: 'empty nodes pass only with cautions, and stale figures are dimmed',
  outage: 'killing the etcd leader shows the outage and its length first',
  skew: 'the tiles and the charts show the calls that fail the verdict',
  nodes: 'a crash of nodes is the cause, and its baseline runs for the same time',
  typing: 'the baseline of an edit is the scenario before the first keystroke',
  width: 'the page fits phone and desktop screens, and a phone shows all of the answer',
};

async function open(browser: Browser, hash: string, width = 1280) {
  const page = await browser.newPage({ viewport: { width, height: 800 } });
  const said: string[] = [];
  const asked: string[] = [];
  page.on('console', (message) => said.push(message.text()));
  page.on('pageerror', (error) => said.push(String(error)));
  page.on('request', (request) => asked.push(request.url().replace(/#.*/, '')));
  await page.goto(`file://${file}${hash}`);
  return { page, said, asked };
}

async function openDone(browser: Browser, hash: string, width?: number) {
  const opened = await open(browser, hash, width);
  await done(opened.page);
  return opened;
}

function done(page: Page): Promise<unknown> {
  return page.locator('body[data-state=done]').waitFor({ timeout: 120_000 });
}

function explained(page: Page): Promise<unknown> {
  return page.locator('#causes[aria-busy=false]').waitFor({ timeout: 120_000 });
}

function tile(page: Page, label: string): Promise<string> {
  return page.locator('.tile', { hasText: label }).innerText();
}

/** A small cluster with a change, and the same cluster as its baseline. */
function small(change: string): string {
  return `#nodes=5&pods=1&${change}&vs=nodes%3D5%26pods%3D1`;
}

function digestHere(text: string): string {
  const { scenario } = parseScenario(text, { file: 'what-if.yaml' });
  const [plan] = planRuns([scenario!]);
  const run = startRun(plan);
  while (!run.advance(1 << 20)) {
    // Run until the end of the simulation.
  }
  return run.finish().digest;
}

// A light load, because the tests run it several times in the browser and once in Node.
const HASH = '#mode=etcd&rate=100&faults=disk-stalls&vs=mode%3Detcd%26rate%3D100';
const OWN = `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: own, description: "<img src=x onerror=alert(1)>" }
horizon: 2s
seriesInterval: 500ms
workload: [{ name: "w</text><script>alert(1)</script>", op: put, rate: 50/s }]
`;

/** The parts of the answer that are cut off or hidden, or have text below 12 px. */
const UNREADABLE = `[...document.querySelectorAll('#answer :is(p, div, dl, dt, dd, ul)')]
  .filter((one) => {
    const { overflow, display, fontSize } = getComputedStyle(one);
    return overflow !== 'visible' || display === 'none' || parseFloat(fontSize) < 12;
  })
  .map((one) => one.textContent)`;

if (!hasChromium) {
  for (const title of Object.values(TITLES)) {
    console.log(`skipped: ${title}\n  there is no ${CHROMIUM}: ${HOW_TO_INSTALL}`);
    test.skip(title, () => assert.fail());
  }
} else {
  test(TITLES.digest, async ({ browser }) => {
    const { page, said, asked } = await openDone(browser, HASH);
    const yaml = await page.locator('#yaml').inputValue();
    assert.equal(yaml, scenarioText(readState(HASH)));
    assert.equal(await page.locator('#digest').textContent(), digestHere(yaml));
    assert.match(await page.innerText('#verdict'), /^Fail: .* ≈ [\d.]+ ms \(expected < 100 ms\)/);
    assert.deepEqual(said, []);
    const outside = asked.filter((url) => url !== `file://${file}` && !url.startsWith('blob:'));
    assert.deepEqual(outside, []);
    assert.ok((await page.getByRole('img', { name: /\S/ }).count()) >= 8);
    const [download] = await Promise.all([page.waitForEvent('download'), page.click('#csv')]);
    const lines = readFileSync(await download.path(), 'utf8')
      .trimEnd()
      .split('\n');
    // The header, and one row for each of the 30 s.
    assert.equal(lines.length, 31);
    await page.close();
  });

  test(TITLES.live, async ({ browser }) => {
    // Half a million events take long enough for many chart updates.
    const { page } = await open(browser, '#mode=etcd&rate=1000');
    await page.locator('#curves svg').first().waitFor({ timeout: 60_000 });
    assert.equal(await page.locator('body').getAttribute('data-state'), 'running');
    const share = Number(await page.locator('#progress').getAttribute('value'));
    assert.ok(share > 0 && share < 1, String(share));
    await page.close();
  });

  test(TITLES.keyboard, async ({ browser }) => {
    const { page } = await openDone(browser, HASH);
    await page.getByRole('button', { name: 'Pin as baseline' }).focus();
    await page.keyboard.press('Enter');
    await done(page);
    assert.match(page.url(), /&vs=mode%3Detcd%26rate%3D100%26faults%3Ddisk-stalls$/);
    const before = await page.locator('#digest').textContent();
    await page.getByLabel('Round trip between members').focus();
    for (let i = 0; i < 3; i++) await page.keyboard.press('ArrowRight');
    await done(page);
    assert.match(page.url(), /rtt=10&/);
    assert.notEqual(await page.locator('#digest').textContent(), before);
    // The median was about 4 ms. It now exceeds the 10 ms round trip to a follower.
    assert.match(await tile(page, 'p50 of writes'), /\s1\d[\d.]* ms\s+worse, was [3-5][\d.]* ms$/);
    assert.equal(await page.textContent('#headline'), 'Round trip between members: 1 ms → 10 ms');
    await page.getByLabel('Kill the etcd leader').focus();
    await page.keyboard.press('Space');
    await done(page);
    assert.match(page.url(), /faults=disk-stalls%2Cleader-dies/);
    assert.ok((await page.locator('#curves').textContent())?.includes('leader-crash'));
    await page.close();
  });

  test(TITLES.own, async ({ browser }) => {
    const { page, said } = await openDone(browser, '');
    assert.equal(await page.locator('#digest').textContent(), digestHere(OWN));
    assert.equal(await page.locator('#yaml').inputValue(), OWN);
    assert.equal(await page.locator('main script, main img').count(), 0);
    await page.locator('#settings #yaml').fill(OWN.replace('rate: 50/s', 'rat: 50/s'));
    await page.locator('body[data-state=problem]').waitFor();
    assert.match((await page.locator('#yaml + #problem').textContent()) ?? '', /'?rat'?.*rate/s);
    const box = await page.locator('#problem').boundingBox();
    assert.ok(box !== null && box.y >= 0 && box.y + box.height <= 800, JSON.stringify(box));
    assert.equal(await page.locator('#headline').textContent(), '');
    await page.getByRole('button', { name: 'Back to the sliders' }).click();
    assert.ok(await page.getByRole('slider', { name: 'Nodes' }).isVisible());
    assert.deepEqual(said, []);
    await page.close();
  });

  test(TITLES.outage, async ({ browser }) => {
    const { page } = await openDone(browser, '#nodes=10&faults=leader-dies&vs=nodes%3D10');
    const outage = /^Fail: the API was away for [\d.]+ s/;
    assert.match(await page.innerText('#verdict'), outage);
    assert.equal(await page.getAttribute('#verdict', 'class'), 'bad');
    assert.match(await tile(page, 'API outage'), /worse, was none$/);
    await page.close();
  });

  test(TITLES.verdict, async ({ browser }) => {
    const { page } = await openDone(browser, '#nodes=1000&cores=1&vs=nodes%3D1000%26cores%3D1');
    assert.notEqual(await page.getAttribute('#verdict', 'class'), 'good');
    assert.match(await page.innerText('#verdict'), /Real hosts may run out of CPU|^Fail/);
    assert.match(await page.innerText('#cautions'), /Not simulated: DaemonSets.*1000 production/s);
    assert.match(await page.innerText('#figures'), /API server memory\s+[\d.]+ [MG]iB/);
    const opacity = "['figures', 'verdict'].map((id) => getComputedStyle(window[id]).opacity < 1)";
    assert.deepEqual(await page.evaluate(opacity), [false, false]);
    const click = "document.getElementById('cores-2').click()";
    assert.deepEqual(await page.evaluate(`${click}; ${opacity}`), [true, true]);
    await page.close();
  });

  test(TITLES.skew, async ({ browser }) => {
    const { page } = await openDone(browser, small('skew=90'));
    const [share] = /[\d.]+ %/.exec(await page.innerText('#verdict')) ?? [];
    assert.match(await tile(page, '(401)'), new RegExp(`\\s${share}\\s+worse, was 0 %$`));
    assert.match((await page.textContent('#figure-live-errors')) ?? '', /status 401/);
    assert.equal(await page.locator('.better').count(), 0);
    await page.close();
  });

  test(TITLES.nodes, async ({ browser }) => {
    const { page } = await openDone(browser, small('faults=nodes-die'));
    assert.match(await tile(page, 'nodes NotReady'), /1 of 5\s+worse, was 0 of 5$/);
    // The run waits 300 s for the evictions. At one pod per second, the baseline starts as many.
    const [now, before] = (await tile(page, 'pods started')).match(/\d+/g)!.map(Number);
    assert.ok(now > 300 && (before ?? now) > 300, `${now}, was ${before}`);
    assert.equal(await page.locator('#figure-live-nodes, #figure-live-serving').count(), 2);
    await explained(page);
    assert.match(await page.innerText('#causes'), /^Cause\s+The fault "node-crash"/);
    await page.close();
  });

  test(TITLES.typing, async ({ browser }) => {
    const { page } = await openDone(browser, '#mode=etcd&rate=50&vs=mode%3Detcd%26rate%3D50');
    const [served] = /[\d.]+\/s/.exec(await tile(page, 'requests served')) ?? [];
    const text = await page.inputValue('#yaml');
    await page.click('#source summary');
    for (const typed of ['/s', '1/s', '100/s'])
      await page.fill('#yaml', text.replace('50/s', typed));
    await done(page);
    assert.ok((await tile(page, 'requests served')).endsWith(`was ${served}`));
    await page.reload();
    await done(page);
    assert.ok((await tile(page, 'requests served')).endsWith(`was ${served}`));
    await page.close();
  });

  test(TITLES.width, async ({ browser }) => {
    for (const width of [360, 1280]) {
      const { page } = await openDone(browser, HASH, width);
      assert.equal(await page.evaluate('document.documentElement.scrollWidth'), width);
      await explained(page);
      assert.deepEqual(await page.evaluate(UNREADABLE), []);
      const { y } = (await page.locator('#curves').boundingBox())!;
      assert.ok(y < 2 * 800, `the charts start at ${y} px`);
      await page.close();
    }
  });
}

test.run();
