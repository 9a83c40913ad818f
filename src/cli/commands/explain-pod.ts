/**
 * `wavetank explain-pod RUN POD`: explains a pod's placement or Pending state and start-up time.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { parse } from 'csv-parse/sync';
import { readTextChunks } from '../../host/files.ts';
import { UserError } from '../../host/user-error.ts';
import { linesOfChunks } from '../../import/replay/lines.ts';
import { type Answer, type Cell, lines, right, span, table } from '../../output/answer.ts';
import { PART_SEPARATOR } from '../../output/tables/pods.ts';
import { nearestName } from '../../scenario/syntax/nearest.ts';
import { EXIT } from '../exit-codes.ts';
import type { Io } from '../io.ts';
import { examples, type Finish, integerBetween } from '../options.ts';
import type { CommandOutcome } from '../reply.ts';

type PodRow = Readonly<Record<string, string>>;

/** Columns of pods.csv that hold the time of a stage, in causal order. */
const STAGE_COLUMN = /^(\w+)_s$/;

const WHICH =
  'The file lists pods that were created during the run or Pending at its start. In large ' +
  'runs it lists only the newest and the unscheduled pods.';
const NOT_THERE =
  'Pods that the API server rejected are not listed. Pods of imported workloads get new names.';
const UNTRIED = 'its scheduler was not running, or the pod was still queued';
const UNEXAMINED =
  'the rest were skipped: enough nodes were feasible, or the pod had a named or nominated node';

/** What a scheduled pod is waiting for, by the first start-up stage that it has not reached. */
const AWAITED = [
  ['started', 'its binding, or the kubelet'],
  ['volumesMounted', 'its volumes'],
  ['sandboxReady', 'its sandbox'],
  ['imagesPulled', 'its images, or its init containers'],
  ['containersStarted', 'its containers to start'],
  ['ready', 'its containers to be ready'],
] as const;

export interface ExplainPodOptions {
  readonly point?: number;
  readonly replication?: number;
}

async function explainPodCommand(
  folder: string,
  pod: string,
  options: ExplainPodOptions,
  io: Io,
): Promise<CommandOutcome> {
  const file = join(folder, 'pods.csv');
  if (existsSync(folder) && !existsSync(file)) {
    throw new UserError({
      code: 'WT8001',
      message: `'${folder}' has no pods.csv`,
      path: file,
      hint: 'Runs of a scenario with `kubernetes:` write this file, unless --files excludes it.',
    });
  }
  const { point = 0, replication = 0 } = options;
  const { ofRun, elsewhere } = readRows(file, `${point},${replication},`, pod);
  if (elsewhere !== '' && !ofRun.some((row) => matchesName(row.pod, pod))) {
    io.err(`'${pod}' belongs to another run in ${file}: add ${elsewhere}\n`);
    return EXIT.usage;
  }
  if (ofRun.length === 0) {
    io.err(`${file} has no pods for point ${point}, replication ${replication}\n`);
    io.err(`  ${WHICH}\n`);
    return EXIT.usage;
  }
  const found = ofRun.filter((row) => matchesName(row.pod, pod));
  if (found.length === 0) {
    io.err(`this run has no pod named '${pod}'\n`);
    const nearest = nearestName(
      pod,
      ofRun.map((row) => row.pod),
    );
    const example = nearest === '' ? longestStart(pod, ofRun) : nearest;
    io.err(`  ${file} lists ${ofRun.length} pods, for example ${example}\n`);
    io.err(`  ${WHICH}\n  ${NOT_THERE}\n`);
    return EXIT.usage;
  }
  return { answers: found.map(podAnswer) };
}

/**
 * Reads one run's rows from pods.csv, plus the flags that select another run containing the pod.
 * Other rows are not parsed, because a sweep's file can have hundreds of megabytes.
 */
function readRows(file: string, run: string, pod: string) {
  const read = linesOfChunks(readTextChunks(file, 'table of pods'));
  const kept = [read.next().value ?? ''];
  if (!kept[0].split(',').includes('removed')) {
    throw new UserError({
      code: 'WT8004',
      message: `'${file}' is not a pods.csv written by wavetank`,
      path: file,
      hint: 'Pass the result directory of a scenario with `kubernetes:`.',
    });
  }
  let elsewhere = '';
  for (const line of read) {
    const [point, replication, path = ''] = line.split(',', 3);
    if (line.startsWith(run)) kept.push(line);
    else if (elsewhere === '' && matchesName(path, pod)) {
      elsewhere = `--point ${point} --replication ${replication}`;
    }
  }
  return { ofRun: parse(kept.join('\n'), { columns: true }) as PodRow[], elsewhere };
}

