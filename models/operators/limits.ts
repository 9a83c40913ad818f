/** The limits of operators, and their remedies for the limits that other clients have too. */
import { mean } from '../../engine/dist/index.ts';
import { WORK_DEADLINE_NS } from '../../engine/metrics/index.ts';
import {
  type Binding,
  bytesValue,
  generous,
  type Limit,
  pathStep,
  type Remedy,
} from '../../spec/limits/index.ts';
import {
  type KubernetesScenario,
  type OperatorScenario,
  operatorClient,
} from '../../spec/scenario/index.ts';

/** The time that a remedy allows a health check to notice a dead machine and delete its Node. */
const NODE_DELETION_S = 5;
/** The remedy has one command for each node. */
const DELETED_NODES_MAX = 10;

/** The work queue of the controller whose workers a scenario sets. */
export function mainQueueOf({ name, program }: OperatorScenario): string {
  return program.kind === 'kueue' ? `${name}-job` : name;
}

/** The path of an operator for `--set`. */
export function operatorPath({ operators = [] }: KubernetesScenario, index: number): string {
  return `kubernetes.operators${pathStep(operators[index].name)}`;
}

/** Finds an operator by its client, one of its processes or its main queue. */
function operatorOf({ scenario, names: [name] }: Binding) {
  const { operators = [] } = scenario.kubernetes ?? {};
  const index = operators.findIndex(
    (one) => `${name}/`.startsWith(`${operatorClient(one.name)}/`) || name === mainQueueOf(one),
  );
  if (index < 0) return null;
  return { operator: operators[index], path: operatorPath(scenario.kubernetes!, index) };
}

/** Undefined unless the limit is an operator's. */
export function operatorRemedy(kind: string, binding: Binding): Remedy | undefined {
  const found = operatorOf(binding);
  if (found === null) return undefined;
  const { operator, path } = found;
  const { name, workers, qps, burst, process } = operator;
  if (kind === 'workers') {
    const to = generous(workers, binding.factor);
    const set = [`${path}.workers=${to}`];
    return {
      setting: `the workers (MaxConcurrentReconciles) of "${name}"`,
      from: workers,
      to,
      unit: '1',
      set,
    };
  }
  if (kind === 'rate-limit') {
    const to = generous(qps, binding.factor);
    const set = [`${path}.qps=${to}`, `${path}.burst=${Math.max(burst, 2 * to)}`];
    return { setting: `the client's QPS of "${name}"`, from: qps, to, unit: '1', set };
  }
  if (kind !== 'memory-limit') return undefined;
  const [from, to] = [process.memoryLimitBytes, 4 * process.memoryLimitBytes];
  const set = [`${path}.memoryLimit=${bytesValue(to)}`];
  return { setting: `the memory limit of "${name}"`, from, to, unit: 'bytes', set };
}

function shorterReconcile(binding: Binding): Remedy | null {
  const found = operatorOf(binding);
  if (found?.operator.program.kind !== 'declared') return null;
  const from = mean(found.operator.program.time) / 1e9;
  const toMs = Math.floor((1000 * from) / generous(1, binding.factor));
  return {
    setting: `the reconcile time of "${found.operator.name}"`,
    from,
    to: toMs / 1000,
    unit: 's',
    set: [`${found.path}.reconcile.time=${toMs}ms`],
    steps: ['Do not wait in Reconcile: start slow work, and return with RequeueAfter.'],
  };
}

/** Moves the scenario's own `kubectl delete node`, or adds one. `names` has the nodes. */
function earlierDeletion({ scenario, names }: Binding): Remedy | null {
  const faults = scenario.faults.filter(
    ({ action }) => action.kind === 'kill' && /^(nodes?|zone)\//.test(action.target),
  );
  if (faults.length === 0 || names.length > DELETED_NODES_MAX) return null;
  const { load: loads } = scenario.kubernetes!;
  const changes = names.map((node) => {
    const own = faults.find(({ action }) => 'target' in action && action.target === `node/${node}`);
    const failedS = (own ?? faults[0]).atNs / 1e9;
    const load = loads.find(
      (one) => one.kind === 'kubectl' && one.command[0] === 'delete' && one.command.includes(node),
    );
    const path = `kubernetes.load${pathStep(load?.name ?? `+delete-${node.replaceAll('.', '-')}`)}`;
    const start = `${path}.start=${failedS + NODE_DELETION_S}s`;
    if (load !== undefined) return { afterS: load.startNs / 1e9 - failedS, set: [start] };
    return { afterS: Infinity, set: [`${path}.kubectl=delete node ${node}`, start] };
  });
  const late = changes.filter(({ afterS }) => afterS > NODE_DELETION_S);
  if (late.length === 0) return null;
  const from = Math.max(...late.map(({ afterS }) => afterS));
  return {
    setting: 'the time until a failed Node is deleted',
    from: from === Infinity ? 'never' : from,
    to: NODE_DELETION_S,
    unit: 's',
    set: late.flatMap(({ set }) => set),
    steps: [
      'Let a health check of the machines delete it. Its pods are then deleted within 40 to 60 s.',
      'A podFailurePolicy or the out-of-service taint can be faster. Neither is simulated.',
    ],
  };
}

export const operatorLimits = {
  /** `names` has work queues. More workers make up for it, unless one reconcile is already late. */
  'reconcile-time': { nature: 'delay', usualNs: WORK_DEADLINE_NS, lift: shorterReconcile },
  /** `names` has the operator's client. */
  'reconcile-loop': {
    nature: 'stop',
    lift: (binding) => {
      const found = operatorOf(binding);
      const { program } = found?.operator ?? {};
      if (found === null || program?.kind !== 'declared' || program.ignoresStatus) return null;
      return {
        setting: `the updates that trigger "${found.operator.name}"`,
        from: 'all',
        to: 'generation',
        unit: '1',
        set: [`${found.path}.triggers=generation`],
        steps: ['Add GenerationChangedPredicate, or write only what has changed.'],
      };
    },
  },
  /** The time until a Job with a pod on a failed node counts as failed. */
  'failed-node': { nature: 'delay', usualNs: 0, lift: earlierDeletion },
} as const satisfies Record<string, Limit>;
