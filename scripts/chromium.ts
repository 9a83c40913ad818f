/** Launches Chromium for tests and benches, if it is installed. */
import { existsSync } from 'node:fs';
import { type Browser, chromium } from 'playwright-core';

/** Defaults to Debian's binary. Set CHROMIUM to use another. */
export const CHROMIUM = process.env.CHROMIUM ?? '/usr/bin/chromium';
export const HOW_TO_INSTALL = 'apt-get install -y chromium';
export const hasChromium = existsSync(CHROMIUM);

const ARGS = [
  '--headless',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

export function launch(): Promise<Browser> {
  return chromium.launch({ executablePath: CHROMIUM, args: ARGS });
}
