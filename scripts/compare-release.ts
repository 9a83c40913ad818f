/**
 * Draws command lines from a release, and compares its replies with those of the working tree.
 * Usage: npx tsx scripts/compare-release.ts [--from COMMIT] [--to COMMIT] [--seed TEXT]
 *          [--draws N] [--only DRAW] [--no-runs] [--verbose]
 * Exits with 1 if a difference has no decision. See docs/dev/releasing.md.
 */
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { ROOT } from './build.mjs';
import { Dice } from './fuzz-draw.ts';
import { builtCommit, builtWorkingTree, previousRelease } from './releases/builds.ts';
import { BuildProcess } from './releases/lines/build-process.ts';
import { Comparison, type Finding } from './releases/lines/comparison.ts';
import { DECISIONS, type Decision, decisionsFor } from './releases/lines/decisions.ts';
import { drawKind, drawLine, TINY_FILES } from './releases/lines/draw.ts';
import { shellText } from './releases/lines/line.ts';
import { vocabularyOf } from './releases/lines/vocabulary.ts';
import { FIXTURES } from './releases/outcome.ts';

const PROGRESS_DRAWS = 50;

const { values: options } = parseArgs({
  options: {
    from: { type: 'string' },
    to: { type: 'string' },
    seed: { type: 'string', default: '1' },
    draws: { type: 'string', default: '300' },
    only: { type: 'string' },
    'no-runs': { type: 'boolean' },
    verbose: { type: 'boolean' },
  },
});

function countOf(flag: string, text: string): number {
  if (/^[1-9]\d*$/.test(text)) return Number(text);
  console.error(`${flag} needs a whole number above 0, not '${text}'.`);
  process.exit(2);
}

/** Both builds read the release's examples. */
function started(root: string, release: string, folder: string): BuildProcess {
  cpSync(join(release, 'examples'), join(folder, 'examples'), { recursive: true });
  for (const name of TINY_FILES) cpSync(join(ROOT, FIXTURES, name), join(folder, name));
  return new BuildProcess(root, folder);
}

/** Lines that differ only in their values show the same finding. */
function shapeOf({ kind, subject, line }: Finding): string {
  const names = line.parts.map((part) => part.join(' ').split('=')[0]);
  return [kind, subject, ...names].join(' ');
}

async function compare(older: BuildProcess, newer: BuildProcess, release: string): Promise<number> {
  const words = await vocabularyOf(older);
  const comparison = new Comparison({ older, newer }, decisionsFor(release));
  const first = countOf('--only', options.only ?? '1');
  const last = options.only === undefined ? countOf('--draws', options.draws) : first;
  const counts = { resolved: 0, simulated: 0, lookup: 0, 'left out as too slow': 0 };
  const open = new Set<string>();
  const decided = new Map<Decision, Set<number>>();
  for (let draw = first; draw <= last; draw++) {
    if (draw % PROGRESS_DRAWS === 0) console.error(`${draw} of ${last}`);
    const dice = new Dice(`${options.seed}/${draw}`);
    const kind = drawKind(dice);
    if (kind === 'simulated' && options['no-runs']) continue;
    const line = await drawLine({ release: older, words, dice }, kind);
    if (options.verbose) console.log(`draw ${draw}: wavetank ${shellText(line)}`);
    const findings = await comparison.findings(line);
    counts[findings === undefined ? 'left out as too slow' : kind]++;
    const isSettled = kind === 'resolved' && findings?.every(({ decision }) => decision);
    for (const more of isSettled ? await comparison.followUps(line, dice) : [])
      findings?.push(...((await comparison.findings(more)) ?? []));
    for (const finding of findings ?? []) {
      const { decision, subject, detail } = finding;
      if (decision) decided.set(decision, (decided.get(decision) ?? new Set()).add(draw));
      if (decision || open.has(shapeOf(finding))) continue;
      open.add(shapeOf(finding));
      console.log(`draw ${draw}, ${finding.kind}: ${subject}: ${detail}`);
      console.log(`  wavetank ${shellText(finding.line)}`);
    }
  }
  for (const [{ kind, reason }, draws] of decided)
    console.log(`Decided, ${kind}, in ${draws.size} of the draws: ${reason}`);
  const tally = Object.entries(counts).map(([kind, count]) => `${count} ${kind}`);
  console.log(`Draws of seed ${options.seed} from ${release}: ${tally.join(', ')}.`);
  console.log(`Differences without a decision: ${open.size}.`);
  if (open.size > 0) console.log(`Repair each, or give its reason in ${DECISIONS}.`);
  return open.size === 0 ? 0 : 1;
}

const temporary = mkdtempSync(join(tmpdir(), 'wavetank-compare-'));
const builds: BuildProcess[] = [];
try {
  const release = options.from ?? previousRelease();
  const older = await builtCommit(release);
  const newer = await (options.to
    ? builtCommit(options.to)
    : builtWorkingTree(join(temporary, 'package')));
  builds.push(started(older, older, join(temporary, 'older')));
  builds.push(started(newer, older, join(temporary, 'newer')));
  process.exitCode = await compare(builds[0], builds[1], release);
} finally {
  for (const build of builds) build.close();
  rmSync(temporary, { recursive: true, force: true });
}
