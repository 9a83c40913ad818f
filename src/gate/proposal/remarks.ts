/** Says why a changed object is not judged, or cannot be imported. */
import { groupBy } from '../../../engine/core/index.ts';
import { isCrdName } from '../../../spec/objects/index.ts';
import {
  at,
  batchKindOf,
  customResourceOf,
  groupOf,
  type Hold,
  hostObjectOfMap,
  installerObjectOf,
  isBuiltInGroup,
  isMap,
  type Json,
  type KnownCluster,
  KUEUE_GROUP,
  keyOf,
  listed,
  mapOf,
  otherToolOfObject,
  pathKey,
  provisioningToolOf,
  textOf,
} from '../../import/index.ts';
import {
  hasTopLevel,
  operatorDeclaration,
  printable,
  queueDeclaration,
} from '../../scenario/index.ts';
import { classesOf } from '../cluster/assumed-devices.ts';
import type { Layer } from '../cluster/manifest-layer.ts';
import { hasPods, setsOf } from '../cluster/sets.ts';
import { changedKeys } from './changed-keys.ts';
import type { Difference, Manifest } from './manifests.ts';
import type { Remark } from './types.ts';

/** A valid object of these kinds can be beyond the models. */
const OFTEN_UNSUPPORTED = ['HorizontalPodAutoscaler', 'PodDisruptionBudget'];
/** Of these kinds, the import reads every field that acts on a control plane, or warns. */
const FULLY_READ = `Secret ConfigMap Service ServiceAccount Ingress IngressClass NetworkPolicy Role
  RoleBinding ClusterRole ClusterRoleBinding Namespace CustomResourceDefinition Deployment
  StatefulSet DaemonSet Job CronJob Pod PersistentVolume PersistentVolumeClaim`.split(/\s+/);

/** A larger number in a field that the import reads can be a misplaced password. */
const SETTING_MAX = 99_999;

const REASONS = {
  'not-modelled': 'this is not modelled. Review it yourself',
  'not-kubernetes': 'not a Kubernetes object, and nothing here deploys it. --exclude hides it',
  operator: 'what its operator does is not modelled. Review it yourself',
  operated: 'its declared operator does the same for any content. Review it yourself',
} as const;

/** Whether the import reads no more than its size, as of a custom resource. */
export function isOpaque({ kind, name, value, place }: Manifest): boolean {
  if (!isMap(value) || value.sops !== undefined) return true;
  if (provisioningToolOf(value) !== null || installerObjectOf(value) !== null) return false;
  if (kind === '') return name === '' && hostObjectOfMap(value, place.file) === null;
  return !isBuiltInGroup(groupOf(value)) && batchKindOf(value) === undefined;
}

/** The resource of a custom object; '' for any other. */
export function customResourceIn({ value }: Manifest, { kinds }: KnownCluster): string {
  const [kind, group] = [textOf(at(value, 'kind')), groupOf(value)];
  const isCustom = /^[A-Z][A-Za-z\d]*$/.test(kind) && !isBuiltInGroup(group);
  return isCustom && !at(value, 'sops') ? customResourceOf(kind, group, kinds) : '';
}

/** The key under which the import knows a workload. */
const workloadKey = ({ kind, namespace, name }: Manifest): string =>
  pathKey(kind, namespace || 'default', name);

export function holdOf({ after }: Difference, head: Layer): Hold | undefined {
  return after && head.held.get(workloadKey(after));
}

export function heldRemark(change: Difference, { reason, queue = '' }: Hold): Remark {
  return {
    code: 'operator',
    change,
    text: printable(`${reason}. Review it yourself`),
    ...(isCrdName(`${queue}.x`) && { declaration: queueDeclaration(queue) }),
  };
}

/** For the changes that give a workload devices of a class that no node is known to have. */
export function unknownDeviceRemarks(
  changes: readonly Difference[],
  head: Layer,
  classes: readonly string[],
): Remark[] {
  const sets = classes.length > 0 ? setsOf(head.fields) : undefined;
  return changes.flatMap((change): Remark[] => {
    const { after } = change;
    const text = keyOf(after?.value ?? null);
    const claimed = change.isReferred
      ? classes.filter((name) => text.includes(`"${name}"`))
      : classesOf((after && sets?.get(workloadKey(after))) ?? {});
    const unknown = claimed.filter((name) => classes.includes(name));
    if (unknown.length === 0) return [];
    const hint = 'Add the ResourceSlices of the nodes, or their `extended` with --over';
    const what = `every node is assumed to have enough devices of ${listed(unknown)}. ${hint}`;
    return [{ code: 'unknown-devices', change, text: printable(what) }];
  });
}

