/**
 * Defines every scenario error, each with a code, a name and one line of text.
 * docs/reference/errors.md is generated from this table. Codes are never reused.
 */
import type { LimitCode } from '../../../engine/core/index.ts';

export interface CodeEntry {
  readonly title: string;
  /** One line for the reference page: when it happens and what to do. */
  readonly text: string;
}

export const problemCodes = {
  WT1001: {
    title: 'not valid YAML',
    text:
      'The file is not valid YAML, or is truncated. Fix the line shown, and indent with ' +
      'spaces.',
  },
  WT1002: {
    title: 'unknown field',
    text: 'The field does not exist here. `wavetank explain PATH` lists the valid fields.',
  },
  WT1003: { title: 'missing field', text: 'A required field is missing.' },
  WT1004: {
    title: 'wrong value type',
    text: 'The value has the wrong structure, such as a list instead of a mapping.',
  },
  WT1005: {
    title: 'missing unit',
    text: 'The number needs a unit. Write 25ms, 64MiB or 1000/s.',
  },
  WT1006: { title: 'unreadable value', text: 'The value has the wrong syntax for its type.' },
  WT1007: { title: 'out of range', text: 'The value is below the minimum or above the maximum.' },
  WT1008: {
    title: 'not one of the choices',
    text: 'The field accepts only a fixed set of values.',
  },
  WT1009: {
    title: 'choose exactly one',
    text: 'Exactly one of several alternative fields must be set.',
  },
  WT1010: { title: 'duplicate key', text: 'A key appears twice in one mapping.' },
  WT1011: { title: 'duplicate name', text: 'Two items of the same kind have the same name.' },
  WT1012: {
    title: 'not a text file',
    text: 'The file has NUL bytes or is not UTF-8. Save it as UTF-8 text.',
  },
  WT1013: { title: 'file too large', text: 'The file exceeds the size limit and was not parsed.' },
  WT1014: {
    title: 'too many values',
    text: "The file's YAML aliases expand to too many values, or it is nested too deeply.",
  },
  WT1015: {
    title: 'empty file',
    text: 'The file is empty. `wavetank init` writes a starter scenario.',
  },
  WT1016: {
    title: 'unknown apiVersion or kind',
    text: "The file's apiVersion or kind is missing or unknown.",
  },
  WT1017: { title: 'several documents', text: 'The file has more than one YAML document (---).' },
  WT1018: {
    title: 'field without effect here',
    text: 'The field applies to a different fault type, operation or object kind.',
  },
  WT1019: {
    title: 'more errors',
    text: 'Only the first errors are shown. Fix them and try again.',
  },
  WT1101: { title: 'unknown target', text: 'No member, host, disk or zone has this name.' },
  WT1102: {
    title: 'more faults than members',
    text: 'The faults would take down more members than exist.',
  },
  WT1103: {
    title: 'election timeout too short',
    text: 'etcd rejects an election timeout below five heartbeat intervals, or above 50 s.',
  },
  WT1104: { title: 'warm-up past the horizon', text: 'Nothing would be measured.' },
  WT1105: {
    title: 'open or closed loop',
    text: 'A workload has either a rate (open loop) or clients (closed loop), not both.',
  },
  WT1106: {
    title: 'time outside the run',
    text: 'The time is before the start or past the horizon.',
  },
  WT1107: {
    title: 'unknown fault',
    text: 'A window refers to a fault that is not in the scenario.',
  },
  WT1108: { title: 'empty window', text: 'The window ends before it starts.' },
  WT1109: { title: 'contradiction', text: 'Two settings contradict each other.' },
  WT1110: {
    title: 'horizon too long',
    text: 'A run can cover at most 100 days of simulated time.',
  },
  WT1111: { title: 'unknown constant', text: 'No model constant has this name.' },
  WT1112: { title: 'cycle of loads', text: 'Loads or faults wait for each other through `after`.' },
  WT1113: {
    title: 'load without an end',
    text: '`after` names a continuous load that has no `stop`, or a fault that repeats.',
  },
  WT1114: {
    title: 'unreadable benchmark',
    text: 'A file of a kube-burner or ClusterLoader2 benchmark is missing or has a mistake.',
  },
  WT1201: { title: 'unknown flag', text: 'No modelled version of the component has this flag.' },
  WT1202: {
    title: 'flag from another version',
    text: "The scenario's version lacks this flag, feature gate or mode, or has locked the gate.",
  },
  WT1203: { title: 'bad flag value', text: 'The flag has a value that cannot be simulated.' },
  WT1204: { title: 'unsupported version', text: 'wavetank models etcd 3.4, 3.5, 3.6 and 3.7.' },
  WT1205: {
    title: 'value that the component refuses',
    text: 'The real component does not start with this value, or refuses these objects.',
  },
  WT1301: { title: 'unreadable expression', text: 'Write an expectation like `p99 < 50ms`.' },
  WT1302: {
    title: 'wrong unit in expression',
    text: 'The unit does not match the statistic, e.g. `rate > 5ms`.',
  },
  WT1303: { title: 'unreadable metric', text: 'Write a metric like `name{label="value"}`.' },
  WT1304: {
    title: 'unreadable window',
    text:
      'Write a window like `before(fault)`, `during(fault)`, `after(fault)+10s` or ' +
      '`10s..40s`.',
  },
  WT1305: {
    title: 'unknown metric or label',
    text: 'No run has this metric, label or label value. Reported by `validate`; `run` gives the verdict no-data.',
  },
  WT1306: {
    title: 'pods do not fit',
    text: 'The pods need more slots, CPU or memory than the nodes have. Reported by `validate`; `run` leaves them Pending.',
  },
  WT1401: {
    title: 'file cannot be read',
    text: 'A file referenced by the scenario cannot be read.',
  },
  WT1402: { title: 'unknown disk profile', text: 'No built-in profile has this name.' },
  WT1403: { title: 'bad disk profile', text: 'The file is not a valid disk profile.' },
  WT1404: { title: 'bad samples', text: 'The samples file contains no usable numbers.' },
  WT1501: { title: 'unreadable override', text: 'Write an override like `-s etcd.members=5`.' },
  WT1502: {
    title: 'unknown override path',
    text: 'The path of an override or axis does not match any field.',
  },
  WT1503: {
    title: 'setting without effect',
    text: 'A setting needs another one, a later one replaces it, or no model reads it.',
  },
  WT1601: { title: 'empty sweep', text: 'An experiment needs an axis with a value, or a point.' },
  WT1602: {
    title: 'too many points',
    text: 'The axes give more combinations than a sweep allows.',
  },
  WT1603: { title: 'uneven zip', text: 'The axes of a zip have different numbers of values.' },
  WT1604: { title: 'unknown axis', text: 'No axis of the sweep has this name or value.' },
  WT1605: {
    title: 'unknown claim or symptom',
    text: 'The experiment has no claim or symptom with this name.',
  },
  WT1606: {
    title: 'untested claim or symptom',
    text: 'Each claim and each symptom needs at least one threshold.',
  },
  WT2101: {
    title: 'impossible distribution',
    text: 'A distribution parameter is out of range, or two parameters conflict.',
  },
  WT2102: {
    title: 'impossible lognormal',
    text: 'The p99 is below the p50 or mean, or more than 14.97 times the mean.',
  },
  WT2103: {
    title: 'bad histogram',
    text: 'Bounds must ascend, counts must not be cumulative, and the sum must fit the buckets.',
  },
  WT2104: { title: 'bad stall', text: 'The stall parameters of a mixture are invalid.' },
} as const satisfies Record<string, CodeEntry>;

/** Limits that stop a run of a valid scenario. */
export const limitCodes = {
  WT2001: { title: 'horizon too long', text: 'A run can simulate at most 100 days.' },
  WT2002: {
    title: 'too many pending events',
    text: 'More than 2^24 events are pending. Reduce the load or the cluster size.',
  },
  WT2003: {
    title: 'no progress',
    text: '2^25 events ran within 1 ms of simulated time. Look for an unthrottled load.',
  },
  WT2004: {
    title: 'out of memory',
    text: 'The run needs more memory than its share of the machine. Lower `--jobs`. `run` keeps the partial results.',
  },
  WT2005: { title: 'too many random faults', text: 'Raise `mtbf`, or shorten the horizon.' },
  WT2201: { title: 'time series too large', text: 'Raise `seriesInterval`.' },
  WT2202: { title: 'too many label sets', text: 'A run can have at most 20,000 label sets.' },
} as const satisfies Record<LimitCode | 'WT2201' | 'WT2202', CodeEntry>;

export type ProblemCode = keyof typeof problemCodes;
