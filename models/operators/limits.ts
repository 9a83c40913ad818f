/** The limits of operators, and their remedies for the limits that they share with other clients. */
import {
  type Binding,
  bytesValue,
  generous,
  type Limit,
  type Remedy,
} from '../../spec/limits/index.ts';
import { type OperatorScenario, operatorClient } from '../../spec/scenario/index.ts';

/** The work queue of the controller whose workers a scenario sets. */
export function mainQueueOf({ name, program }: OperatorScenario): string {
  return program.kind === 'kueue' ? `${name}-job` : name;
}

/** Finds an operator by its client, one of its processes or its main queue. */
function operatorOf({ scenario, names: [name] }: Binding) {
  const { operators = [] } = scenario.kubernetes ?? {};
  const index = operators.findIndex(
    (one) => `${name}/`.startsWith(`${operatorClient(one.name)}/`) || name === mainQueueOf(one),
  );
  return index < 0 ? null : { operator: operators[index], path: `kubernetes.operators.${index}` };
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
    return { setting: `MaxConcurrentReconciles of "${name}"`, from: workers, to, unit: '1', set };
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

export const operatorLimits = {
  /** `names` has work queues. It is the operator's own code, so more workers are the remedy. */
  'reconcile-time': { nature: 'delay', usualNs: Infinity, lift: () => null },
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
  'failed-node': { nature: 'delay', usualNs: 0, lift: () => null },
} as const satisfies Record<string, Limit>;