/** Without the names of objects, which an import keeps. */
function textsIn(value: Json | undefined): string[] {
  if (typeof value === 'string') return [value];
  if (typeof value === 'number') return Math.abs(value) > SETTING_MAX ? [`${value}`] : [];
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
  const earlier = new Set(base.rejections.map((one) => keyOf([one.what, one.reason])));
  const [unread, unsupported]: Remark[][] = [[], []];
  for (const rejection of head.rejections) {
    const { kind, what, reason } = rejection;
    const own = all.find(({ object }) => [what, what.replace(' ', ' default/')].includes(object));
    if (own === undefined && earlier.has(keyOf([what, reason]))) continue;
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

/** Whether the import's name for an object is that of this change. It can lack its namespace. */
function isNamed({ object, after }: Difference, name: string): boolean {
  const forms = [object, object.replace(/ .*\//, ' '), object.replace(' ', ' default/')];
  return after?.name === '' || forms.includes(name);
}

/**
 * The import's warnings about these changes that the baseline does not have. A changed Job or
 * JobSet runs anew, so all its warnings count.
 */
export function newWarnings(base: Layer, head: Layer, changes: readonly Difference[]): Remark[] {
  const objectOf = (where = ''): string => /\((.*)\)$/.exec(where)?.[1] ?? '';
  const earlier = new Set(base.notes.map(({ where, message }) => objectOf(where) + message));
  const code = 'import-warning';
  return head.notes
    .filter(({ level }) => level === 'warning')
    .flatMap(({ file, where, message }): Remark[] => {
      const object = objectOf(where);
      const isNew = !earlier.has(object + message);
      if (file === '') return isNew ? [{ code, text: message }] : [];
      const own = changes.find((one) => one.file === printable(file) && isNamed(one, object));
      if (own !== undefined) {
        const counts = isNew || own.kind === 'Job' || own.kind === 'JobSet';
        return counts ? [{ code, change: own, text: withoutValues(message, own) }] : [];
      }
      // The warning about a queue or a claim is at the workload that uses it.
      const isOfWorkload = isNew && hasPods({ kind: object.split(' ')[0] });
      return changes
        .filter(({ isReferred }) => isReferred && isOfWorkload)
        .map((change) => ({ code, change, text: `${object}: ${message}` }));
    });
}

/** The manifests and component configurations that a ConfigMap holds as text. */
function embeddedIn(one: Manifest | undefined): string {
  return textsIn(at(one?.value, 'data'))
    .filter((text) => hasTopLevel(text, 'apiVersion') && hasTopLevel(text, 'kind'))
    .join();
}

/** For a change that leaves the scenario as it is. Nothing, if it has no effect on a real one. */
export function unjudgedOf(change: Difference, cluster: KnownCluster): Remark[] {
  const { before, after, action } = change;
  const one = after ?? before;
  if (one === undefined) return [];
  const other = one.skipped ?? otherToolOfObject(mapOf(one.value));
  if (other !== undefined)
    return [{ code: 'other-tool', change, text: `${other.message}. --exclude hides it` }];
  if (at(one.value, 'sops'))
    return [{ code: 'encrypted', change, text: 'it is encrypted. Review it yourself' }];
  const [earlier, now] = [before, after].map((side) =>
    isMap(side?.value) && one.kind ? { ...side.value, metadata: null } : side?.value,
  );
  const isRead = FULLY_READ.includes(one.kind) && embeddedIn(before) === embeddedIn(after);
  if (keyOf(earlier) === keyOf(now) || isRead) return [];
  const what =
    action === 'changed' ? changedKeys(earlier, now, Boolean(one.secrets?.length)) : action;
  if (change.isReferred) {
    const isEmpty = [before, after].every((side) => keyOf(at(side?.value, 'spec') ?? {}) === '{}');
    const text = [what, 'it alters no known workload. Review it yourself']
      .filter(Boolean)
      .join('; ');
    return isEmpty && one.kind === 'ResourceFlavor' ? [] : [{ code: 'not-tried', change, text }];
  }
  const ofOpaque = one.kind === '' ? 'not-kubernetes' : 'operator';
  const code = isOpaque(one) ? ofOpaque : 'not-modelled';
  const text = [what, REASONS[change.operated ? 'operated' : code]].filter(Boolean).join('; ');
  // Kueue has a preset, so a declaration for its other kinds would mislead.
  const mayDeclare =
    action === 'added' && code === 'operator' && groupOf(one.value) !== KUEUE_GROUP;
  const resource = mayDeclare && !change.operated ? customResourceIn(one, cluster) : '';
  const kind = textOf(at(one.value, 'kind'));
  return [
    { code, change, text, ...(resource && { declaration: operatorDeclaration(kind, resource) }) },
  ];
}
