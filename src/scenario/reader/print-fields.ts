/**
 * Prints parsed values using their field table, so that the output parses to the same values.
 * Omitted fields without a default stay omitted.
 */

import type { WrittenValue } from '../../../spec/scenario/index.ts';
import { formatUnit, type UnitKind } from '../../../spec/units/index.ts';
import type { DistributionValue, Field, Group } from '../schema/field.ts';
import { distributionNode } from '../schema/print-distribution.ts';
import { groupOf } from './read.ts';

type Values = Readonly<Record<string, unknown>>;

/** Converts a group's values to YAML. Omits optional fields that are identical in `usual`. */
export function groupNode(
  group: Group,
  values: Values,
  usual?: Values,
): Readonly<Record<string, WrittenValue>> {
  const node: Record<string, WrittenValue> = {};
  const instead = values[group.instead?.field ?? ''] === undefined ? undefined : group.instead;
  for (const [name, field] of Object.entries(group.fields)) {
    const value = values[name];
    if (value === usual?.[name] && field.required !== true) continue;
    // Omit fields that do not apply, such as `rate` in a load other than `create`.
    const idle = field.only?.every((other) => values[other] === undefined) ?? false;
    const hidden = instead && name !== instead.field && !instead.beside.includes(name);
    if (value !== undefined && !idle && !hidden) node[name] = valueNode(field, value);
  }
  return node;
}

/** The casts are safe: the reader gives each value the type of its field. */
function valueNode(field: Field, value: unknown): WrittenValue {
  switch (field.type) {
    case 'group':
      return groupNode(groupOf(field), value as Values);
    case 'list':
      return (value as readonly unknown[]).map((item) => valueNode(field.item as Field, item));
    case 'map':
    case 'flags': {
      const item: Field = field.item ?? { type: 'string', description: '' };
      const entries = Object.entries(value as Values);
      return Object.fromEntries(entries.map(([key, inner]) => [key, valueNode(item, inner)]));
    }
    case 'distribution':
      return distributionNode((value as DistributionValue).spec, field.unit ?? 'duration');
    case 'string':
    case 'boolean':
    case 'enum':
    case 'names':
    case 'any':
      return value as WrittenValue;
    case 'pair':
    case 'groups':
    case 'constants':
    case 'overrides':
      throw new TypeError(`cannot print a field of type ${field.type}`);
    default:
      return numberNode(field, value as number);
  }
}

function numberNode(field: Field, value: number): WrittenValue {
  if (field.infinite !== undefined && value === Number.POSITIVE_INFINITY) return field.infinite;
  if (field.type === 'integer' || field.type === 'number') return value;
  // The cast is safe: every remaining field type is a UnitKind.
  return formatUnit(field.type as UnitKind, value);
}
