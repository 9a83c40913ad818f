/** Compares the part of a typed answer that a test is about. */
import * as assert from 'node:assert/strict';
import { inspect } from 'node:util';

type Check<T> = (value: T) => boolean;

type Members<T> = T extends readonly (infer Item)[]
  ? readonly Shape<Item>[]
  : T extends object
    ? { readonly [Key in keyof T]?: Shape<T[Key]> }
    : T;

/** Some members of an object, all items of a list, a value, or a check that a value passes. */
export type Shape<T> = Members<T> | Check<NonNullable<T>>;

const shown = (value: unknown): string => inspect(value, { depth: 4, breakLength: 200 });

function mismatches(actual: unknown, shape: unknown, path = 'value'): string[] {
  const wrong = () => [`${path} is ${shown(actual)}, expected ${shown(shape)}`];
  if (shape !== Object(shape)) return Object.is(actual, shape) ? [] : wrong();
  if (actual === undefined || actual === null) return wrong();
  if (typeof shape === 'function') return shape(actual) ? [] : wrong();
  if (Array.isArray(shape) && Object(actual).length !== shape.length) return wrong();
  return Object.entries(Object(shape)).flatMap(([key, member]) =>
    mismatches(Object(actual)[key], member, `${path}.${key}`),
  );
}

export function assertShape<T>(actual: T, shape: NoInfer<Shape<T>>, name?: string): void {
  const found = mismatches(actual, shape, name);
  assert.ok(found.length === 0, found.join('\n'));
}

function named<T>(name: string, check: Check<T>): Check<T> {
  return Object.assign(check, { [inspect.custom]: () => name });
}

/** Both ends are included. */
export function between(low: number, high: number): Check<unknown> {
  return named(`${low} to ${high}`, (one) => typeof one === 'number' && one >= low && one <= high);
}

export function above(low: number): Check<unknown> {
  return named(`above ${low}`, (one) => typeof one === 'number' && one > low);
}

/** A list that has an item for each shape. */
export function including<T>(...shapes: NoInfer<Shape<T>>[]): Check<readonly T[]> {
  return named(`a list with ${shown(shapes)}`, (list) =>
    shapes.every((shape) => list.some((item) => mismatches(item, shape).length === 0)),
  );
}

/** A list that has no such item. */
export function lacking<T>(shape: NoInfer<Shape<T>>): Check<readonly T[]> {
  return named(`a list without ${shown(shape)}`, (list) => !including<T>(shape)(list));
}
