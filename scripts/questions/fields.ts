/** Lists the numeric fields of a scenario from the table of fields, and scales their values. */
import { formatUnit, type UnitKind, valueOfUnit } from '../../spec/units/index.ts';
import { baseFields } from '../../src/scenario/fields/scenario.ts';
import { groupOf } from '../../src/scenario/reader/read.ts';
import type { Field, Fields } from '../../src/scenario/schema/field.ts';
import type { Plain } from '../fuzz-draw.ts';

export interface NumericField {
  /** As `--set` takes it. */
  readonly path: string;
  readonly type: Field['type'];
  readonly isWritten: boolean;
  /** Its value times `factor`, as a scenario writes it. */
  scaled(factor: number): string;
}

/** The other sections say how a run is made and judged, not what is simulated. */
const SECTIONS = /^(etcd|network|kubernetes|workload|faults)\./;
const UNITS: Partial<Record<Field['type'], UnitKind>> = {
  integer: 'number',
  number: 'number',
  duration: 'duration',
  bytes: 'bytes',
  rate: 'rate',
  ratio: 'ratio',
  ppm: 'ppm',
  bandwidth: 'bandwidth',
  cpu: 'cpu',
};
const WHOLE: readonly Field['type'][] = ['integer', 'duration', 'bytes', 'distribution'];
const FLAG: Field = { type: 'integer', description: '' };

/** A field without a finite, positive value starts from its example. */
function numeric(field: Field, path: string, written: unknown): NumericField[] {
  const unit = field.unit ?? UNITS[field.type];
  if (unit === undefined) return [];
  const value = [written, field.default, field.example]
    .map((text) => /(?:p50|constant|mean): ([^\s,]+)/.exec(`${text}`)?.[1] ?? `${text}`)
    .map((text) => valueOfUnit(unit, text))
    .find((one) => one > 0 && one < Infinity);
  if (value === undefined) return [];
  const scaled = (factor: number): string => {
    const rounded = factor === 1 ? value : Number((value * factor).toPrecision(2));
    return `${formatUnit(unit, WHOLE.includes(field.type) ? Math.ceil(rounded) : rounded)}`;
  };
  return [{ path, type: field.type, isWritten: written !== undefined, scaled }];
}

function fieldsIn(fields: Fields, prefix: string, values: Plain): NumericField[] {
  return Object.entries(fields).flatMap(([name, field]) => {
    const [path, written, { item }] = [prefix + name, values[name], field];
    if (field.only && written === undefined) return [];
    if (field.type === 'flags') {
      const flags = Object.entries(Object(written));
      return flags.flatMap(([flag, value]) => numeric(FLAG, `${path}.${flag}`, value));
    }
    if (field.type === 'group') {
      if (field.optional && written === undefined) return [];
      return fieldsIn(groupOf(field).fields, `${path}.`, Object(written));
    }
    if (field.type === 'map' && item?.type === 'group') {
      return Object.entries(Object(written)).flatMap(([key, one]) =>
        fieldsIn(groupOf(item).fields, `${path}.${key}.`, Object(one)),
      );
    }
    if (item?.type !== 'group' || !Array.isArray(written)) return numeric(field, path, written);
    return written.flatMap((one: Plain, i) =>
      fieldsIn(groupOf(item).fields, `${path}.${one.name ?? i}.`, one),
    );
  });
}

/** Lists and optional groups take part if the scenario has them. */
export function numericFields(scenario: Plain): NumericField[] {
  return fieldsIn(baseFields, '', scenario).filter(({ path }) => SECTIONS.test(path));
}

function assigned(inside: unknown, [key, ...rest]: readonly string[], value: unknown): unknown {
  if (key === undefined) return value;
  if (!Array.isArray(inside))
    return { ...Object(inside), [key]: assigned(Object(inside)[key], rest, value) };
  return inside.map((one, i) => (`${one.name ?? i}` === key ? assigned(one, rest, value) : one));
}

export function withValue(scenario: Plain, path: string, text: string): Plain {
  const value = Number.isNaN(Number(text)) ? text : Number(text);
  return assigned(scenario, path.split('.'), value) as Plain;
}

export function valueAt(scenario: Plain, path: string): unknown {
  const inner = (inside: unknown, key: string): unknown =>
    Array.isArray(inside)
      ? inside.find((one, i) => `${one.name ?? i}` === key)
      : Object(inside)[key];
  return path.split('.').reduce(inner, scenario);
}
