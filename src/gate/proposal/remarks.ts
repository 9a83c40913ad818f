/** Says why a changed object is not judged, or cannot be imported. */
import { groupBy } from '../../../engine/core/index.ts';
import {
  at,
  groupOf,
  hostObjectOfMap,
  installerObjectOf,
  isBuiltInGroup,
  isMap,
  type Json,
  keyOf,
  listed,
  mapOf,
  otherToolOfObject,
  provisioningToolOf,
} from '../../import/index.ts';
import { hasTopLevel, printable } from '../../scenario/index.ts';
import { isHeldJob } from '../cluster/held-jobs.ts';
import type { Layer } from '../cluster/manifest-layer.ts';
import { changedKeys } from './changed-keys.ts';
import type { Difference, Manifest } from './manifests.ts';
import type { Remark } from './types.ts';

/** A valid object of these kinds can be beyond the models. */
const OFTEN_UNSUPPORTED = ['HorizontalPodAutoscaler', 'PodDisruptionBudget'];
/** Of these kinds, the import reads every field that acts on a control plane, or warns. */
const FULLY_READ = `Secret ConfigMap Service ServiceAccount Ingress IngressClass NetworkPolicy Role
  RoleBinding ClusterRole ClusterRoleBinding Namespace CustomResourceDefinition Deployment
  StatefulSet DaemonSet Job CronJob Pod PersistentVolume PersistentVolumeClaim`.split(/\s+/);

const REASONS = {
  'not-modelled': 'this is not modelled. Review it yourself',
  'not-kubernetes': 'not a Kubernetes object, and nothing here deploys it. --exclude hides it',
  operator: 'what its operator does is not modelled. Review it yourself',
} as const;

/** Whether the import reads no more than its size, as of a custom resource. */
export function isOpaque({ kind, name, value, place }: Manifest): boolean {
  if (!isMap(value) || value.sops !== undefined) return true;
  if (provisioningToolOf(value) !== null || installerObjectOf(value) !== null) return false;
  if (kind === '') return name === '' && hostObjectOfMap(value, place.file) === null;
  return !isBuiltInGroup(groupOf(value));
}

/** Without the names of objects, which an import keeps. */
function textsIn(value: Json | undefined): string[] {
  if (typeof value === 'string') return [value];
  return Object.entries(value ?? {}).flatMap(([key, one]) =>
    /^name$|Name$/.test(key) ? [] : textsIn(one),
  );
}

/** A message of the import quotes the value that it rejects, which can be a misplaced secret. */
function withoutValues(message: string, { after }: Difference): string {
  const start = message.indexOf(': ') + 1 || message.length;
  const values = textsIn(at(after?.value, 'spec') ?? at(after?.value, 'webhooks'));
  const detail = values
    .filter((text) => text.length > 3 && text !== after?.name && !/^\$\{\w+\}$/.test(text))
    .sort((a, b) => b.length - a.length)
    .reduce((rest, text) => rest.replaceAll(text, '…'), message.slice(start));
  return printable(message.slice(0, start) + detail);
}

function repeatsOf(all: readonly Difference[]): Remark[] {
  const repeats = all.filter(({ after }) => after?.isRepeat);
  return [
    ...groupBy(repeats, ({ file, after }) => keyOf([file, after?.firstFile ?? ''])).values(),
  ].map((own) => {
    const names = `${listed(
      own.map(({ object }) => object),
      2,
    )} ${own.length > 1 ? 'are' : 'is'}`;
    const hint = 'Remove one. If they are alternatives, use --cluster DIRECTORY or --exclude';
    const text = `${names} defined twice, here and in ${own[0].after?.firstFile}. ${hint}`;
    return { code: 'defined-twice', change: own[0], text: printable(text) };
  });
}

/** An object that the import has always rejected counts too, if it has changed. */
export function rejectionsOf(
  all: readonly Difference[],
  base: Layer,
  head: Layer,
): { unread: Remark[]; unsupported: Remark[] } {
  const earlier = new Set(base.rejections.map((one) => keyOf({ ...one })));
  const [unread, unsupported]: Remark[][] = [[], []];
  for (const rejection of head.rejections) {
    const { kind, what, reason } = rejection;
    const own = all.find(({ object }) => [what, what.replace(' ', ' default/')].includes(object));
    if (own === undefined && earlier.has(keyOf({ ...rejection }))) continue;
    const why = own
      ? withoutValues(kind === '' ? `it is invalid: ${reason}` : reason, own)
      : reason;
    const hint = why.includes('${') ? '. Nothing here sets this variable' : '';
    (OFTEN_UNSUPPORTED.includes(kind) ? unsupported : unread).push({
      code: 'rejected',
      change: own ?? (all.length === 1 ? all[0] : undefined),
      text: printable(`${what} cannot be imported: ${why}${hint}`),
    });
  }
  return { unread: [...unread, ...repeatsOf(all)], unsupported };
}

/** The import's warnings about these changes that the baseline does not have. */
export function newWarnings(base: Layer, head: Layer, changes: readonly Difference[]): Remark[] {
  const objectOf = (where = ''): string => /\((.*)\)$/.exec(where)?.[1] ?? '';
  const earlier = new Set(base.notes.map(({ where, message }) => objectOf(where) + message));
  return head.notes
    .filter(
      ({ level, where, message }) => level === 'warning' && !earlier.has(objectOf(where) + message),
    )
    .flatMap(({ file, where, message }): Remark[] => {
      const code = 'import-warning';
      // Such a note only counts the warnings that are left out.
      if (file === '')
        return where === '' && /^and \d/.test(message) ? [] : [{ code, text: message }];
      const own = changes.filter((one) => one.file === printable(file));
      const change = own.find(
        ({ object, after }) =>
          after?.name === '' || [object, object.replace(/ .*\//, ' ')].includes(objectOf(where)),
      );
      return change ? [{ code, change, text: withoutValues(message, change) }] : [];
    });
}

/** The manifests and component configurations that a ConfigMap holds as text. */
function embeddedIn(one: Manifest | undefined): string {
  return textsIn(at(one?.value, 'data'))
    .filter((text) => hasTopLevel(text, 'apiVersion') && hasTopLevel(text, 'kind'))
    .join();
}

/** For a change that leaves the scenario as it is. Nothing, if it has no effect on a real one. */
export function unjudgedOf(change: Difference): Remark[] {
  const { before, after, action } = change;
  const one = after ?? before;
  if (one === undefined) return [];
  const other = one.skipped ?? otherToolOfObject(mapOf(one.value));
  if (other !== undefined)
    return [{ code: 'other-tool', change, text: `${other.message}. --exclude hides it` }];
  if (at(one.value, 'sops'))
    return [{ code: 'encrypted', change, text: 'it is encrypted. Review it yourself' }];
  if (after && isHeldJob(after)) {
    const text =
      'it waits for Kueue or another controller, which is not modelled. Review it yourself';
    return [{ code: 'operator', change, text }];
  }
  const [earlier, now] = [before, after].map((side) =>
    isMap(side?.value) && one.kind ? { ...side.value, metadata: null } : side?.value,
  );
  const isRead = FULLY_READ.includes(one.kind) && embeddedIn(before) === embeddedIn(after);
  if (keyOf(earlier) === keyOf(now) || isRead) return [];
  const ofOpaque = one.kind === '' ? 'not-kubernetes' : 'operator';
  const code = isOpaque(one) ? ofOpaque : 'not-modelled';
  const what =
    action === 'changed' ? changedKeys(earlier, now, Boolean(one.secrets?.length)) : action;
  return [{ code, change, text: [what, REASONS[code]].filter(Boolean).join('; ') }];
}
