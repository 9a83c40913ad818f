/** Tells the control plane's processes apart by their metrics, and reads their CPU and memory. */
import { sumBy } from '../../../engine/core/index.ts';
import { COMPONENTS, type ControlPlaneComponent } from '../../../spec/scenario/index.ts';
import { cycleTopBytes } from './heap.ts';
import type { Questions } from './questions.ts';
import { instanceOf, type ScrapedLabels } from './series.ts';

export const CPU = 'process_cpu_seconds_total';
export const MEMORY = 'process_resident_memory_bytes';
export const ELECTION = 'leader_election_master_status';
const OWN_METRICS: Readonly<Record<ControlPlaneComponent, RegExp>> = {
  'kube-apiserver': /^apiserver_request_(total|count)$/,
  etcd: /^etcd_server_/,
  'kube-controller-manager': /^node_collector_zone_size$/,
  'kube-scheduler': /^scheduler_(pending_pods|schedule_attempts_total)$/,
};

/** The largest use of any replica. */
export interface Use {
  readonly component: ControlPlaneComponent;
  readonly cores: number;
  readonly residentBytes: number;
  /** Simulated use only: the part of `cores` that is wake-ups and idle timers. */
  readonly idleCores?: number;
}

interface Named {
  readonly name: string;
  readonly labels: ScrapedLabels;
}

/** A standby has few metrics of its own, but it names its lease. */
const isOf = (component: ControlPlaneComponent, { name, labels }: Named): boolean =>
  OWN_METRICS[component].test(name) || (name === ELECTION && labels.name === component);

/** The components of one process. k3s has several. */
export function componentsOf(samples: readonly Named[]): ControlPlaneComponent[] {
  return COMPONENTS.filter((component) => samples.some((sample) => isOf(component, sample)));
}

export function componentInstances(ask: Questions, component: ControlPlaneComponent): string[] {
  const own = ask.names
    .filter((name) => name === ELECTION || OWN_METRICS[component].test(name))
    .flatMap((name) => ask.series(name, (labels) => isOf(component, { name, labels })));
  return [...new Set(own.map(({ labels }) => instanceOf(labels)))];
}

/**
 * Mean CPU and peak memory, which for an API server is the top of its GC cycle. The use of a
 * process with several components is divided among them in the proportions of `simulated`, or
 * equally.
 */
export function observedUse(ask: Questions, simulated: readonly Use[] = []): Use[] {
  const instances = COMPONENTS.map((component) => componentInstances(ask, component));
  return COMPONENTS.flatMap((component, i) => {
    const isOwn = (labels: ScrapedLabels): boolean => instances[i].includes(instanceOf(labels));
    const rates = ask
      .series(CPU, isOwn)
      .map((one) => ask.increase(one) / (one.times[one.times.length - 1] - one.times[0]) || 0);
    const peaks = ask
      .series(MEMORY, isOwn)
      .map(
        (resident) =>
          (component === 'kube-apiserver' ? cycleTopBytes(ask, resident) : null) ??
          resident.values.reduce((a, b) => Math.max(a, b)),
      );
    if (!rates.some((rate) => rate > 0) || peaks.length === 0) return [];
    const together = COMPONENTS.filter((_, j) =>
      instances[j].some((one) => instances[i].includes(one)),
    );
    const share = (figure: 'cores' | 'residentBytes'): number => {
      const weight = (name: string): number =>
        simulated.find((use) => use.component === name)?.[figure] || 1;
      return weight(component) / sumBy(together, weight);
    };
    return {
      component,
      cores: share('cores') * Math.max(...rates),
      residentBytes: share('residentBytes') * Math.max(...peaks),
    };
  });
}
