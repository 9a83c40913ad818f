/** Fields of a distribution. `value` below has the unit of the enclosing field. */

import type { Field, Fields, Group } from '../schema/field.ts';
import * as field from '../schema/field.ts';

type DistributionUnit = 'duration' | 'bytes';

const numberOf = {
  duration: <const O extends Parameters<typeof field.duration>[0]>(o: O) => field.duration(o),
  bytes: <const O extends Parameters<typeof field.duration>[0]>(o: O) => field.bytes(o),
};

/** Example values in each unit. */
const examples = {
  duration: { small: '1ms', large: '4ms', tail: '2s' },
  bytes: { small: '256', large: '4KiB', tail: '1MiB' },
};

function inner<F extends Fields>(
  name: string,
  description: string,
  fields: F,
  more: Pick<Group, 'shorthand' | 'listShorthand' | 'choose'> = {},
) {
  const group: Group<F> = { name, description, fields, ...more };
  return field.optionalGroup(() => group, { description });
}

const stallDescription =
  'Rare long values that occur in bursts, defined by frequency, length and correlation.';

const stallFields = {
  startPerSecond: field.number({
    description: 'Mean number of stall bursts per second.',
    min: '0',
    example: '0.01',
  }),
  startProbability: field.ratio({
    description: 'Probability that a value starts a stall burst. Alternative to startPerSecond.',
    min: '0',
    max: '1',
    example: '0.01%',
  }),
  length: field.distribution('duration', {
    description: 'Length of one stall.',
    required: true,
    example: '{ lognormal: { p50: 200ms, p99: 2s } }',
  }),
  correlation: field.ratio({
    description: 'Probability that another stall follows immediately.',
    default: '0',
    min: '0',
    max: '0.999',
  }),
};

/** Gives size distributions their own group names, so that JSON Schema definitions do not clash. */
function called(unit: DistributionUnit, form: string): string {
  return unit === 'duration' ? form : `${form}OfSizes`;
}

/** Fields of parametric distributions. */
function lawFields(unit: DistributionUnit) {
  const value = numberOf[unit];
  const { small, large, tail } = examples[unit];
  const positive = { min: '0' };
  const mean = value({ description: 'Mean.', required: true, example: small, ...positive });
  return {
    constant: value({ description: 'A constant value.', example: small, ...positive }),
    uniform: inner(called(unit, 'uniform'), 'Uniform distribution between two bounds.', {
      min: value({ description: 'Lower bound.', required: true, example: small, ...positive }),
      max: value({ description: 'Upper bound.', required: true, example: large, ...positive }),
    }),
    exponential: inner(
      called(unit, 'exponential'),
      'Exponential distribution, given by its mean.',
      { mean },
      { shorthand: 'mean' },
    ),
    lognormal: inner(
      called(unit, 'lognormal'),
      'Lognormal distribution, given by p99 and either p50 or mean.',
      {
        p50: value({ description: 'Median.', example: small, ...positive }),
        mean: value({ description: 'Mean. Alternative to p50.', example: small, ...positive }),
        p99: value({
          description: '99th percentile.',
          required: true,
          example: large,
          ...positive,
        }),
      },
      { choose: { among: ['p50', 'mean'], required: true } },
    ),
    gamma: inner(
      called(unit, 'gamma'),
      'Gamma distribution, given by mean and shape. Shape 1 is exponential.',
      {
        mean,
        shape: field.number({ description: 'Shape.', required: true, min: '0.001', example: '4' }),
      },
    ),
    pareto: inner(
      called(unit, 'pareto'),
      'Pareto distribution: a heavy tail above the minimum value `scale`.',
      {
        scale: value({
          description: 'Smallest value.',
          required: true,
          example: small,
          ...positive,
        }),
        shape: field.number({
          description: 'Tail index. At 1 or below, the mean is infinite unless `max` is set.',
          required: true,
          min: '0.01',
          example: '1.5',
        }),
        max: value({
          description: 'Maximum value. Larger samples are capped.',
          example: tail,
          ...positive,
        }),
      },
    ),
  };
}

