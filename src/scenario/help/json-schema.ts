/**
 * Generates a JSON Schema (draft 2020-12) from the field table, for editors. It omits cross-field
 * checks.
 */

import { compareText } from '../../../engine/core/index.ts';
import { unitPattern } from '../../../spec/units/index.ts';
import { typeWords } from '../schema/descriptions.ts';
import type { Field, Group } from '../schema/field.ts';
import { fileGroups, groupInside } from './explain.ts';

export type JsonSchema = { readonly [key: string]: unknown };

/** The string pattern of each numeric type. `bare` is true if a plain YAML number is valid too. */
const patterns: Readonly<Record<string, { readonly pattern: string; readonly bare: boolean }>> = {
  duration: { pattern: unitPattern('duration'), bare: false },
  bytes: { pattern: unitPattern('bytes'), bare: true },
  rate: { pattern: unitPattern('rate'), bare: false },
  ratio: { pattern: unitPattern('ratio'), bare: true },
  ppm: { pattern: unitPattern('ppm'), bare: false },
  bandwidth: { pattern: unitPattern('bandwidth'), bare: false },
  cpu: { pattern: unitPattern('cpu'), bare: true },
  number: { pattern: unitPattern('number'), bare: true },
  integer: { pattern: unitPattern('number'), bare: true },
};

const text: JsonSchema = { type: ['string', 'number', 'boolean'] };

/** Returns the JSON Schema for all file kinds, with one definition per field group. */
export function jsonSchema(): JsonSchema {
  const definitions = new Map<string, JsonSchema>();
  const kinds = fileGroups.map((group) => reference(group, definitions));
  const sorted = [...definitions].sort(([a], [b]) => compareText(a, b));
  return {
    $schema: 'https://json-schema.org/draft/2020-12/schema',
    title: 'wavetank scenario files',
    oneOf: kinds,
    $defs: Object.fromEntries(sorted),
  };
}

type Definitions = Map<string, JsonSchema>;

/** Adds a group to `$defs` and returns a `$ref` to it. A test checks that names are unique. */
function reference(group: Group, definitions: Definitions): JsonSchema {
  const name = group.name;
  if (!definitions.has(name)) {
    definitions.set(name, {}); // reserve the name first: groups can be recursive
    definitions.set(name, groupSchema(group, definitions));
  }
  return { $ref: `#/$defs/${name}` };
}

function groupSchema(group: Group, definitions: Definitions): JsonSchema {
  const properties: Record<string, JsonSchema> = {};
  const required: string[] = [];
  for (const [name, field] of Object.entries(group.fields)) {
    properties[name] = { description: describe(field), ...fieldSchema(field, definitions) };
    if (field.required === true) required.push(name);
  }
  const { choose } = group;
  const alternatives = choose?.among.map((name) => ({ required: [name] }));
  const mapping: JsonSchema = {
    type: group.shorthand === undefined ? ['object', 'null'] : 'object',
    additionalProperties: false,
    properties,
    ...(required.length > 0 ? { required } : {}),
    ...(choose?.required === true ? { oneOf: alternatives } : {}),
  };
  const forms = [mapping];
  for (const short of [group.shorthand, group.wordShorthand, group.listShorthand]) {
    const field = short === undefined ? undefined : group.fields[short];
    if (field !== undefined) forms.push(fieldSchema(field, definitions));
  }
  const schema = forms.length === 1 ? mapping : { anyOf: forms };
  return { description: group.description, ...schema };
}

function describe(field: Field): string {
  return field.flag === undefined ? field.description : `${field.description} (${field.flag})`;
}

function fieldSchema(field: Field, definitions: Definitions): JsonSchema {
  switch (field.type) {
    case 'string':
      return field.values ? { anyOf: [{ enum: [...field.values] }, text] } : text;
    case 'boolean':
      return { type: 'boolean' };
    case 'enum':
      if (field.or !== undefined) return { anyOf: [{ enum: [...(field.values ?? [])] }, text] };
      return { enum: [...(field.values ?? [])] };
    case 'pair':
      return { type: 'array', items: text, minItems: 2, maxItems: 2 };
    case 'names':
      return { anyOf: [text, { type: 'array', items: text }] };
    case 'groups':
      return {
        anyOf: [text, { type: 'array', items: { anyOf: [text, { type: 'array', items: text }] } }],
      };
    case 'flags':
      return { type: ['object', 'null'], additionalProperties: text };
    case 'constants':
      return { type: ['object', 'null'], additionalProperties: { type: ['string', 'number'] } };
    case 'overrides':
      return { type: ['object', 'null'] };
    case 'any':
      return {};
    case 'distribution':
      return reference(groupInside(field) as Group, definitions);
    case 'group': {
      const group = groupInside(field);
      return group === null ? {} : reference(group, definitions);
    }
    case 'list':
    case 'map': {
      const item = field.item === undefined ? {} : fieldSchema(field.item, definitions);
      return field.type === 'list'
        ? { type: ['array', 'null'], items: item }
        : { type: ['object', 'null'], additionalProperties: item };
    }
    default:
      return numberSchema(field);
  }
}

function numberSchema(field: Field): JsonSchema {
  const { pattern, bare } = patterns[field.type];
  const forms: JsonSchema[] = [{ type: 'string', pattern }];
  if (bare || field.impliedUnit !== undefined)
    forms.push({ type: field.type === 'integer' ? 'integer' : 'number' });
  if (field.infinite !== undefined) forms.push({ const: field.infinite });
  if (field.presets !== undefined) forms.push({ enum: Object.keys(field.presets) });
  const schema = forms.length === 1 ? forms[0] : { anyOf: forms };
  const standard = field.default === undefined ? {} : { default: field.default };
  return { ...schema, ...standard, examples: [field.example ?? typeWords(field)] };
}
