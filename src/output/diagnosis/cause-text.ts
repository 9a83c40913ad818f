/** Turns the causes of a diagnosis into text. */
import {
  type BindingLimit,
  type Cause,
  type Diagnosis,
  type LimitCause,
  type Remedy,
  remediesOf,
  workName,
} from '../../analyze/index.ts';
import { formatSeconds, formatShare } from '../format.ts';
import { faultText } from './fault-text.ts';
import { clientName, consumerText, limitText, stopText } from './limit-text.ts';
import { assignmentsText, changeText } from './remedy-text.ts';

const REMEDIES_MAX = 2;
/** Longer assignments would fill the screen. The JSON output has them, and `advise` tries them. */
const ASSIGNMENTS_LENGTH_MAX = 88;
/** Three lines, so that the remedy is within the first six of an answer. */
const CAUSE_LENGTH_MAX = 255;

function capitalized(text: string): string {
  // Names of programs keep their spelling.
  return /^(etcd|kube-|cloud-controller|k3s)/.test(text)
    ? text
    : text[0].toUpperCase() + text.slice(1);
}

function effectText(limit: BindingLimit, isPlural: boolean): string {
  if (limit.effect === 'refusal')
    return `${isPlural ? 'are' : 'is'} refused by ${limitText(limit, true)}`;
  const time = limit.kind === 'disabled-controller' ? '' : ` ${formatSeconds(limit.seconds)}`;
  return `${isPlural ? 'wait' : 'waits'}${time} for ${limitText(limit, false)}`;
}

/** What the occupants of `queue` wait for. */
function behindText(queue: BindingLimit, next: BindingLimit | undefined): string {
  const holder =
    queue.consumer?.use === '' ? `${clientName(queue.consumer.client)} holds the seats` : '';
  if (next === undefined) {
    const { consumer } = queue;
    return holder || (consumer?.client ? `most CPU time goes to ${consumerText(consumer)}` : '');
  }
  if (holder !== '') return `${holder} while it ${effectText(next, false)}`;
  const subject = { workers: 'their calls', 'image-pulls': 'the pulls' }[queue.kind as string];
  return subject === undefined
    ? `each cycle ${effectText(next, false)}`
    : `${subject} ${effectText(next, true)}`;
}

function limitSentences({ path, work, bystanders = [] }: LimitCause): string[] {
  const stops = path.filter(({ effect }) => effect === 'stop').map(stopText);
  const waits = path.filter(({ effect }) => effect !== 'stop');
  if (waits.length === 0 || work === null) return stops;
  const loads = [work.load, ...bystanders.slice(0, 2)].map((load) => `"${load}"`);
  const who = workName({ kind: work.kind, load: work.load && loads.join(' and ') });
  const behind = waits.map((limit, i) => behindText(limit, waits[i + 1])).filter(Boolean);
  return [...stops, `${who} ${effectText(waits[0], true)}`, ...behind];
}

function sentencesOf(cause: Cause): string[] {
  switch (cause.kind) {
    case 'fault':
      return [faultText(cause)];
    case 'application':
      return [`pods spend ${formatSeconds(cause.seconds)} in their own init containers and probes`];
    case 'use': {
      const resource = cause.resource === 'cpu' ? 'CPU time' : 'memory';
      return [
        `${formatShare(cause.share)} of the ${resource} of ${cause.name} is for ${consumerText(cause.consumer)}`,
      ];
    }
    default:
      return limitSentences(cause);
  }
}

/** Limits that share the time of the same work, so that neither alone is the cause. */
function mixed(causes: readonly Cause[]): LimitCause[] {
  const limits = causes.filter((cause) => 'path' in cause);
  const alike = limits.filter(
    ({ work }) => work !== null && workName(work) === workName(limits[0].work ?? work),
  );
  return alike.length > 1 && alike.every(({ share }) => share < 1) ? alike : [];
}

/** The text after "Cause:"; '' if there is no cause. */
export function causeText({ causes }: Pick<Diagnosis, 'causes'>): string {
  const shared = mixed(causes);
  const sentences = causes.flatMap((cause) => {
    const part = shared.find((one) => one === cause);
    if (part === undefined) return sentencesOf(cause);
    if (part !== shared[0]) return [];
    const parts = shared.map((one) => `${limitText(one, false)} (${formatShare(one.share)})`);
    return [
      `the evidence is mixed: ${workName(part.work!)} spend their time waiting for ${parts.join(' and for ')}`,
    ];
  });
  const texts = sentences.map((text, i) => `${i === 0 ? text : capitalized(text)}.`);
  const fit = texts.findLastIndex(
    (_, i) => texts.slice(0, i + 1).join(' ').length <= CAUSE_LENGTH_MAX,
  );
  return texts.slice(0, Math.max(1, fit + 1)).join(' ');
}

/** The text after "Try:"; '' if no setting helps. */
export function remedyText({ causes }: Pick<Diagnosis, 'causes'>): string {
  return tryText(remediesOf(causes).slice(0, REMEDIES_MAX));
}

/** Offers remedies as alternatives, with the flags of the first. */
export function tryText(remedies: readonly Remedy[]): string {
  if (remedies.length === 0) return '';
  const flags = assignmentsText(remedies[0].set);
  const how = flags.length <= ASSIGNMENTS_LENGTH_MAX ? ` (${flags})` : '';
  const [first, ...rest] = remedies.map(changeText);
  return `${[`${first}${how}`, ...rest].join(', or ')}.`;
}
