/** Finds the numbers of a text that no value of a result gives when it is rounded. */

import { NO_SPARE_METRIC, STEP_METRIC } from '../../engine/metrics/index.ts';

/** What a unit can stand for in a result, which has seconds or nanoseconds, and bytes or GiB. */
const FACTORS: Readonly<Record<string, readonly number[]>> = {
  µs: [1e-6, 1e3],
  ms: [1e-3, 1e6, 1],
  s: [1, 1e9],
  min: [60, 6e10],
  h: [3600, 3.6e12],
  days: [86_400],
  '%': [0.01, 1],
  k: [1e3],
  KiB: [1024],
  MiB: [1024 ** 2],
  GiB: [1024 ** 3, 1],
  KB: [1e3],
  MB: [1e6],
  GB: [1e9],
};
const UNITS = Object.keys(FACTORS).join('|');
/** Digits inside a name or a setting, as in p99, etcd/2 and disk=5ms, are no number. */
const NUMBER = new RegExp(
  `(?<![\\w./=:@-])(\\d+(?:,\\d{3})*(?:\\.\\d+)?)(?: (${UNITS})(?!\\w))?`,
  'g',
);
/** Two digits of a rounded figure are within this share of it. */
const ROUNDING = 0.05;

/** Every series is in `metrics`, so nearly any number is. Of those, a screen shows only these. */
const SHOWN_METRICS: readonly string[] = [STEP_METRIC, NO_SPARE_METRIC];

function collect(data: unknown, numbers: number[], words: Set<string>): void {
  if (typeof data === 'number') numbers.push(Math.abs(data));
  // The values of a varied parameter are texts.
  if (typeof data === 'string' && /^\d+\.\d+$/.test(data)) numbers.push(Number(data));
  if (typeof data === 'string' && !/^[\da-f]{16,}$/.test(data))
    for (const word of data.match(/\d+(?:,\d{3})*(?:\.\d+)?/g) ?? []) words.add(word);
  if (typeof data !== 'object' || data === null) return;
  if (Array.isArray(data)) numbers.push(data.length);
  const { value, real, by, factor } = Object(data);
  // The factor of a plan's next offer is shown as so many percent more or less.
  if (by !== undefined && typeof factor === 'number') numbers.push(Math.abs(factor - 1));
  if (real?.high) numbers.push(real.low / value, real.high / value);
  const isShown = ({ name }: { readonly name: string }): boolean => SHOWN_METRICS.includes(name);
  for (const [key, member] of Object.entries(data))
    collect(key === 'metrics' ? member.filter(isShown) : member, numbers, words);
}

function inSeconds(text: string): string {
  return text
    .replace(/(\d+) h (\d+) min/g, (_, hours, minutes) => `${60 * hours + Number(minutes)} min`)
    .replace(/(\d+) min (\d+) s/g, (_, minutes, seconds) => `${60 * minutes + Number(seconds)} s`);
}

export function looseNumbers(texts: readonly string[], result: unknown): string[] {
  const [numbers, words] = [[] as number[], new Set<string>()];
  collect(result, numbers, words);
  const prose = inSeconds(texts.map((text) => text.split('npx wavetank')[0]).join(' '));
  return [...prose.matchAll(NUMBER)].flatMap(([whole, digits, unit]) => {
    const shown = Number(digits.replaceAll(',', ''));
    const lastDigit = 0.5 * Number(`1e-${digits.split('.')[1]?.length ?? 0}`);
    const slack = Math.max(lastDigit, digits.endsWith('0') ? ROUNDING * shown : 0);
    const isFigure = (FACTORS[unit] ?? [1]).some((factor) =>
      numbers.some((one) => Math.abs(one / factor - shown) <= 1.001 * slack),
    );
    return isFigure || words.has(digits) || words.has(`${shown}`) ? [] : whole;
  });
}
