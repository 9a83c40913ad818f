/** Diagnoses a small scenario, with or without reruns, and gives the lines that a user reads. */

import type { Diagnosis, PointSummary } from '../../src/analyze/causes/diagnosis.ts';
import { remediesOf } from '../../src/analyze/causes/remedy-order.ts';
import { questionOf } from '../../src/analyze/cluster/question.ts';
import { localStudy } from '../../src/assess/study.ts';
import { explain } from '../../src/assess/trial/explain.ts';
import { span } from '../../src/output/answer.ts';
import { explanation } from '../../src/output/diagnosis/explanation.ts';
import { headline } from '../../src/output/diagnosis/headline.ts';
import { leadBlocks } from '../../src/output/render/views.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { simulate } from './clusters.ts';

export interface Answered extends Diagnosis {
  readonly point: PointSummary;
  /** The assignments of the remedy that was tried, or else of the first one. */
  readonly set: readonly string[];
  readonly text: string;
}

export const HEAD = `
apiVersion: wavetank/v1alpha1
kind: Scenario
metadata: { name: case }
replications: 1
warmup: 0s`;

export function answerOf(point: PointSummary): Answered {
  const diagnosis = point.diagnosis!;
  const { trial, causes } = diagnosis;
  const remedies = trial ? (trial.remedy?.remedies ?? []) : remediesOf(causes).slice(0, 1);
  const { cause, next } = explanation({
    points: [point],
    command: 'run',
    question: questionOf([]),
  });
  const paragraphs = leadBlocks({ verdict: span(''), cause: [cause], next }).filter(
    (one) => one.kind === 'paragraphs',
  );
  const lines = paragraphs.map(({ label, texts }) => `${label}: ${texts.join(' ')}`);
  return {
    ...diagnosis,
    point,
    set: remedies.flatMap(({ set }) => set),
    text: [headline([point]).text, ...lines].join('\n'),
  };
}

/** `body` is a scenario without its first lines. */
export function untried(body: string, ...set: string[]): Answered {
  return answerOf(simulate(HEAD + body, set).point);
}

export async function tried(body: string, ...set: string[]): Promise<Answered> {
  const subject = simulate(HEAD + body, set);
  const read = (more: readonly string[]) =>
    parseScenario(HEAD + body, {
      atReference: true,
      file: 'case.yaml',
      overrides: [...set, ...more],
      listsSettings: true,
    }).scenario;
  const diagnosis = await explain({ ...subject, read }, localStudy(), Infinity);
  return answerOf({ ...subject.point, diagnosis });
}
