/** Fields of random faults, and of availability over a long time. */

import type { Group, ValueOf } from '../schema/field.ts';
import * as field from '../schema/field.ts';
import { failureTimeDistributions } from './distribution.ts';
import { faultFields, faultVerbs } from './faults.ts';

const timesGroup: Group<typeof failureTimeDistributions> = {
  name: 'times',
  description:
    'A distribution of durations. A single value is the mean of an exponential distribution.',
  fields: failureTimeDistributions,
  shorthand: 'exponential',
  choose: { among: Object.keys(failureTimeDistributions), required: true },
};

const times = (description: string, more: { readonly example: string; readonly required?: true }) =>
  field.optionalGroup(() => timesGroup, { description, ...more });

/** `verbFields` holds the fields of a scheduled fault, without its name and timing. */
const {
  name: _name,
  at: _at,
  after: _after,
  for: _for,
  every: _every,
  times: _times,
  restartAfter: _restartAfter,
  ...verbFields
} = faultFields;

export const randomFaultFields = {
  name: field.string({
    description: 'Unique name, used for random streams and in events.csv and outages.csv.',
    required: true,
    example: 'crash',
  }),
  mtbf: times('Time between failures, from the start or from the end of the previous fault.', {
    required: true,
    example: '30d',
  }),
  mttr: times('Time to repair, for fault types that have a duration.', { example: '10m' }),
  units: field.choice(['separate', 'together'], {
    description:
      'separate: each targeted member, replica or node fails independently. together: all ' +
      'fail at once.',
    default: 'separate',
  }),
  commonCause: field.ratio({
    description: 'Fraction of failures that hit all units at once. The rest are independent.',
    default: '0',
    min: '0',
    max: '1',
    example: '5%',
  }),
  ...verbFields,
};

export const randomFaultGroup: Group<typeof randomFaultFields> = {
  name: 'randomFault',
  description: 'A random fault: a type, a target, a frequency and a duration.',
  fields: randomFaultFields,
  choose: { among: Object.keys(faultVerbs), required: true },
};

const serviceFields = {
  name: field.string({ description: 'Name in the results.', required: true, example: 'writes' }),
  metric: field.string({
    description:
      'Counter of client requests, with labels. If it has an outcome label, only successes ' +
      'count.',
    required: true,
    example: `'wavetank_client_requests{op="put"}'`,
  }),
};

const serviceGroup: Group<typeof serviceFields> = {
  name: 'service',
  description: 'A service. It is up in each time-series interval with at least one success.',
  fields: serviceFields,
};

export const availabilityFields = {
  period: field.duration({
    description: 'Period over which availability is measured.',
    default: '365d',
    min: '1s',
    max: '36500d',
    example: '365d',
  }),
  lead: field.duration({
    description: "Time simulated before a window's first fault, in addition to the warm-up.",
    default: '10m',
    min: '0s',
    example: '1m',
  }),
  settle: field.duration({
    description: 'A window ends when all services have been up for this long after its last fault.',
    default: '1m',
    min: '1s',
    example: '30s',
  }),
  services: field.list(
    field.group(() => serviceGroup, { description: 'One service.' }),
    {
      description: 'Services to measure. Default: each operation of the workload.',
      example: `[{ name: writes, metric: 'wavetank_client_requests{op="put"}' }]`,
    },
  ),
  elasticities: field.boolean({
    description: 'Also run with every MTBF, MTTR and common-cause share 10 % higher and lower.',
    default: 'false',
  }),
};

export const availabilityGroup: Group<typeof availabilityFields> = {
  name: 'availability',
  description:
    'Long-term availability under random faults. Only windows around the faults are ' +
    'simulated; all other time counts as up. `horizon` is ignored.',
  fields: availabilityFields,
};

export type RandomFaultValue = ValueOf<typeof randomFaultFields>;
export type TimesValue = ValueOf<typeof failureTimeDistributions>;
export type AvailabilityValue = ValueOf<typeof availabilityFields>;
