/** Prepares the sides of a gate that are audit logs of an operator's test. */

import { existsSync, statSync } from 'node:fs';
import { type ScenarioSide, sideError } from '../../../compare/gate/inputs.ts';
import { InvalidScenario } from '../../../host/errors.ts';
import { DATA_BYTES_MAX, readTextChunks, readTextFile } from '../../../host/files.ts';
import { detect } from '../../../import/formats/detect.ts';
import { ImportTally } from '../../../import/kubernetes/tally.ts';
import { readTestLog } from '../../../import/operator/calls.ts';
import { type MeasuredOperator, measureOperator } from '../../../import/operator/measure.ts';
import { OBJECTS_MIN, rolesOf } from '../../../import/operator/roles.ts';
import {
  NEW_PER_S,
  operatorScenarios,
  paceOf,
  type ReconcilePace,
} from '../../../import/operator/scenario.ts';
import { readPlain } from '../../../scenario/syntax/document.ts';
import { at, type JsonMap, layered } from '../../../scenario/syntax/json-map.ts';
import { printYaml } from '../../../scenario/syntax/parse-manifest.ts';
import { problemTexts } from '../../../scenario/syntax/problem.ts';
import type { Benchmarks } from '../benchmarks.ts';
import { compose } from '../compose.ts';
import { readerBeside } from '../scenario-file.ts';
import type { PreparedSides } from './benchmark-sides.ts';

export interface LogFlags {
  readonly baseline: readonly string[];
  readonly baseRef?: string;
  readonly allowMissingBaseline?: boolean;
  readonly objects?: number;
}

export const OBJECTS_DEFAULT = 1000;
/** A shorter rest shows too few of the usual periods. */
const REST_S_MIN = 30;
const SMALL_CLUSTER = {
  kubernetes: {
    controlPlane: { replicas: 3, cores: 4, memory: '16Gi' },
    nodeGroups: [{ name: 'worker', count: 10 }],
  },
};
const GUIDE = 'docs/guide/operator.md has the lines that write the log.';

interface MeasuredSide {
  readonly name: string;
  readonly operator: MeasuredOperator;
  readonly pace: ReconcilePace;
  readonly isSharedClient: boolean;
}

/**
 * A pipe can be read only once, so it is never taken for a log. An audit policy has no `auditID`.
 */
export function isLogFile(path: string): boolean {
  if (!statSync(path, { throwIfNoEntry: false })?.isFile()) return false;
  const [head = ''] = readTextChunks(path, 'audit log');
  return detect(head).includes('audit-log') && head.includes('"auditID"');
}

function metricsIn(path: string): string {
  const text = readTextFile(path, { bytesMax: DATA_BYTES_MAX, what: 'audit log or scrape' });
  if (/^controller_runtime_/m.test(text)) return text;
  throw sideError(`'${path}' is neither an audit log nor the /metrics of an operator`, path, GUIDE);
}

function measuredSide(paths: readonly string[], baseline?: ReconcilePace): MeasuredSide {
  const { logs = [], others = [] } = Object.groupBy(paths, (path) =>
    isLogFile(path) ? 'logs' : 'others',
  );
  const metrics = others.map(metricsIn);
  const [name = paths[0]] = logs;
  if (logs.length !== 1 || metrics.length > 1)
    throw sideError('each side needs one audit log, and can have one scrape', name, GUIDE);
  const tally = new ImportTally();
  const log = readTestLog({ name, chunks: readTextChunks(name, 'audit log') }, tally);
  const [broken] = tally.list;
  if (broken) {
    const hint = 'Calls could be missing. Read the log after the API server has stopped.';
    throw sideError(`'${name}' has a line that is not complete JSON`, name, hint);
  }
  const roles = rolesOf(log);
  if (roles === undefined) {
    const message = `'${name}' shows no operator: no client watches a kind of which ${OBJECTS_MIN} objects were created`;
    throw sideError(message, name, `The audit policy must log watches. ${GUIDE}`);
  }
  const operator = measureOperator(roles);
  const pace = paceOf(operator, metrics.join(), baseline);
  return { name, operator, pace, isSharedClient: roles.isSharedClient };
}

/** An experiment with one point for each phase, on the cluster of the flags. */
function experimentOf(side: MeasuredSide, objects: number, benchmarks: Benchmarks): ScenarioSide {
  const { over = [], nodes } = benchmarks.flags;
  const cluster = over.length === 0 && nodes === undefined ? SMALL_CLUSTER : {};
  const scenarios = operatorScenarios(side.operator, side.pace, objects);
  const [rest, added] = [scenarios.rest, scenarios.new].map((own) => {
    const text = JSON.stringify(layered(cluster, own));
    const composed = compose(benchmarks, {
      name: side.name,
      text,
      reader: readerBeside(side.name),
    });
    if (composed.problems.length > 0) throw new InvalidScenario(problemTexts(composed.problems));
    const value: JsonMap = Object(readPlain({ file: side.name, text: composed.text }).value);
    return { value, reader: composed.reader };
  });
  const { apiVersion, kind: _kind, metadata: _metadata, ...base } = rest.value;
  const changed = ['operators', 'load'].map((key) => [
    `kubernetes.${key}`,
    at(added.value, 'kubernetes', key),
  ]);
  const text = printYaml({
    apiVersion,
    kind: 'Experiment',
    metadata: { name: 'operator' },
    question: `What does the operator ask of the control plane with ${objects} objects?`,
    base,
    sweep: [{ name: 'objects', points: { resting: {}, new: Object.fromEntries(changed) } }],
  });
  return { kind: 'scenario', name: side.name, text, reader: rest.reader };
}

function baselineOf({ baseline, baseRef, allowMissingBaseline }: LogFlags) {
  if (baseRef !== undefined) {
    const hint = 'Run the test on that commit too, and pass its log with --baseline.';
    throw sideError('--base-ref: git has no audit log', '', hint);
  }
  if (baseline.length === 0) return undefined;
  const absent = baseline.find((path) => !existsSync(path));
  return absent && allowMissingBaseline
    ? `the baseline '${absent}' is missing`
    : measuredSide(baseline);
}

export function logSides(
  paths: readonly string[],
  flags: LogFlags,
  benchmarks: Benchmarks,
): PreparedSides {
  const { objects = OBJECTS_DEFAULT } = flags;
  const base = baselineOf(flags);
  const head = measuredSide(paths, typeof base === 'object' ? base.pace : undefined);
  const sides = typeof base === 'object' ? [head, base] : [head];
  const kinds = [...new Set(sides.map(({ operator }) => operator.resource))];
  if (kinds.length > 1)
    throw sideError(`the logs are of different kinds: ${kinds.join(' and ')}`, head.name, GUIDE);
  const rest = Math.floor(Math.min(...sides.map(({ operator }) => operator.restSeconds)));
  const remarks = [
    `Measured with ${head.operator.objects} ${kinds[0]}, and simulated with ${objects}, at rest and with ${NEW_PER_S} new ones per second.`,
    `A period above the ${rest} s that the test rested is not judged.`,
  ];
  if (sides.some(({ isSharedClient }) => isSharedClient))
    remarks.push("The test has the operator's user agent, so its own calls count too.");
  return {
    head: experimentOf(head, objects, benchmarks),
    base: typeof base === 'object' ? experimentOf(base, objects, benchmarks) : base,
    remarks,
    unmeasured:
      rest < REST_S_MIN ? [`the test rests for ${rest} s, and needs ${REST_S_MIN} s or more`] : [],
  };
}
