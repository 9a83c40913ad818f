/** Reads the objects of one side of a change, and finds those that differ between two sides. */
import { hashText } from '../../../engine/core/index.ts';
import { printable } from '../../scenario/index.ts';
import { type Diagnostic, Diagnostics, type Place } from '../diagnostics.ts';
import { NAMESPACED } from '../kubernetes/collector.ts';
import { type ParseFailure, readObjects } from '../kubernetes/documents.ts';
import { at, type Json, keyOf, listOf, textOf } from '../kubernetes/json.ts';
import { groupOf, isBuiltInGroup, kindOf } from '../kubernetes/kinds.ts';
import { pathKey } from '../kubernetes/workloads.ts';
import type { Change } from './types.ts';

export interface ManifestFile {
  /** The path that messages show. */
  readonly name: string;
  /** The path within its side, which identifies a document without a name. */
  readonly path: string;
  readonly text: string;
  /** True if the user passed its directory, which can also hold other files. */
  readonly isInDirectory: boolean;
}

export interface Manifest {
  readonly key: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly value: Json;
  readonly place: Place;
  /** An earlier object has the same name, so the import skips this one. */
  readonly isRepeat: boolean;
  /** Set for a file that was skipped. Its value is then a hash of its text. */
  readonly skipped?: ParseFailure;
}

export interface Manifests {
  readonly objects: readonly Manifest[];
  readonly errors: readonly Diagnostic[];
}

export interface Difference extends Change {
  readonly before?: Manifest;
  readonly after?: Manifest;
}

/** The workloads that run for good, and whose pods are replaced when their template changes. */
export const ROLLING = ['Deployment', 'StatefulSet', 'DaemonSet'];

/** Helm starts each document with the path of its template, which is the file to edit. */
function sourceOf(place: Place, lines: () => readonly string[]): Place {
  const file = /^# Source: (\S.*)/.exec(lines()[place.line - 1] ?? '')?.[1];
  return file === undefined ? place : { file, index: 0, line: 0 };
}

/** A skipped file is an error if it may hold objects and is part of the change. */
export function readManifests(
  files: readonly ManifestFile[],
  isChanged: (file: ManifestFile) => boolean,
): Manifests {
  const objects: Manifest[] = [];
  const errors = new Diagnostics();
  const counts = new Map<string, number>();
  const broken = ({ place, message, hint }: ParseFailure): void =>
    errors.note('error', place, '', message, '', hint);
  for (const one of files) {
    const { name: file, path, text, isInDirectory } = one;
    let lines: string[] | undefined;
    const add = (value: Json, where: Place, skipped?: Manifest['skipped']): void => {
      const [kind, group] = [kindOf(value), groupOf(value)];
      const name = textOf(at(value, 'metadata', 'name'));
      const given = textOf(at(value, 'metadata', 'namespace'));
      const namespace = given || (NAMESPACED.has(kind) ? 'default' : '');
      // Built-in kinds have moved between groups.
      const named = `${isBuiltInGroup(group) ? '' : group} ${pathKey(kind, namespace, name)}`;
      const identity = kind === '' ? path : named;
      const earlier = counts.get(identity) ?? 0;
      counts.set(identity, earlier + 1);
      const place =
        path === '-' ? sourceOf(where, () => (lines ??= text.split(/\r\n?|\n/))) : where;
      const [key, isRepeat] = [`${identity} ${earlier}`, earlier > 0 && name !== '' && kind !== ''];
      objects.push({ key, kind, namespace, name, value, place, isRepeat, skipped });
    };
    if (text.trim() === '') continue;
    readObjects(
      { name: file, chunks: [text], isInDirectory },
      {
        object: add,
        broken,
        skipped: (part, hadObjects) =>
          hadObjects && isChanged(one) ? broken(part) : add(`${hashText(text)}`, part.place, part),
      },
    );
  }
  return { objects, errors: errors.list };
}

function differenceOf(before: Manifest | undefined, after: Manifest | undefined): Difference[] {
  const one = after ?? before;
  if (one === undefined || keyOf(before?.value) === keyOf(after?.value)) return [];
  const { key, kind, namespace, name, place } = one;
  const object = printable(kind && pathKey(kind, namespace, name).trim());
  const action = before === undefined ? 'added' : after === undefined ? 'removed' : 'changed';
  const line = after === undefined ? 0 : place.line;
  const webhooks = listOf(at(one.value, 'webhooks')).map((hook) => textOf(at(hook, 'name')));
  const names = webhooks.length > 0 ? webhooks : [name];
  return [{ key, object, file: printable(place.file), line, names, action, before, after }];
}

/** Comments, formatting, the order of keys and the file of an object make no difference. */
export function differences(base: Manifests, head: Manifests): Difference[] {
  const earlier = new Map(base.objects.map((one) => [one.key, one]));
  const kept = new Set(head.objects.map(({ key }) => key));
  return [
    ...head.objects.flatMap((one) => differenceOf(earlier.get(one.key), one)),
    ...base.objects.flatMap((one) => (kept.has(one.key) ? [] : differenceOf(one, undefined))),
  ];
}

/** The objects with some differences undone. They keep the order of `head`. */
export function undone(head: Manifests, reverted: readonly Difference[]): Manifest[] {
  const byKey = new Map(reverted.map((one) => [one.key, one]));
  const removed = reverted.flatMap(({ before, after }) => (before && !after ? before : []));
  const kept = head.objects.flatMap((one) =>
    byKey.has(one.key) ? (byKey.get(one.key)?.before ?? []) : one,
  );
  return [...kept, ...removed].filter(({ skipped }) => skipped === undefined);
}
