/** Checks that an object set has only the fields that its kind takes. */
import { type ObjectSetValue, objectSetGroup } from '../fields/kubernetes-objects.ts';
import type { Checker } from '../reader/checker.ts';
import { groupNode } from '../reader/print-fields.ts';
import type { Fields } from '../schema/field.ts';

/** Undefined if every kind takes the field. */
export function kindsOfField(name: string): readonly string[] | undefined {
  const fields: Fields = objectSetGroup.fields;
  return fields[name]?.kinds;
}

/** Rejects fields that do not apply to the kind. Defaults pass: printed scenarios include them. */
export function checkKindFields(value: ObjectSetValue, path: string, checker: Checker): void {
  const { kind } = value;
  // A JobSet also has the fields of its Jobs.
  const kinds = kind === 'JobSet' ? [kind, 'Job'] : [kind];
  const foreign = checker
    .keysAt(path)
    .filter((key) => kinds.every((one) => kindsOfField(key)?.includes(one) === false));
  if (foreign.length === 0 || checker.bad(`${path}.kind`)) return;
  const given = groupNode(objectSetGroup, value);
  const usual = groupNode(objectSetGroup, checker.reader.group(objectSetGroup, undefined, path));
  for (const key of foreign) {
    if (JSON.stringify(given[key]) === JSON.stringify(usual[key])) continue;
    const isCount = key === 'replicas' && kind !== 'DaemonSet';
    checker.at(`${path}.${key}`, 'WT1018', `${key} does not apply to a ${kind}`, {
      expected: `${key} goes with ${kindsOfField(key)?.join(', ')}`,
      hint: isCount ? 'use copies to set the number of objects' : '',
    });
  }
}
