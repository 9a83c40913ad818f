/** Finds the parts of a cluster that a diagnosis names. Low utilization does not make them well. */
import type { Cause } from '../../analyze/causes/cause.ts';
import type { PointSummary } from '../../analyze/causes/diagnosis.ts';
import { illHealth } from '../diagnosis/headline.ts';

/** 'kube-scheduler' and its client 'kube-scheduler/binder' both mean every 'kube-scheduler/N'. */
function means(name: string, part: string): boolean {
  if (name === part || name.startsWith(`${part}/`)) return true;
  return !/\/\d/.test(name) && name.split('/')[0] === part.replace(/\/\d+$/, '');
}

function partNamed(cause: Cause): string {
  // A role such as 'etcd/leader' does not say which member had it.
  if (cause.kind === 'fault') return /\/(?!all$)\D/.test(cause.target) ? '' : cause.target;
  return 'path' in cause || cause.kind === 'use' || cause.kind === 'clock' ? cause.name : '';
}

/** A word or two on what was wrong with a host, process or node group; undefined if nothing. */
export function troubleOf(part: string, point: PointSummary): string | undefined {
  const { causes, trial } = point.diagnosis;
  if (causes.some((cause) => means(partNamed(cause), part))) return trial ? 'cause' : 'suspect';
  for (const { kind, subject } of illHealth(point)) {
    if (kind === 'etcd' && means(subject || 'etcd', part)) return 'no writes';
    if (kind === 'leaders' && means(subject, part)) return 'no leader';
    if (kind === 'requests' && subject === '' && means('kube-apiserver', part)) return 'failing';
  }
  return undefined;
}
