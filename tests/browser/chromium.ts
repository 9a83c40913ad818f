/** Launches Chromium, if installed, with pages that can load the given files but no network. */
import { existsSync, readFileSync } from 'node:fs';
import { type Browser, chromium } from 'playwright-core';

/** Defaults to Debian's binary. Set CHROMIUM to use another. */
export const CHROMIUM = process.env.CHROMIUM ?? '/usr/bin/chromium';
export const HOW_TO_INSTALL = 'apt-get install -y chromium';
export const hasChromium = existsSync(CHROMIUM);

const ARGS = [
  '--headless',
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];
const ORIGIN = 'http://wavetank.test';

export function launch(): Promise<Browser> {
  return chromium.launch({ executablePath: CHROMIUM, args: ARGS });
}

/** Opens a page at a fake origin whose requests are served from `files`. */
export async function openPage(browser: Browser, files: Readonly<Record<string, string>>) {
  const page = await browser.newPage();
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  page.on('console', (message) => errors.push(message.text()));
  await page.route('**/*', (route) => {
    const name = new URL(route.request().url()).pathname.slice(1);
    if (name === '') return route.fulfill({ contentType: 'text/html', body: '<!doctype html>' });
    const file = files[name];
    if (file === undefined) return route.abort();
    return route.fulfill({ contentType: 'text/javascript', body: readFileSync(file) });
  });
  await page.goto(`${ORIGIN}/`);
  return { page, errors };
}
