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
import type { SizeAnswer } from '../capacity/result.ts';
import { hostsText, numberText, quotaWarnings, settingText } from './plan-text.ts';

export function piledUpAnswer(
  store: StoreForecast,
  notes: readonly AnswerNote[],
  { managed, plan }: Pick<SizeAnswer, 'managed' | 'plan'> = {},
): Answer {
  const canKeep = !managed && plan?.fits && store.lastingBytesPerSecond === 0;
  const needs =
    plan && [hostsText(plan.size), ...(plan.settings ?? []).map(settingText)].join('; ');
  return {
    verdict: span(`Does not fit (exit 99): ${fullClause(store)}.`, 'bad'),
    diagnosis: storeExplanation(store),
    blocks: [
      paragraphs(
        'Try',
        ledBy(
          'or',
          canKeep ? [`keep everything, with ${needs}.`, ...quotaWarnings(plan.limits)] : [],
        ),
      ),
      paragraphs('Note', store.assumptions.slice(0, 1), 'warn'),
    ],
    // Without a plan, its cautions would only hide the cause.
    notes: notes.map((note) => ({ ...note, isProminent: false })),
    footer: 'For a plan, repeat the command with the change.',
  };
}

export function cronParts({
  cronJobs,
  managed,
}: Pick<SizeAnswer, 'cronJobs' | 'managed'>): Paragraphs[] {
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
