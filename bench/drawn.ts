/** Times drawn commands, and ranks them by their CPU time over that of one run of their case. */
import { stringify } from 'csv-stringify/sync';
import { quantile } from 'simple-statistics';
import { markdownTable } from '../src/output/render/markdown-table.ts';
import { canMeasure, commandSeconds, inTemporaryDirectory } from './command.ts';
import { argvOf, drawQuestions, oneRunArgv, type Question } from './drawn/questions.ts';

interface Timed {
  readonly question: Question;
  readonly seconds: number;
  readonly runs: number;
}

/** Four in ten questions are a `run`. */
const MIX: readonly Question['command'][] = [
  ...(['run', 'run', 'run', 'run'] as const),
  ...(['sweep', 'compare', 'size', 'capacity', 'review', 'advise'] as const),
];
const SMALL_NODES = [3, 5, 10, 20, 30, 50, 100];
const LARGE_NODES = [500, 1000, 2000, 5000];

function timed(question: Question): Timed {
  const [seconds, ofOneRun] = [argvOf(question), oneRunArgv(question)].map((argv) =>
    inTemporaryDirectory((directory) => commandSeconds(directory, argv)),
  );
  return { question, seconds, runs: seconds / ofOneRun };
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
export function runDrawnBench({ quick }: { readonly quick: boolean }): {
  table: string;
  csv: string;
} {
  const drawn = quick
    ? drawQuestions(['run'], [3])
    : [
        ...drawQuestions([...MIX, ...MIX, ...MIX, ...MIX], SMALL_NODES),
        ...drawQuestions(MIX, LARGE_NODES),
      ];
  const all = (canMeasure() ? drawn : []).map(timed).sort((a, b) => b.runs - a.runs);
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
  const lines = all.map(({ question, seconds, runs }) => [
    argvOf(question).join(' '),
    seconds.toFixed(1),
    runs.toFixed(1),
  ]);
  return {
    table: `${markdownTable(heads, rows).join('\n')}\n`,
    csv: stringify([['command', 'CPU s', 'over one run'], ...lines]),
  };
}
