/** Opens a page that can load the given files, but has no network. */
import { readFileSync } from 'node:fs';
import type { Browser } from 'playwright-core';

const ORIGIN = 'http://wavetank.test';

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
