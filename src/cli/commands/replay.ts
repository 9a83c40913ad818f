/**
 * `wavetank replay`: simulates a cluster under the arrivals of a trace, using the code of `run`.
 */

import { join } from 'node:path';
import { type Command, InvalidArgumentError } from 'commander';
import { HORIZON_NS_MAX, NS_PER_DAY, NS_PER_S } from '../../../engine/core/index.ts';
import type { LoadScenario, NodeGroupScenario, Scenario } from '../../../spec/scenario/index.ts';
import { readTextChunks } from '../../host/files.ts';
import { UserError } from '../../host/user-error.ts';
import { TRACE_IMAGE } from '../../import/replay/arrivals.ts';
import { withHashedSubjects } from '../../import/replay/audit.ts';
import { withCustomKind } from '../../import/replay/audit-kinds.ts';
import { nodeGroupsOf } from '../../import/replay/node-list.ts';
import { readTrace } from '../../import/replay/read-trace.ts';
import type { Trace } from '../../import/replay/types.ts';
import {
  LONG_TAIL_NS,
  needsLongTail,
  replayLines,
  replayOutcome,
  SHORT_TAIL_NS,
} from '../../questions/replay/result.ts';
import { knownConstants } from '../../run/constants.ts';
import { userOf } from '../../scenario/kubernetes/load.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import { inputsOf } from '../../sources/files/inputs.ts';
import { EXIT } from '../exit-codes.ts';
import type { CommandIo, Io } from '../io.ts';
import { type Loaded, loadScenario, printProblems } from '../load.ts';
import { printNotes } from '../notes.ts';
import { durationNs, examples, type Finish, factorUpTo, placesOf } from '../options.ts';
import type { CommandOutcome } from '../reply.ts';
import { checkFileNames, type RunCommandOptions, runLoaded, withRunOptions } from './run.ts';

export interface ReplayCommandOptions extends RunCommandOptions {
  readonly nodes?: string;
  readonly scenario?: string;
  readonly window?: readonly [number, number];
  readonly timeScale: number;
  readonly scale: number;
  readonly arrivalsOnly: boolean;
}

/** Files of the openb trace (alibaba/clusterdata) in the WAVETANK_OPENB directory. */
const OPENB_NODES = 'openb_node_list_all_node.csv';
const OPENB_PODS = 'openb_pod_list_default.csv';
const OPENB = 'openb';

const DEFAULT_SCENARIO = `apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: replay, description: Arrivals of a trace. }
warmup: 10s
replications: 1
etcd: { members: 1 }
kubernetes:
  controlPlane: { replicas: 1, cores: 16, memory: 64GiB }
  nodeGroups: [{ name: node, count: 10, zones: [a, b, c] }]
`;
const WARMUP_NS = 10e9;
const READING = { label: 'replay', what: 'trace', next: 'building the load' };

async function replayCommand(
  given: string | undefined,
  options: ReplayCommandOptions,
  io: CommandIo,
): Promise<CommandOutcome> {
  checkFileNames(options.files ?? []);
  const files = filesOf(given, options);
  const [input] = inputsOf([files.trace], READING, io);
  const trace = readTrace(input, {
    windowNs: options.window ?? null,
    timeScale: options.timeScale,
    scale: options.scale,
    arrivalsOnly: options.arrivalsOnly,
  });
  printNotes(trace.notes, io);
  io.err(`${countsText(trace)}\n`);
  if (trace.pods.length + trace.loads.length === 0) {
    io.err('wavetank: there is nothing to replay\n');
    return EXIT.invalidScenario;
  }
  const set = [...options.set];
  if (options.scenario === undefined && trace.objects?.length)
    set.unshift(`kubernetes.objects=${JSON.stringify(trace.objects)}`);
  if (files.nodes !== undefined) {
    const name = files.nodes;
    const list = nodeGroupsOf({ name, chunks: readTextChunks(name, 'list of nodes') });
    printNotes(list.notes, io);
    if (list.groups.length === 0) {
      io.err(`wavetank: there are no nodes in ${name}\n`);
      return EXIT.invalidScenario;
    }
    set.unshift(`kubernetes.nodeGroups=${JSON.stringify(list.groups)}`);
  }
  const loaded = loadFor(trace, { ...options, set }, io);
  if (loaded === null) return EXIT.invalidScenario;
  const [{ horizonNs, warmupNs }] = loaded.points.map(({ scenario }) => scenario);
  const late = trace.pods.filter(({ atNs }) => warmupNs + atNs >= horizonNs).length;
  if (late > 0) io.err(`  ${late} pods arrive after the horizon and are not created\n`);
  const command = io.typed().repeated(options.set).without(['minimal']).text;
  const ran = await runLoaded(withTrace(loaded, trace), command, options, io);
  const { results = [] } = ran;
  const replays = results.map((result) => replayOutcome(result, trace));
  const outcomes = results.map((result, i) => replayLines(replays[i], result, trace));
  const answers = ran.answers?.map((answer) => ({
    ...answer,
    blocks: [...(answer.blocks ?? []), ...outcomes],
    moreLines: (answer.moreLines ?? 0) + outcomes.length - 1,
  }));
  return { ...ran, answers, replays };
}

