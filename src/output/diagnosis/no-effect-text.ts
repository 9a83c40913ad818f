/** Words the settings that change no figure, with the evidence for that. */
import { NS_PER_S } from '../../../engine/core/index.ts';
import type { Activity, NoEffect, Reserve } from '../../analyze/figures/no-effect.ts';
import { figureText } from '../figures.ts';
import { formatDuration, inWords } from '../format.ts';

const ONCE_SPENT: Readonly<Record<Reserve, string>> = {
  credits: 'Once the burst credits are spent',
  burst: 'Once the burst of the rate limit is spent',
};

const WITHOUT: Readonly<Record<Activity, string>> = {
  fault: 'no fault',
  'node-failure': 'no NotReady node',
  eviction: 'no eviction',
  election: 'no etcd election',
  compaction: 'no compaction',
  'pod-creation': 'no new pod',
};

function iopsText(iops: NoEffect['iops']): string {
  if (iops === undefined) return '';
  const baselines = inWords(iops.baselines.map((one) => `${Math.round(one)}`));
  return ` They use ${Math.round(iops.used)} IOPS on average, with baselines of ${baselines}.`;
}

function evidenceText({ hidden, unexercised, simulatedNs }: NoEffect, subject: string): string {
  if (hidden !== undefined) {
    const [first, last] = hidden.figures;
    const change = `from ${figureText(first)} to ${figureText(last)}`;
    return `${ONCE_SPENT[hidden.by]}, ${subject} changes ${first.label} ${change}.`;
  }
  const length = formatDuration(simulatedNs / NS_PER_S);
  if (unexercised.length === 0) return `They last ${length}, and never reach its limit or timer.`;
  return `They last ${length}, and have ${inWords(unexercised.map((one) => WITHOUT[one]))}.`;
}

/**
 * `settings` change no figure. The evidence can also be on one that changes only the headroom, and
 * stored results can lack it. '' if there is nothing to say.
 */
export function idleText(settings: readonly string[], evidence: readonly NoEffect[]): string {
  const first =
    evidence.find(({ hidden }) => hidden) ??
    evidence.find(({ setting }) => settings.includes(setting));
  const named = settings.length === 0 && first ? [first.setting] : settings;
  if (named.length === 0) return '';
  const verb = named.length === 1 ? 'changes' : 'change';
  const what = settings.length === 0 ? 'only the headroom' : 'no figure';
  const isOnly = named.length === 1 && named[0] === first?.setting;
  const why =
    first === undefined
      ? ''
      : `${iopsText(first.iops)} ${evidenceText(first, isOnly ? 'it' : first.setting)}`;
  return `${inWords(named)} ${verb} ${what} in these runs.${why}`;
}