/** Returns the pod with the longest common name prefix, which is likely in the same workload. */
function longestStart(asked: string, rows: readonly PodRow[]): string {
  for (let length = asked.length; length > 0; length--) {
    const start = asked.slice(0, length);
    const row = rows.find(({ pod }) => pod.startsWith(start) || pod.includes(`/${start}`));
    if (row !== undefined) return row.pod;
  }
  return rows[0].pod;
}

/** Matches `namespace/name`, `name`, or `pod/name` as `kubectl get -o name` prints it. */
function matchesName(path: string, asked: string): boolean {
  const name = path.slice(path.indexOf('/') + 1);
  return path === asked || name === asked || `pod/${name}` === asked;
}

function podAnswer(row: PodRow): Answer {
  const stages = table(['stage', right('at'), right('after the previous')], stageRows(row));
  return {
    verdict: span(`${row.pod} ${outcomeOf(row)}`),
    blocks: [lines(...attemptTexts(row)), stages],
  };
}

function attemptTexts(row: PodRow): string[] {
  if (row.attempt_s === '')
    return ['no scheduling attempt was made', row.node === '' && !row.reason ? UNTRIED : ''];
  const times = row.attempts === '1' ? 'one attempt' : `${row.attempts} attempts, the last`;
  const top = parts(row.top);
  const isTie = top.length > 1 && numberOf(top[0]) === numberOf(top[1]);
  return [
    `${times} at ${row.attempt_s} s: ${row.examined} of ${row.nodes} nodes examined, ${row.feasible} feasible`,
    row.feasible !== '0' && row.examined !== row.nodes ? UNEXAMINED : '',
    ...parts(row.removed).map(
      (part) => `removed  ${part} ${numberOf(part) === '1' ? 'node' : 'nodes'}`,
    ),
    ...top.map((part) => `score    ${part}`),
    isTie ? 'chosen at random among the nodes with the best score' : '',
    row.preemption && `preemption: ${row.preemption}`,
  ];
}

function outcomeOf(row: PodRow): string {
  const { reason, restarts } = row;
  const times = restarts === '1' ? 'one restart' : `${restarts} restarts`;
  const troubles = [reason, Number(restarts) > 0 ? times : ''].filter(Boolean);
  return troubles.length === 0 ? placeOf(row) : `${placeOf(row)}: ${troubles.join(', ')}`;
}

function placeOf(row: PodRow): string {
  const { node, attempts, bound_s, deleted_s } = row;
  if (!deleted_s) {
    if (node === '') return attempts === '0' ? 'is Pending' : 'is Pending: no node was found';
    if (row.reason) return `is on ${node}`;
    const awaited = row.observed_s ? undefined : AWAITED.find(([stage]) => !row[`${stage}_s`]);
    return awaited === undefined
      ? `runs on ${node}`
      : `is assigned to ${node} and waits for ${awaited[1]}`;
  }
  const isBound = node !== '' && (bound_s !== '' || attempts === '0');
  return isBound ? `ran on ${node} and was deleted` : 'was deleted before it was bound';
}

function parts(text: string): string[] {
  return text === '' ? [] : text.split(PART_SEPARATOR);
}

/** Extracts the number from text such as 'worker-3 = 697'. */
function numberOf(part: string): string {
  return part.replace(/^.* = /, '');
}

function stageRows(row: PodRow): Cell[][] {
  const rows: Cell[][] = [];
  let before = Number.NaN;
  for (const [name, cell] of Object.entries(row)) {
    const stage = STAGE_COLUMN.exec(name)?.[1];
    if (stage === undefined || stage === 'attempt' || cell === '') continue;
    const at = Number(cell);
    const tookMs = Math.round((at - before) * 1e4) / 10;
    // A watcher can see a write before the writer has its response.
    const took = tookMs < 0 ? `${(-tookMs).toFixed(1)} ms earlier` : `+${tookMs.toFixed(1)} ms`;
    rows.push([stage, `${at.toFixed(4)} s`, span(Number.isNaN(before) ? '' : took, 'dim')]);
    before = at;
  }
  return rows;
}

export function define(command: Command, io: Io, finish: Finish): void {
  command
    .description(
      'For one pod of a run, prints the nodes that each scheduler filter rejected, the best ' +
        'node scores, and the duration of each start-up stage. Reads pods.csv.',
    )
    .argument('<run>', 'result directory of a run')
    .argument('<pod>', 'pod name, with or without its namespace')
    .option('--point <n>', 'index of the sweep point', integerBetween(0, 1e6))
    .option('--replication <n>', 'replication', integerBetween(0, 1e6))
    .addHelpText(
      'after',
      examples([['explain-pod results/kubectl-apply web-0', 'placement and start-up stages']]),
    )
    .action((folder: string, pod: string, options) =>
      finish(explainPodCommand(folder, pod, options, io)),
    );
}
