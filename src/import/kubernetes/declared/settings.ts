/** Reads the values that all provisioning tools share, and reports the fields that are not read. */
import { COMPONENTS, parseManifest } from '../../../scenario/index.ts';
import type { Configuration } from '../configuration.ts';
import { compact, type Json, type JsonMap, mapOf, numberOf, textOf } from '../json.ts';
import { type ImportOmission, unmodelled } from '../omissions.ts';
import type { NoteTaker } from '../tally.ts';

/** An object of a provisioning tool. */
export interface Declared {
  readonly kind: string;
  readonly name: string;
  readonly value: JsonMap;
  readonly note: NoteTaker;
}

/** A key of another form is not repeated in a message, as it may be a misplaced secret. */
const FIELD_NAME = /^[A-Za-z][A-Za-z]{0,50}\d?[A-Za-z]{0,20}$/;

export function unreadPart(what: string): ImportOmission {
  return { kind: 'unread-settings', what, affects: COMPONENTS };
}

export const fieldNames = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/));

/** Reports each field that is set and not among the `known` ones. */
export function noteOtherFields(
  value: Json | undefined,
  known: ReadonlySet<string>,
  path: string,
  note: NoteTaker,
): void {
  for (const key of Object.keys(compact(mapOf(value)))) {
    if (known.has(key)) continue;
    const field = FIELD_NAME.test(key) ? `${path}${key}` : `${path}(another field)`;
    note('a field is not read', field, unreadPart(field));
  }
}

export function noteAddOns(names: readonly string[], note: NoteTaker): void {
  if (names.length === 0) return;
  const omission = unmodelled('the add-ons that the provisioning tool installs', 'kube-apiserver');
  note('add-ons are not simulated; import their manifests too', names.join(', '), omission);
}

/** Undefined if the count is absent, or is no number, such as a variable of clusterctl. */
export function countOf(
  value: Json | undefined,
  what: string,
  note: NoteTaker,
): number | undefined {
  if (value === undefined || value === null) return undefined;
  const count = numberOf(value, Number.NaN);
  if (Number.isInteger(count)) return count;
  note('a count is no whole number; fill in any variables first', what, unreadPart(what));
  return undefined;
}

export function readVersion(
  value: Json | undefined,
  configuration: Configuration,
  note: NoteTaker,
): void {
  // Without quotes, YAML reads 1.30 as 1.3.
  const text = typeof value === 'number' ? value.toFixed(2) : textOf(value);
  // kOps also takes the URL of a release.
  const version = /(?:^|\/)v?(1\.\d+)/.exec(text)?.[1];
  if (version !== undefined) configuration.seeVersion('kube-apiserver', version);
  else {
    const omission = { ...unreadPart('the Kubernetes version'), affects: [] };
    note('no Kubernetes version is given as a number', '', omission);
  }
}

/** The component configurations among the files that a tool writes to its machines. */
export function embeddedFiles(files: readonly Json[]): JsonMap[] {
  const kinds = /^(Kubelet|KubeScheduler|KubeProxy|Encryption)Configuration$/;
  return files
    .map((file) => mapOf(parseManifest(textOf(mapOf(file).content)).value))
    .filter(({ kind }) => kinds.test(textOf(kind)));
}
