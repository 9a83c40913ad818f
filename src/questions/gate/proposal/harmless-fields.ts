/** The allow list of unmodelled fields whose values an answer shows. */
import { harmlessFlag } from '../../../import/reader/allow-list.ts';
import type { Json } from '../../../import/text/json.ts';

const COUNT = /^\d{1,5}$/;
const QUANTITY = /^(\d{1,3}(\.\d{1,3})?|\d{1,5}(\.\d{1,3})?(m|k|[KMGT]i?))$/;

/** The end of a path, and the form of its value. */
const FORMS: readonly (readonly [field: RegExp, form: RegExp])[] = [
  [/(^|\.)(replicas|replicaCount|m(in|ax)Replicas|instances|shards|count)$/, COUNT],
  [/(^|\.)(parallelism|completions|maxSurge|maxUnavailable|minAvailable|maxPods)$/, COUNT],
  [/(^|\.)(requests|limits)\.(cpu|memory|storage)$/, QUANTITY],
  [/(^|\.)(enabled|suspend|paused|prune|selfHeal|force)$/, /^(true|false)$/],
];

export function isHarmless(path: readonly string[], value: Json | undefined): boolean {
  if (value === undefined) return true;
  if (typeof value === 'object') return false;
  const text = `${value}`;
  if (path.at(-2) === 'extraArgs') return harmlessFlag(path.at(-1)!, text) === text;
  return FORMS.some(([field, form]) => field.test(path.join('.')) && form.test(text));
}
