/** The answer of `wavetank review`. */

import type { PointSummary } from '../../analyze/causes/diagnosis.ts';
import { hasMisses } from '../../analyze/causes/effects.ts';
import { verdictOf } from '../../analyze/verdicts/objections.ts';
import { isMiss } from '../../analyze/verdicts/verdict-order.ts';
import { type Answer, type Details, paragraphs, span, withFact } from '../../output/answer.ts';
import { withAddedFigures } from '../../output/diagnosis/added-figures.ts';
import { causeText } from '../../output/diagnosis/cause-text.ts';
import {
  conditionParagraphs,
  conditionsAt,
  withConditionText,
} from '../../output/diagnosis/condition-text.ts';
import { headline, verdictLead } from '../../output/diagnosis/headline.ts';
import { caseText } from '../../output/drills/case-text.ts';
import { canaryChart } from '../../output/html/canary-chart.ts';
import { answerPage } from '../../output/html/document.ts';
import { designAnswer, designSections } from './design-blocks.ts';
import { drillBlocks, drillNotes, drillSections, drillVerdict } from './drill-blocks.ts';
import type { ReviewResult } from './result.ts';

function faultsAnswer(result: ReviewResult, report: string | undefined): Answer {
  const { drills } = result;
  const verdictOfDrills = drillVerdict(drills);
  const ofDrills = { notes: drillNotes(drills), moreLines: Math.max(0, drills.length - 1) };
  const withReport = (footer = ''): string => (report ? `${footer} Report: ${report}.` : footer);
  if (result.hasOnlyDrills) {
    return {
      verdict:
        verdictOfDrills ??
        span('No drill applies: they need Kubernetes on your own hosts.', 'warn'),
      diagnosis: drillBlocks(drills),
      ...ofDrills,
      footer: withReport('Other faults: --scope all.'),
    };
  }
  const design = designAnswer(result);
  if (drills.length === 0) return design;
  const { verdict, diagnosis = [], footer } = design;
  const tone =
    verdict.tone === 'good' || verdictOfDrills?.tone === 'bad' ? verdictOfDrills?.tone : undefined;
  return {
    ...design,
    verdict: span(`${verdictOfDrills?.text ?? ''} ${verdict.text}`.trim(), tone ?? verdict.tone),
    diagnosis: [...drillBlocks(drills), ...diagnosis],
    footer: withReport(footer),
    ...ofDrills,
  };
}

/** A cluster that survives its faults can still fail without any. */
function withOwnVerdict(answer: Answer, point: PointSummary | undefined): Answer {
  if (point === undefined) return answer;
  const conditions = conditionsAt([point]);
  const diagnosis = [...conditionParagraphs(conditions), ...(answer.diagnosis ?? [])];
  const hasHarm = hasMisses(point, ['room']);
  if (!hasHarm && !isMiss(verdictOf(point) ?? 'pass'))
    return {
      ...answer,
      diagnosis,
      verdict: withConditionText(answer.verdict, conditions, answer.verdict.tone === 'bad'),
    };
  const { text } = headline([point], { exitCode: false, isClause: true });
  const own = hasHarm ? 'has problems' : 'is not proven to pass';
  return {
    ...answer,
    verdict: span(`The scenario ${own} without any drill. ${answer.verdict.text}`, 'bad'),
    diagnosis: [
      withFact('own-verdict', paragraphs('Effect', [`without any drill, ${text}`], 'bad')),
      paragraphs('Cause', [point.diagnosis ? causeText(point.diagnosis) : '']),
      ...diagnosis,
    ],
  };
}

/** `report` is the path of the page with the charts. */
export function reviewAnswer(result: ReviewResult, command?: string, report?: string): Answer {
  const { name, verdict, drills, asWritten, added } = result;
  const answer = withOwnVerdict(faultsAnswer(result, report), asWritten);
  const details = (): Details => ({
    title: `${name}: review`,
    sections: [...drillSections(drills), ...(result.hasOnlyDrills ? [] : designSections(result))],
    command,
  });
  const text = answer.verdict.text.replace(/^\w/, (first) => first.toLowerCase());
  const first =
    verdict === 'pass'
      ? answer.verdict
      : span(`${verdictLead(verdict)}: ${text}`, verdict === 'fail' ? 'bad' : 'warn');
  return withAddedFigures({ ...answer, verdict: first, details }, added);
}

/** The answer as a page, with a chart for each drill. */
export function reviewPage(result: ReviewResult, command: string): string {
  const pictures = result.drills.flatMap(({ drill, timeline }) => {
    const title = `Hosts and clients: ${drill.name} (${caseText(drill)})`;
    return timeline ? canaryChart(title, timeline, timeline.seconds) : [];
  });
  return answerPage(reviewAnswer(result, command), pictures);
}
