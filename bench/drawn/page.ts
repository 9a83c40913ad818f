/** Times the what-if page in Chromium. */
import { pathToFileURL } from 'node:url';
import type { Browser } from 'playwright-core';
import { sumAll } from '../../engine/core/index.ts';
import { launch } from '../../scripts/chromium.ts';

const WAIT_MS_MAX = 600_000;

async function rendererSeconds(browser: Browser): Promise<number> {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  return sumAll(processInfo.filter(({ type }) => type === 'renderer').map((one) => one.cpuTime));
}

/** The CPU time of the page and its worker, until it has the causes of its own scenario. */
export async function pageSeconds(file: string): Promise<number> {
  const browser = await launch();
  try {
    const page = await browser.newPage();
    await page.goto(pathToFileURL(file).href);
    await page.locator('body[data-state=done] #report[aria-busy=false]').waitFor({
      state: 'attached',
      timeout: WAIT_MS_MAX,
    });
    return await rendererSeconds(browser);
  } finally {
    await browser.close();
  }
}