/** Fields of empirical distributions: samples and histograms. */
function measuredFields(unit: DistributionUnit) {
  const value = numberOf[unit];
  const { small, large, tail } = examples[unit];
  const positive = { min: '0' };
  return {
    samples: inner(
      called(unit, 'samples'),
      'Values drawn from a list, or from a column of a CSV file.',
      {
        values: field.list(value({ description: 'One value.', ...positive }), {
          description: 'The values.',
          example: `[${small}, ${large}]`,
        }),
        file: field.string({
          description: 'CSV file. Alternative to `values`.',
          example: './fsync.csv',
        }),
        column: field.string({
          description: 'Name of the column.',
          defaultNote: 'the first numeric column not named time or id',
          example: 'latency',
        }),
        unit: field.choice(['ns', 'us', 'ms', 's', 'B', 'KiB', 'MiB'], {
          description: 'Unit of the column.',
          example: 'ms',
        }),
      },
      {
        shorthand: 'file',
        listShorthand: 'values',
        choose: { among: ['values', 'file'], required: true },
      },
    ),
    histogram: inner(called(unit, 'histogram'), 'A histogram, such as Prometheus buckets.', {
      bounds: field.list(value({ description: 'One bound.', infinite: 'unlimited', ...positive }), {
        description: 'Upper bucket bounds, ascending. The last can be `unlimited`.',
        required: true,
        example: `[${small}, ${large}, unlimited]`,
      }),
      counts: field.list(field.number({ description: 'One count.', min: '0' }), {
        description: 'Count of each bucket, not cumulative.',
        required: true,
        example: '[900, 95, 5]',
      }),
      sum: value({
        description: 'Sum of all values, so that the mean is exact.',
        example: tail,
        ...positive,
      }),
    }),
  };
}

/** Fields of distributions that are built from other distributions. */
function compoundFields(unit: DistributionUnit) {
  const value = numberOf[unit];
  const { small } = examples[unit];
  const positive = { min: '0' };
  return {
    mixture: inner(
      called(unit, 'mixture'),
      'A normal-case distribution plus rare bursts of stalls.',
      {
        body: field.distribution(unit, {
          description: 'Distribution of the normal case.',
          required: true,
          example: small,
        }),
        stall: field.group(
          () => ({
            name: called(unit, 'stall'),
            description: stallDescription,
            fields: stallFields,
            choose: { among: ['startPerSecond', 'startProbability'], required: true },
          }),
          { description: stallDescription, required: true },
        ),
      },
    ),
    scaled: inner(called(unit, 'scaled'), 'Another distribution times a factor.', {
      by: field.number({ description: 'Factor.', required: true, min: '0', example: '2' }),
      of: field.distribution(unit, {
        description: 'The base distribution.',
        required: true,
        example: small,
      }),
    }),
    shifted: inner(called(unit, 'shifted'), 'Another distribution plus a constant.', {
      by: value({
        description: 'The constant to add.',
        required: true,
        example: small,
        ...positive,
      }),
      of: field.distribution(unit, {
        description: 'The base distribution.',
        required: true,
        example: small,
      }),
    }),
    profile: field.string({
      description:
        'A built-in disk profile (see `wavetank list`), or a file: a profile, the output of ' +
        "fio, etcd's log or /metrics, or a CSV.",
      example: 'hdd',
    }) as Field<string | undefined>,
    ping: field.string({
      description:
        'For a round trip: a file with the output of ping. It also gives `loss`, unless that is set.',
      example: 'ping.txt',
    }) as Field<string | undefined>,
  };
}

/** All distribution fields, in the order of the reference page. */
function distributionFields(unit: DistributionUnit) {
  return { ...lawFields(unit), ...measuredFields(unit), ...compoundFields(unit) };
}

const durationFields = distributionFields('duration');
const bytesFields = distributionFields('bytes');

/** The distributions allowed for MTBF and MTTR. Latency-specific ones are excluded. */
export const failureTimeDistributions = {
  exponential: durationFields.exponential,
  constant: durationFields.constant,
  uniform: durationFields.uniform,
  lognormal: durationFields.lognormal,
  gamma: durationFields.gamma,
};

export type DistributionFields = typeof durationFields;

function groupOf(name: string, fields: DistributionFields): Group<DistributionFields> {
  return {
    name,
    description: 'A distribution: one of the forms below, or a single constant value.',
    fields,
    choose: { among: Object.keys(fields), required: true },
    shorthand: 'constant',
  };
}

const groups = {
  duration: groupOf('distribution', durationFields),
  bytes: groupOf('sizeDistribution', bytesFields),
};

/** Returns the field group for distributions of this unit. */
export function distributionGroup(unit: DistributionUnit): Group<DistributionFields> {
  return groups[unit];
}
