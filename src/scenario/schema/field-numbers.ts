/** Reads a numeric field's default and bounds, for code that must agree with the field table. */

import { assert } from '../../../engine/core/index.ts';
import type { UnitKind } from '../../../spec/units/index.ts';
import { valueOfUnit } from '../../../spec/units/index.ts';
import type { Field } from './field.ts';

function numberOf({ type }: Field, text: string | undefined): number {
  assert(text !== undefined, 'the field has no such number');
  // The cast is safe: every other numeric type is a UnitKind.
  return valueOfUnit(type === 'integer' ? 'number' : (type as UnitKind), text);
}

export const fieldDefault = (field: Field): number => numberOf(field, field.default);
export const fieldMax = (field: Field): number => numberOf(field, field.max);

/** The nearest value that the field accepts. */
export function withinField(field: Field, value: number): number {
  return Math.min(fieldMax(field), Math.max(numberOf(field, field.min), value));
}
