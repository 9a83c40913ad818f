/**
 * Derives every accuracy table, and the ranges that answers print, from validation/ledger.csv:
 * `node scripts/generate-accuracy.ts`. It simulates nothing.
 */

import { readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { filesBelow } from '../src/host/directory.ts';
import { findPackageRoot } from '../src/host/files.ts';
import { type Pair, readLedger } from '../validation/ledger/pairs.ts';
import { unaccepted } from '../validation/ledger/ratchet.ts';
import { accuracySentences, gradeTable, measuredRangeTable } from './accuracy/grades.ts';
import { causeTable } from './accuracy/misses.ts';
import { growthTable, planTable, transferTable } from './accuracy/plans.ts';
import { questionTable, unscoredTable } from './accuracy/questions.ts';
import { rangesJson } from './accuracy/ranges.ts';
import { rangeTable, sourceTable, summaryTable } from './accuracy/tables.ts';
import { withPart } from './page-part.ts';

const WRITER = 'scripts/generate-accuracy.ts';
const PART = new RegExp(`<!-- (.*): written by ${WRITER} -->`, 'g');

function byFigure(ledger: readonly Pair[], sources: RegExp): string[] {
  const own = ledger.filter(({ source }) => sources.test(source));
  return summaryTable(
    'figure',
    Map.groupBy(own, ({ figure }) => figure.replace(/^write_(p\d+)$/, '$1 latency')),
  );
}

/**
 * The generated files of the project at `root`, by path. A part that has a source's name shows its
 * pairs.
 */
export function accuracyPages(root: string, ledger = readLedger()): Map<string, string> {
  const below = ['docs', 'validation'].flatMap((directory) =>
    filesBelow(join(root, directory), /\.md$/),
  );
  const pages = ['README.md', ...below.map((path) => relative(root, path))]
    .map((path) => ({ path, text: readFileSync(join(root, path), 'utf8') }))
    .map((page) => ({ ...page, parts: [...page.text.matchAll(PART)].map(([, name]) => name) }))
    .filter(({ parts }) => parts.length > 0);
  const sources = Map.groupBy(ledger, ({ source }) => source);
  const linked = (source: string): string => {
    const page = pages.find(({ parts }) => parts.includes(source));
    return page ? `[${source}](${relative('validation', page.path)})` : source;
  };
  const tables: Readonly<Record<string, string[]>> = {
    accuracy: accuracySentences(ledger),
    limitations: gradeTable(ledger),
    scores: questionTable(ledger),
    unscored: unscoredTable(),
    'measured range': measuredRangeTable(),
    ranges: rangeTable(ledger),
    'causes of misses': causeTable(ledger),
    fleet: byFigure(ledger, /^fleet\//),
    plans: planTable(ledger),
    'plans after growth': growthTable(ledger),
    'plans of other figures': transferTable(ledger),
    etcd: byFigure(ledger, /^etcd\/load\//),
    'busy etcd': byFigure(ledger, /^etcd\/busy-cpu/),
    sources: summaryTable(
      'source',
      new Map([...sources].map(([source, pairs]) => [linked(source), pairs])),
    ),
  };
  const filled = pages.map(({ path, text, parts }): [string, string] => [
    path,
    parts.reduce((page, name) => {
      if (!(name in tables) && !sources.has(name))
        throw new Error(`${path}: the ledger has no source ${name}`);
      return withPart(
        page,
        name,
        WRITER,
        `\n${(tables[name] ?? sourceTable(sources.get(name)!)).join('\n')}\n\n`,
      );
    }, text),
  ]);
  return new Map([...filled, ['src/judge/figures/real-ranges.json', rangesJson(ledger)]]);
}

if (process.argv[1]?.endsWith('generate-accuracy.ts')) {
  const misses = unaccepted(readLedger());
  if (misses.length > 0) throw new Error(misses.join('\n'));
  const root = findPackageRoot();
  for (const [path, text] of accuracyPages(root)) writeFileSync(join(root, path), text);
}
