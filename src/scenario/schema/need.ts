/** Builds the conditions under which a field has an effect: the `needs` of the field table. */
import type { KubernetesScenario, Scenario } from '../../../spec/scenario/index.ts';
import type { FieldPlace, Need } from './field.ts';

/** Another field of the same group has one of these values. */
export function is(field: string, ...values: readonly (string | boolean)[]): Need {
  const last = values.length > 1 ? `${values.slice(0, -1).join(', ')} or ` : '';
  return {
    text: `${field}: ${last}${values.at(-1)}`,
    holds: ({ own }) => values.some((value) => value === own[field]),
    sibling: { field, values },
  };
}

/** One of these fields of the same group is given, and is not 0, unlimited or empty. */
export function given(...fields: readonly string[]): Need {
  const isGiven = (value: unknown) =>
    Array.isArray(value) ? value.length > 0 : Boolean(value) && value !== Infinity;
  const text = fields.map((field) => `\`${field}\``).join(' or ');
  return where(text, ({ own }) => fields.some((field) => isGiven(own[field])));
}

export function where(text: string, holds: (place: FieldPlace) => boolean): Need {
  return { text, holds };
}

export function cluster(text: string, holds: (cluster: KubernetesScenario) => boolean): Need {
  return where(text, ({ scenario: { kubernetes } }) => kubernetes !== null && holds(kubernetes));
}

export function disks({ hosts }: Scenario) {
  return hosts.flatMap((host) => host.disks);
}

/** The cluster has or creates an object set that passes the test. */
export function objects(
  text: string,
  test: (set: KubernetesScenario['objects'][number]) => boolean,
): Need {
  return cluster(
    text,
    ({ objects: sets, load }) =>
      sets.some(test) || load.some((one) => one.kind === 'create' && test(one.set)),
  );
}
