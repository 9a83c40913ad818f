/** Finds the kinds of a benchmark's objects. */
import type { KindRef } from './benchmark.ts';
import type { LoadScenario } from './kubernetes.ts';

/** A kind can occur several times. */
export function benchmarkKinds(loads: readonly LoadScenario[]): KindRef[] {
  return loads.flatMap((load) => {
    if (load.kind !== 'benchmark') return [];
    const { plan } = load.benchmark;
    if (plan.tool === 'kube-burner')
      return plan.jobs.flatMap(({ objects }) => objects.map(({ kind }) => kind));
    const phases = plan.steps.flatMap((step) => step.phases);
    return phases.flatMap(({ bundle }) => bundle.flatMap(({ kinds }) => kinds));
  });
}
