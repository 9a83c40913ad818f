/** Answers for one scenario as `wavetank run` does, without files. */
import type { Summary } from '../../analyze/notes/notes.ts';
import { summarize } from '../../analyze/summary.ts';
import type { AskedCase } from '../../assess/asked-case.ts';
import { type DecidedCase, decidingCase } from '../../assess/deciding-case.ts';
import type { Assessed } from '../../assess/outcome.ts';
import type { Study } from '../../assess/study.ts';
import { MODEL_REVISION, VERSION } from '../../run/version.ts';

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
