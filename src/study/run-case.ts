/** Answers for one scenario as `wavetank run` does, without files. */
import { type Summary, summarize } from '../analyze/index.ts';
import {
  type AskedCase,
  type Assessed,
  type DecidedCase,
  decidingCase,
  type Study,
} from '../assess/index.ts';
import { MODEL_REVISION, VERSION } from '../run/index.ts';

export interface RunCase extends Pick<Assessed, 'scenario' | 'runs'>, Pick<DecidedCase, 'credits'> {
  readonly summary: Summary;
}

export async function runCase(given: AskedCase, study: Study): Promise<RunCase> {
  const { asked, found, credits } = await decidingCase(given, study);
  const { scenario, runs } = found;
  const about = { version: VERSION, modelRevision: MODEL_REVISION };
  const summary = summarize(runs, [{ scenario, assessment: asked.assessment }], about);
  return { credits, scenario, runs, summary };
}
