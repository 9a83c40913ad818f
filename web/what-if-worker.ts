/**
 * Answers the what-if view. It takes two scenarios, sends curves while they run and sends
 * results at the end. A new request cancels the run in progress.
 */
import type { PointSummary, RunResult, Scenario } from '../src/index.ts';
import { timelineCsv } from '../src/output/csv-files.ts';
import { LIVE_METRICS, liveLines } from '../src/output/html/live-lines.ts';
import { type Picture, svgOf } from '../src/output/html/picture.ts';
import { closerPictures, headFigures, memoryFigures } from '../src/output/html/what-if.ts';
import { type RunVerdict, runVerdict } from '../src/output/html/what-if-verdict.ts';
import type { RunSoFar } from '../src/run/create-run.ts';
import { judgeText } from './judge-text.ts';
import type { Content, Drawing, PageMessage, PageQuestion } from './messages.ts';
import { Cancelled, KeptRuns } from './sliced-study.ts';

/** Interval between chart updates. */
const DRAWING_MS = 60;
const KEPT_MAX = 16;

interface Answer {
  readonly scenario: Scenario;
  readonly result: RunResult;
  readonly summary: PointSummary;
  readonly verdict: RunVerdict;
  readonly timelineCsv: string;
}

const soFar = ({ result: { metrics } }: Answer): RunSoFar => metrics;

/** A baseline is not simulated again. */
const kept = new KeptRuns(KEPT_MAX);
/** Id of the latest request. A run for an earlier request stops. */
let asked = 0;

function send(content: Content): void {
  const message: PageMessage = { id: asked, content };
  self.postMessage(message);
}

/** The charts show the first replication of the case that decides. */
async function simulate(text: string, baseline: Answer | null): Promise<Answer> {
  const question = asked;
  // The first slice is shown at once.
  let drawnMs = Number.NEGATIVE_INFINITY;
  const study = kept.studyFor({
    isCancelled: () => question !== asked,
    onProgress(run, { scenario }) {
      const { nowNs, horizonNs } = run.progress();
      if (nowNs === 0 || performance.now() - drawnMs < DRAWING_MS) return;
      sendCurves(scenario, run.soFar(LIVE_METRICS), baseline, nowNs / horizonNs);
      drawnMs = performance.now();
    },
  });
  const result = await judgeText(text, study);
  const { summary } = result;
  const [{ scenario }] = result.asked.points;
  const runs = result.runsOf(0);
  if (question !== asked) throw new Cancelled();
  return {
    scenario,
    result: runs[0],
    summary: summary.points[0],
    verdict: runVerdict(summary, scenario),
    timelineCsv: timelineCsv({ summary, results: runs, points: [{ scenario }] }),
  };
}

function sendCurves(
  { warmupNs, horizonNs, kubernetes }: Scenario,
  now: RunSoFar,
  baseline: Answer | null,
  share: number,
): void {
  const before = baseline === null ? null : soFar(baseline);
  const view = { now, baseline: before, warmupNs, horizonNs, kubernetes: kubernetes !== null };
  send({ kind: 'curves', share, drawings: liveLines(view).map(drawingOf) });
}

function drawingOf(picture: Picture): Drawing {
  const { id, title, wide = false } = picture;
  return { id, title, wide, svg: svgOf(picture).markup };
}

async function answer({ text, baseline }: PageQuestion): Promise<void> {
  const before = baseline === text ? null : await simulate(baseline, null);
  const now = await simulate(text, before);
  sendCurves(now.scenario, soFar(now), before, 1);
  const points = [before, now].flatMap((one, i) => {
    if (one === null) return [];
    const { scenario, summary, result } = one;
    return [{ name: ['baseline', 'now'][i], scenario, summary, runs: [result] }];
  });
  const [figures, others] = [now, before].map((one) =>
    one === null
      ? []
      : [
          ...headFigures(one.result, one.summary, one.scenario.kubernetes !== null),
          ...memoryFigures(one.summary, one.scenario),
        ],
  );
  const { digest, eventCount } = now.result;
  const closer = closerPictures(points).map(drawingOf);
  send({
    kind: 'done',
    verdict: now.verdict,
    digest,
    eventCount,
    figures,
    before: others,
    closer,
    timelineCsv: now.timelineCsv,
  });
}

export function takeWhatIf(question: PageQuestion): void {
  asked = question.id;
  answer(question).catch((error: unknown) => {
    if (error instanceof Cancelled) return;
    send({ kind: 'problem', text: error instanceof Error ? error.message : String(error) });
  });
}