function filesOf(given: string | undefined, { nodes }: ReplayCommandOptions) {
  const folder = process.env.WAVETANK_OPENB;
  if (given === OPENB && folder !== undefined && folder !== '') {
    return { trace: join(folder, OPENB_PODS), nodes: nodes ?? join(folder, OPENB_NODES) };
  }
  if (given !== undefined && given !== OPENB) return { trace: given, nodes };
  throw new UserError({
    code: 'WT8001',
    message: given === OPENB ? 'WAVETANK_OPENB is not a directory' : 'no trace was given',
    path: '',
    hint:
      'Use `wavetank replay TRACE`. `wavetank replay openb` reads the directory in ' +
      'WAVETANK_OPENB.',
  });
}

/** Loads the scenario with a horizon of warm-up + trace + tail. A first load finds the warm-up. */
function loadFor(trace: Trace, options: ReplayCommandOptions, io: Io): Loaded | null {
  const loaded = load(WARMUP_NS + trace.spanNs + LONG_TAIL_NS, options, io);
  if (loaded === null || options.scenario === '-') return loaded;
  const scenarios = loaded.points.map(({ scenario }) => scenario);
  const warmupNs = Math.max(...scenarios.map((scenario) => scenario.warmupNs));
  if (scenarios.length > 1 || needsLongTail(trace, scenarios[0])) {
    return warmupNs <= WARMUP_NS
      ? loaded
      : load(warmupNs + trace.spanNs + LONG_TAIL_NS, options, io);
  }
  // Pin the warm-up, because its default would shrink with the horizon.
  const set = [`warmup=${warmupNs}ns`, ...options.set];
  return load(warmupNs + trace.spanNs + SHORT_TAIL_NS, { ...options, set }, io);
}

/** Loads the --scenario file, or else a small default cluster. */
function load(lastNs: number, options: ReplayCommandOptions, io: Io): Loaded | null {
  const { scenario: file } = options;
  const hasHorizon = options.set.some((assignment) => assignment.startsWith('horizon='));
  const set = hasHorizon ? options.set : [horizonOf(lastNs), ...options.set];
  if (file !== undefined) return loadScenario(file, { ...options, set }, io);
  const { scenario, problems } = parseScenario(DEFAULT_SCENARIO, {
    file: 'the replay scenario',
    overrides: set,
    seed: options.seed,
    replications: options.replications,
    constants: knownConstants(),
  });
  if (scenario === null) {
    printProblems(problems, io);
    return null;
  }
  const { name, description } = scenario;
  const source = { text: DEFAULT_SCENARIO, files: {}, profiles: [] };
  return { name, description, points: [{ scenario }], experiment: null, ...source };
}

function horizonOf(lengthNs: number): string {
  if (lengthNs <= HORIZON_NS_MAX) return `horizon=${Math.ceil(lengthNs / NS_PER_S)}s`;
  const [days, most] = [lengthNs, HORIZON_NS_MAX].map((ns) => Math.round(ns / NS_PER_DAY));
  throw new UserError({
    code: 'WT1110',
    message: `the trace covers ${days} days, but a run can cover at most ${most}`,
    path: '',
    hint:
      'Select a part with --window 0s..1h, or speed it up with --time-scale. Numbers without ' +
      'a unit are seconds.',
  });
}

function withTrace(loaded: Loaded, trace: Trace): Loaded {
  const points = loaded.points.map((point) => ({
    ...point,
    scenario: scenarioWith(point.scenario, trace),
  }));
  const variant: Loaded['variant'] = (point, set) => {
    const changed = loaded.variant?.(point, set);
    return changed ? scenarioWith(changed, trace) : null;
  };
  return { ...loaded, points, variant };
}

