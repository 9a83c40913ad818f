/** Recomputes the CPU and memory use of a scale model for other values of the constants. */

import { log, NS_PER_S } from '../../../engine/core/index.ts';
import { coldWorkNs, earlyColdWorkNs } from '../../../models/machine/index.ts';
import type { ControlPlaneComponent, Scenario } from '../../../spec/scenario/index.ts';
import { byComponent, type ClusterDemand, type DemandCause } from '../../explain/demand/demand.ts';
import type { ConstantValues } from '../../judge/statistics/constant-samples.ts';
import { constantsOf } from '../../run/constants.ts';
import type { ScaleModel } from './scale-model.ts';

export function constantsIn(scenario: Scenario): ConstantValues {
  const defaults = constantsOf(scenario).map(({ name, value }) => [name, value]);
  return { ...Object.fromEntries(defaults), ...scenario.constants };
}

// Scales the cost of waking an idle process. More jobs mean more wake-ups, but shorter idle times
// and so cheaper ones; a process that is always busy has none.

interface Process {
  readonly component: ControlPlaneComponent;
  readonly scenario: Scenario;
  readonly constants: ConstantValues;
}

const COLD_CONSTANT: Readonly<Record<ControlPlaneComponent, string>> = {
  etcd: 'etcd.coldNs',
  'kube-apiserver': 'apiserver.coldNs',
  'kube-controller-manager': 'controllers.coldNs',
  'kube-scheduler': 'component.coldNs',
};
const STEPS = 16;
/** Evenly spaced quantiles of an exponential idle time with mean 1. */
const IDLE_TIMES = Array.from({ length: STEPS }, (_, i) => -log((i + 0.5) / STEPS));

/** Cores spent on wake-ups, if bursts of jobs arrive at this rate and use `workCores`. */
function wakeUpCores(perSecond: number, workCores: number, process: Process): number {
  const { component, constants } = process;
  const isEtcd = component === 'etcd';
  const idleMaxNs = constants[isEtcd ? 'etcd.coldIdleMaxNs' : 'machine.coldIdleMaxNs'];
  const curve = component === 'kube-apiserver' ? earlyColdWorkNs : coldWorkNs;
  let ns = isEtcd ? constants['etcd.wakeNs'] : 0;
  for (const idle of IDLE_TIMES) {
    ns +=
      curve((idle * NS_PER_S) / perSecond, constants[COLD_CONSTANT[component]], idleMaxNs) / STEPS;
  }
  const perIdleSecond = (perSecond * ns) / NS_PER_S;
  return (Math.max(0, 1 - workCores) * perIdleSecond) / (1 + perIdleSecond);
}

/** `before` and `after`: the rest of the process's CPU use, in the run and at the target size. */
export function scaledWakeUps(
  simulated: DemandCause,
  before: readonly DemandCause[],
  after: readonly DemandCause[],
  process: Process,
): DemandCause {
  const servers = process.scenario.kubernetes?.apiServer.replicas.length ?? 1;
  const sum = (causes: readonly DemandCause[], field: 'amount' | 'count'): number =>
    causes.reduce((all, one) => all + one[field] / (one.isSpread ? servers : 1), 0);
  // Deliveries and bookmarks are sent in bulk, by a process that is already awake.
  const jobs = (causes: readonly DemandCause[]): number =>
    sum(
      causes.filter(({ cause }) => cause !== 'event delivery' && cause !== 'watches'),
      'count',
    );
  const idleShare = 1 - sum(before, 'amount') - simulated.amount;
  if (idleShare <= 0 || simulated.count === 0 || jobs(before) === 0) return simulated;
  const rate = simulated.count / idleShare;
  const scaledRate = (rate * jobs(after)) / jobs(before);
  const growth =
    wakeUpCores(scaledRate, sum(after, 'amount'), process) /
    wakeUpCores(rate, sum(before, 'amount'), process);
  return { ...simulated, amount: simulated.amount * (growth || 0) };
}

type Prices = Readonly<Record<'cpu' | 'memory', Readonly<Record<string, readonly string[]>>>>;

const CLIENT: Prices = {
  cpu: {
    'API calls': ['clientGo.resultNs'],
    'cache updates': ['clientGo.eventNs', 'clientGo.decodeByteNs'],
    syncs: ['controllers.syncNs'],
    scheduling: ['scheduler.cycleNs', 'scheduler.filterNodeNs'],
  },
  memory: { baseline: ['component.memoryBytes'], objects: ['clientGo.memoryRatio'] },
};

/** The constants that make up most of each cause. The cause changes by the mean of their ratios. */
export const PRICES: Readonly<Record<ControlPlaneComponent, Prices>> = {
  'kube-apiserver': {
    cpu: {
      requests: ['apiserver.httpNs', 'apiserver.updateFieldsNs', 'apiserver.updateFieldsByteNs'],
      lists: ['apiserver.encodeByteNs', 'apiserver.sendByteNs'],
      'etcd calls': ['storage.sendNs', 'storage.receiveNs'],
      'event decoding': ['storage.watchReadNs', 'storage.decodeByteNs'],
      'event delivery': ['cacher.watcherNs'],
      watches: ['cacher.watcherNs'],
    },
    memory: {
      baseline: ['apiserver.baseMemoryBytes'],
      CRDs: ['apiserver.crdVersionMemoryBytes', 'apiserver.crdFieldMemoryBytes'],
      objects: ['apiserver.cacheMemoryRatio'],
      'GC headroom': ['apiserver.cacheMemoryRatio'],
      'event history': ['apiserver.versionMemoryRatio'],
      watches: ['apiserver.watchMemoryBytes'],
    },
  },
  etcd: {
    cpu: {
      Raft: ['etcd.loopNs', 'etcd.messageNs'],
      requests: ['etcd.grpcRequestNs', 'etcd.tlsRequestNs'],
    },
    memory: { baseline: ['etcd.baseMemoryBytes'], 'key index': ['etcd.indexKeyBytes'] },
  },
  'kube-controller-manager': CLIENT,
  'kube-scheduler': CLIENT,
};

export function underConstants(model: ScaleModel, sample: ConstantValues): ScaleModel {
  const priced = (one: DemandCause, names: readonly string[] = []): DemandCause => {
    const ratios = names.map((name) => sample[name] / model.constants[name] || 1);
    const ratio = ratios.reduce((sum, each) => sum + each, 0) / ratios.length || 1;
    return { ...one, amount: one.amount * ratio };
  };
  const of = (demand: ClusterDemand): ClusterDemand => ({
    ...demand,
    components: byComponent((component) => {
      const { cpu, memory, rateLimits } = demand.components[component];
      const prices = PRICES[component];
      return {
        cpu: cpu.map((one) =>
          priced(
            one,
            one.cause === 'wake-ups' ? [COLD_CONSTANT[component]] : prices.cpu[one.cause],
          ),
        ),
        memory: memory.map((one) => priced(one, prices.memory[one.cause])),
        rateLimits,
      };
    }),
  });
  return {
    ...model,
    small: of(model.small),
    large: of(model.large),
    replaced: model.replaced && of(model.replaced),
  };
}
