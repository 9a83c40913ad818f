/**
 * Answers the what-if view. It takes two scenarios, sends curves while they run and sends
 * results at the end. A new request cancels the run in progress.
 */
import {
  closerPictures,
  headFigures,
  LIVE_METRICS,
  liveLines,
  MODEL_REVISION,
  type Picture,
  type PointSummary,
  parseScenario,
  planRuns,
  profilesByName,
  type RunResult,
  type RunSoFar,
  renderProblem,
  type Scenario,
  startRun,
  summarize,
  svgOf,
  VERSION,
} from '../src/index.ts';
import { memoryFigures, type RunVerdict, runVerdict, timelineCsv } from '../src/output/index.ts';
import type { Content, Drawing, PageMessage, PageQuestion } from './messages.ts';
import { advanceSlice } from './slices.ts';

/** Interval between chart updates. */
const DRAWING_MS = 60;
const KEPT_MAX = 4;

interface Answer {
  readonly scenario: Scenario;
  readonly result: RunResult;
  readonly summary: PointSummary;
  readonly verdict: RunVerdict;
  readonly timelineCsv: string;
}

const soFar = ({ result: { metrics } }: Answer): RunSoFar => metrics;

/** Recent results by scenario text, so that a baseline is not simulated again. */
const kept = new Map<string, Answer>();
/** Id of the latest request. A run for an earlier request stops. */
let asked = 0;

function send(content: Content): void {
  const message: PageMessage = { id: asked, content };
  self.postMessage(message);
}

function scenarioOf(text: string): Scenario {
  const source = { file: 'what-if.yaml', profiles: profilesByName };
  const { scenario, problems } = parseScenario(text, source);
  if (scenario !== null && problems.length === 0) return scenario;
  throw new Error(problems.map((problem) => renderProblem(problem)).join('\n'));
}

/** Runs a scenario. Returns null if a newer request cancels it. */
async function simulate(text: string, baseline: Answer | null): Promise<Answer | null> {
  const known = kept.get(text);
  if (known !== undefined) return known;
  const question = asked;
  const scenario = scenarioOf(text);
  const run = startRun(planRuns([scenario])[0]);
  // The first slice is shown at once.
  let drawnMs = Number.NEGATIVE_INFINITY;
  for (let over = false; !over; ) {
    over = await advanceSlice(run);
    if (question !== asked) return null;
    if (over || performance.now() - drawnMs < DRAWING_MS) continue;
    const { nowNs, horizonNs } = run.progress();
    sendCurves(scenario, run.soFar(LIVE_METRICS), baseline, nowNs / horizonNs);
    drawnMs = performance.now();
  }
  const result = run.finish();
  const versions = { version: VERSION, modelRevision: MODEL_REVISION };
  const summary = summarize([result], [{ scenario }], versions);
  const answer = {
    scenario,
    result,
    summary: summary.points[0],
    verdict: runVerdict(summary, scenario),
    timelineCsv: timelineCsv({ summary, results: [result], points: [{ scenario }] }),
  };
  kept.set(text, answer);
  for (const old of [...kept.keys()].slice(0, -KEPT_MAX)) kept.delete(old);
  return answer;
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
  if (before === null && baseline !== text) return;
  const now = await simulate(text, before);
  if (now === null) return;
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
    send({ kind: 'problem', text: error instanceof Error ? error.message : String(error) });
  });
}
