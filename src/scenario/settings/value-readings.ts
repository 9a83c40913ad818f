/** Finds what a refused value can mean: with a unit, without a typo, or with other separators. */

import type { PlausibleUnit } from '../short-names/short-name.ts';
import { shortNameOf } from '../short-names/table.ts';
import { typosOf } from '../syntax/nearest.ts';
import type { Problem } from '../syntax/problem.ts';

/** A number with no unit after it, and no name such as `gp` or `p` before it. */
const BARE_NUMBER = /(?<=^|[,/:=[\s]|\.\.)-?\d+(\.\d+)?(?=$|[,/:\]]|\.\.|\s+(?:\d|p\d))/g;
const THOUSANDS = /(?<![\w.,])[1-9]\d{0,2}([, _']\d{3})+(?![\d,])/g;
const DECIMAL_COMMA = /(?<![\d.,]|[a-oq-z])(\d+),(\d+)(?![\d,.])/gi;
const JOINERS: ReadonlyMap<string, string> = new Map([
  ['disk', '/'],
  ['lose', '+'],
  ['sites', '+'],
]);
const IN_DISTRIBUTION = /\.(constant|p50|p99|mean)$/;
const LATENCY_UNITS: readonly PlausibleUnit[] = [
  ['ms', 0.05, Infinity],
  ['s', 0, 0.99],
];
const FIELD_UNITS: readonly PlausibleUnit[] = [
  ['ms', 0, Infinity],
  ['s', 0, 1e5],
  ['m', 0, 240],
  ['/s', 0, Infinity],
  ['%', 0, 100],
];

/** A list such as 1,5,20ms has its unit at the end. */
function withUnits(value: string, units: readonly PlausibleUnit[]): string[] {
  const numbers = (value.match(BARE_NUMBER) ?? [])
    .map((text) => Math.abs(Number(text)))
    .filter(Boolean);
  const [, last] = /[,/.]\d+\s*([a-z%]+)$/i.exec(value) ?? [];
  const fitting = units.filter(([, min, max]) => numbers.every((one) => one >= min && one <= max));
  return (last ? [last] : fitting.map(([unit]) => unit)).map((unit) =>
    value.replace(BARE_NUMBER, (number) => (Number(number) ? number + unit : number)),
  );
}

function withoutTypo(value: string, { found, nearest }: Problem): string[] {
  const words = [found, ...(value.match(/[A-Za-z][\w.-]*/g) ?? [])];
  return nearest.split(' or ').flatMap((right) => {
    const wrong = words.find((word) => word !== '' && typosOf(word, [right]).length > 0);
    return wrong === undefined || right === '' ? [] : value.replace(wrong, () => right);
  });
}

/** A comma can group thousands, mark decimals, or separate the parts of one value. */
function withoutCommas(path: string, value: string): string[] {
  const grouped = value.replace(THOUSANDS, (number) => number.replace(/\D/g, ''));
  const isCount = /^[\d,]+$/.test(value) && grouped !== value;
  // Two disks with a slash between them are a p50 and a p99.
  const joiner = path === 'disk' && value.split(',').length === 2 ? undefined : JOINERS.get(path);
  return [
    grouped,
    ...(isCount || /,0\d\d(?!\d)/.test(value) ? [] : [value.replace(DECIMAL_COMMA, '$1.$2')]),
    ...(joiner ? [value.replaceAll(',', joiner)] : []),
  ];
}

/** ping prints its minimum, mean and maximum with slashes, as `rtt` takes three sites. */
function meanOfPing(path: string, value: string): string[] {
  const [, min, mean, max] = /^([\d.]+)\/([\d.]+)\/([\d.]+)(?:\/[\d.]+)?\s*ms$/.exec(value) ?? [];
  return /rtt$/i.test(path) && +min <= +mean && +mean <= +max ? [`${mean}ms`] : [];
}

/** The values are equally likely, and need not be valid. */
export function valueReadings(path: string, value: string, problem: Problem): string[] {
  const short = shortNameOf(path);
  const ofField = IN_DISTRIBUTION.test(problem.path) ? LATENCY_UNITS : FIELD_UNITS;
  const units = short === undefined ? ofField : (short.units ?? []);
  // The 000 of 3,000 is no value of a list.
  const isGrouped = /\d,0\d/.test(value);
  const all = [
    ...withoutTypo(value, problem),
    ...withoutCommas(path, value),
    ...meanOfPing(path, value),
    ...(isGrouped ? [] : withUnits(value, units)),
  ];
  return [...new Set(all)].filter((other) => other !== value);
}