/** Adds the trace to the scenario. It starts after the warm-up, so all of it is measured. */
function scenarioWith(scenario: Scenario, trace: Trace): Scenario {
  const { kubernetes, warmupNs } = scenario;
  if (kubernetes === null) {
    throw new UserError({
      code: 'WT8022',
      message: 'replay needs a scenario with a Kubernetes cluster',
      path: '',
      hint: 'Pass --scenario a file that has a `kubernetes:` section.',
    });
  }
  const image = trace.pods.at(0)?.template.spec.containers.at(0)?.image;
  const nodeGroups = withImage(kubernetes.nodeGroups, image?.name === TRACE_IMAGE ? [image] : []);
  const pods: LoadScenario = {
    name: 'replay',
    kind: 'replay',
    startNs: warmupNs,
    stopNs: Number.POSITIVE_INFINITY,
    user: userOf('kubernetes-admin', 'load/replay'),
    qps: Number.POSITIVE_INFINITY,
    burst: 100,
    pods: trace.pods,
  };
  const calls = trace.loads.map((one) => withCustomKind(one, kubernetes.customKinds ?? []));
  const load = [
    ...kubernetes.load,
    ...(trace.pods.length > 0 ? [pods] : []),
    // Watches start during the warm-up, because the logged informers had already listed.
    ...calls.map((one) =>
      'verb' in one && one.verb === 'watch' ? one : { ...one, startNs: one.startNs + warmupNs },
    ),
  ];
  const flowSchemas = kubernetes.apiServer.flowSchemas.map(withHashedSubjects);
  const apiServer = { ...kubernetes.apiServer, flowSchemas };
  return { ...scenario, kubernetes: { ...kubernetes, apiServer, nodeGroups, load } };
}

/** Adds images to each node group. Image lists can be long, so shared lists stay shared. */
function withImage(groups: readonly NodeGroupScenario[], more: NodeGroupScenario['images']) {
  const lists = new Map<object, NodeGroupScenario['images']>();
  return groups.map((group) => {
    const images = lists.get(group.images) ?? [...group.images, ...more];
    lists.set(group.images, images);
    return { ...group, images };
  });
}

function countsText({ counts, pods, loads }: Trace): string {
  const { rows, used, skipped } = counts;
  const left = skipped.map(({ reason, count }) => `${count} skipped: ${reason}`);
  return [`${rows} rows, ${used} used: ${pods.length} pods, ${loads.length} loads`, ...left].join(
    '\n  ',
  );
}

/** Parses a range such as '1h..2h' into ns. Either end may be omitted. */
function windowNs(text: string): [number, number] {
  const match = /^(.*?)\.\.(.*)$/.exec(text);
  if (match === null) throw new InvalidArgumentError('Expected a time range such as 1h..2h.');
  const from = match[1] === '' ? 0 : durationNs(match[1]);
  const to = match[2] === '' ? Number.POSITIVE_INFINITY : durationNs(match[2]);
  if (from < to) return [from, to];
  throw new InvalidArgumentError('Expected a time range that starts before it ends.');
}

export function define(command: Command, io: CommandIo, finish: Finish): void {
  const factor = factorUpTo(1e9);
  command
    .description(
      'Replays a CSV trace of pods (openb or wavetank columns) or an API server audit log. ' +
        'Without --scenario, uses a small default cluster.',
    )
    .argument('[trace]', "trace file; '-' reads standard input")
    .option('--trace <file>', 'trace file, as an alternative to the argument')
    .option('--nodes <file>', 'node list: openb CSV, or Kubernetes Nodes in YAML or JSON')
    .option('--scenario <file>', 'scenario to replay the trace on')
    .option('--window <from..to>', 'replay only this time range, e.g. 1h..2h', windowNs)
    .option('--time-scale <factor>', 'speed up the trace by this factor', factor, 1)
    .option('--scale <factor>', 'multiply the load by this factor, e.g. 2x', factor, 1)
    .option('--arrivals-only', 'ignore pod durations; pods run until the end', false);
  withRunOptions(command)
    .addHelpText(
      'after',
      examples([
        ['replay pods.csv --nodes nodes.csv --time-scale 1000', 'a pod trace, 1000 times faster'],
        ['replay audit.log --scenario cluster.yaml --scale 2x', 'an audit log at twice the load'],
      ]),
    )
    .action(async (trace: string | undefined, options) => {
      const inputs = [trace ?? options.trace, options.nodes].filter((path) => path !== undefined);
      await finish(replayCommand(trace ?? options.trace, placesOf({ ...options, inputs }), io));
    });
}
