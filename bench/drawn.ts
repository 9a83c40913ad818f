/** Times drawn commands, and ranks them by their CPU time over that of one run of their case. */
import { stringify } from 'csv-stringify/sync';
import { quantile } from 'simple-statistics';
import { markdownTable } from '../src/report/render/markdown.ts';
import { canMeasure, measureQuestion, type QuestionUsage, temporaryDirectory } from './command.ts';
import { argvOf, drawQuestions, oneRunArgv, type Question } from './drawn/questions.ts';

interface Timed {
  readonly question: Question;
  readonly seconds: number;
  readonly runs: number;
  /** Each estimate of the waiting time, over the time that remained. */
  readonly estimates: readonly number[];
}

/** Four in ten questions are a `run`. */
const MIX: readonly Question['command'][] = [
  ...(['run', 'run', 'run', 'run'] as const),
  ...(['sweep', 'compare', 'size', 'capacity', 'review', 'advise'] as const),
];
const SMALL_NODES = [3, 5, 10, 20, 30, 50, 100];
const LARGE_NODES = [500, 1000, 2000, 5000];

/** Nobody plans around a shorter wait. */
const WAIT_SECONDS_MIN = 10;

async function measured(argv: readonly string[]): Promise<QuestionUsage> {
  using directory = temporaryDirectory();
  return await measureQuestion(directory.path, argv);
}

async function timed(question: Question): Promise<Timed> {
  const { cpuSeconds: seconds, waits } = await measured(argvOf(question));
  const estimates = waits
    .filter((both) => Math.max(...both) >= WAIT_SECONDS_MIN)
    .map(([estimated, real]) => estimated / real);
  const runs = seconds / (await measured(oneRunArgv(question))).cpuSeconds;
  return { question, seconds, runs, estimates };
}

function waitingText(all: readonly Timed[]): string {
  const close = (ratios: readonly number[]): string =>
    `${ratios.filter((ratio) => ratio >= 0.5 && ratio <= 2).length} of ${ratios.length}`;
  const first = close(all.flatMap(({ estimates }) => estimates.slice(0, 1)));
  const every = close(all.flatMap(({ estimates }) => estimates));
  return `Remaining times within a factor of two: ${first} first estimates, and ${every} in all.`;
}

function rowsOf(questions: readonly Timed[], nodeCounts: readonly number[]): (string | number)[][] {
  const spread = (values: number[]): string[] =>
    [0.5, 1].map((rank) => quantile(values, rank).toFixed(1));
  const own = questions.filter(({ question }) => nodeCounts.includes(question.nodes));
  return [...Map.groupBy(own, ({ question }) => question.command)].map(([command, group]) => [
    `\`${command}\``,
    `${nodeCounts[0]} to ${nodeCounts.at(-1)}`,
    group.length,
    ...spread(group.map((one) => one.seconds)),
    ...spread(group.map((one) => one.runs)),
  ]);
}

/** The CSV has each command, the worst first. */
export async function runDrawnBench({ quick }: { readonly quick: boolean }): Promise<{
  table: string;
  csv: string;
}> {
  const drawn = quick
    ? drawQuestions(['run'], [3])
    : [
        ...drawQuestions([...MIX, ...MIX, ...MIX, ...MIX], SMALL_NODES),
        ...drawQuestions(MIX, LARGE_NODES),
      ];
  const all: Timed[] = [];
  for (const question of canMeasure() ? drawn : []) all.push(await timed(question));
  all.sort((a, b) => b.runs - a.runs);
  const heads = [
    'command',
    'nodes',
    'drawn',
    'median CPU s',
    'most',
    'median over one run',
    'most',
  ];
  const rows = [SMALL_NODES, LARGE_NODES].flatMap((nodeCounts) => rowsOf(all, nodeCounts));
  const lines = all.map(({ question, seconds, runs, estimates }) => [
    argvOf(question).join(' '),
    seconds.toFixed(1),
    runs.toFixed(1),
    estimates.map((ratio) => ratio.toFixed(1)).join(' '),
  ]);
  return {
    table: `${markdownTable(heads, rows).join('\n')}\n\n${waitingText(all)}\n`,
    csv: stringify([['command', 'CPU s', 'over one run', 'estimated over real wait'], ...lines]),
  };
}
