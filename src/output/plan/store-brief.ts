/** The answer of a plan whose database fills up within its uptime, and the load of its CronJobs. */
import type { StoreForecast } from '../../analyze/index.ts';
import type { SizeAnswer } from '../../plan/index.ts';
import { type Brief, type Paragraphs, paragraphs } from '../brief.ts';
import { formatSeconds } from '../format.ts';
import { fullClause, storeExplanation } from '../store-text.ts';
import { hostsText, numberText, quotaWarnings, settingText } from './plan-text.ts';

export function piledUpHeadline(store: StoreForecast): string {
  return `Does not fit (exit 99): ${fullClause(store)}.`;
}

export function piledUpBrief(
  { managed, plan }: Pick<SizeAnswer, 'managed' | 'plan'>,
  store: StoreForecast,
): Brief {
  const canKeep = !managed && plan?.fits && store.lastingBytesPerSecond === 0;
  const needs =
    plan && [hostsText(plan.size), ...(plan.settings ?? []).map(settingText)].join('; ');
  return {
    title: piledUpHeadline(store),
    tone: 'bad',
    parts: [
      ...storeExplanation(store),
      paragraphs(
        'Or',
        canKeep ? [`keep everything, with ${needs}.`, ...quotaWarnings(plan.limits)] : [],
      ),
      paragraphs('Note', store.assumptions.slice(0, 1), 'warn'),
      paragraphs('', ['For a plan, repeat the command with the change. More: --details'], 'dim'),
    ],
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
  return [paragraphs('CronJobs', [text])];
}
