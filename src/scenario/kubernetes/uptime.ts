/** Resolves `kubernetes.uptime` and `kubernetes.accumulation`. */
import { NS_PER_S } from '../../../engine/core/index.ts';
import { resourceInfo } from '../../../spec/objects/index.ts';
import type { AccumulationScenario } from '../../../spec/scenario/index.ts';
import type { KubernetesValue } from '../fields/kubernetes.ts';
import type { Checker } from '../reader/checker.ts';
import { resourceOf } from './custom-kinds.ts';

const WEEK_NS = 7 * 86_400 * NS_PER_S;

export function uptimeOf(
  { uptime, production, calibration }: KubernetesValue,
  checker: Checker,
): { uptimeNs?: number } {
  const hasFittedMemory = [calibration?.etcd, calibration?.kubeAPIServer].some(
    (component) => component !== undefined && component.extraMemory !== 0,
  );
  if (uptime === undefined) {
    return production?.enabled === true && !hasFittedMemory ? { uptimeNs: WEEK_NS } : {};
  }
  if (uptime > 0 && hasFittedMemory) {
    checker.at('kubernetes.uptime', 'WT1109', "the cluster's history would count twice", {
      hint: 'remove uptime: extraMemory in kubernetes.calibration already includes the history',
    });
  }
  return { uptimeNs: uptime };
}

export function accumulationOf(
  { accumulation }: KubernetesValue,
  checker: Checker,
): AccumulationScenario[] {
  const path = 'kubernetes.accumulation';
  checker.duplicates(
    path,
    accumulation.map(({ name }) => name),
    'kind',
  );
  return accumulation.map(({ name, rate, stored, size, lifetime, evidence = '', ...entry }, i) => {
    const resource = resourceOf(entry.resource, `${path}[${i}].resource`, checker);
    const bytes = size ?? resourceInfo(resource).typicalBytes;
    return { name, resource, perSecond: rate, stored, bytes, lifetimeNs: lifetime, evidence };
  });
}
