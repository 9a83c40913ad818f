/** The answer of a plan whose database fills up within its uptime, and the load of its CronJobs. */

import type { StoreForecast } from '../../../analyze/cluster/store-forecast.ts';
import {
  type Answer,
  type AnswerNote,
  ledBy,
  type Paragraphs,
  paragraphs,
  span,
} from '../../../output/answer.ts';
import { formatSeconds } from '../../../output/format.ts';
import { fullClause, storeExplanation } from '../../../output/store-text.ts';
import type { CronJobs } from '../demand/cron-bursts.ts';
import type { ManagedPlan } from '../limits/managed.ts';
import { numberText } from './plan-text.ts';

/** `instead` says how to keep everything. */
export function piledUpAnswer(
  store: StoreForecast,
  notes: readonly AnswerNote[],
  instead: readonly string[] = [],
): Answer {
  return {
    verdict: span(`Does not fit (exit 99): ${fullClause(store)}.`, 'bad'),
    diagnosis: storeExplanation(store),
    blocks: [
      paragraphs('Try', ledBy('or', instead)),
      paragraphs('Note', store.assumptions.slice(0, 1), 'warn'),
    ],
    // Without a plan, its cautions would only hide the cause.
    notes: notes.map((note) => ({ ...note, isProminent: false })),
    footer: 'For a plan, repeat the command with the change.',
  };
}

export function cronParts(
  cronJobs: CronJobs | undefined,
  managed: ManagedPlan | undefined,
): Paragraphs[] {
  if (!cronJobs?.burstPods) return [];
  const { meanPodsPerSecond, burstPods, keptJobs, burstSeconds, qps } = cronJobs;
  const rates = (managed?.limits ?? []).flatMap(({ unit, value }) =>
    unit === 'perSecond' ? value : [],
  );
  const rate = Math.min(...rates);
  const wait =
    rate < Infinity
      ? `${formatSeconds(burstPods / rate)} at the provider's ${rate}/s`
      : `${formatSeconds(burstSeconds)} at --kube-api-qps=${qps}`;
  const text =
    `${Number(meanPodsPerSecond.toPrecision(2))} pods/s on average; ${numberText(keptJobs)} Jobs ` +
    `stored. The plan has ${numberText(burstPods)} pods due at once, which take ${wait}. ` +
    'Other Jobs wait behind them.';
  return [paragraphs('Note', ledBy('CronJobs:', [text]))];
}
