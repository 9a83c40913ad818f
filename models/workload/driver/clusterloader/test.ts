/** The order in which ClusterLoader2 runs a test. A step that fails does not stop the next. */

import type { Process } from '../../../../engine/core/index.ts';
import { EVERYTHING } from '../../../../spec/objects/index.ts';
import type { LoaderPlan } from '../../../../spec/scenario/index.ts';
import { isSuccess } from '../../../client-go/index.ts';
import { statusOf } from '../driver.ts';
import { StageProgress } from '../progress.ts';
import type { StepReport } from '../report.ts';
import { builtIn, type Tool } from '../tool.ts';
import { type Framework, frameworkOf, POLL_NS, RETRIES } from './framework.ts';
import { Measurements } from './measurements.ts';
import { LoaderPhases } from './phases.ts';

const CLEANUP = 'delete namespaces';

const twoDigits = (number: number): string => `${number}`.padStart(2, '0');

function* testCase({ log }: Tool, name: string, run: (report: StepReport) => Process): Process {
  const report = log.open(name);
  yield* run(report);
  log.close(report);
}

function* createNamespaces({ tool, typed }: Framework, names: readonly string[]): Process {
  yield* tool.list(
    typed,
    { kind: builtIn('namespaces'), selector: EVERYTHING },
    { retries: RETRIES },
  );
  for (const name of names) {
    const result = yield* tool.createNamespace(typed, name, {}, RETRIES);
    if (isSuccess(result) || result.code === 409) continue;
    yield* tool.abort(`the creation of the namespace ${name} got ${statusOf(result)}`);
  }
}

function* deleteNamespace(
  { tool, typed }: Framework,
  path: string,
  timeoutNs: number,
  report: StepReport,
): Process {
  const resource = 'namespaces';
  yield* tool.call(typed, { verb: 'delete', resource, path }, RETRIES);
  const isGone = yield* tool.driver.poll(
    { intervalNs: POLL_NS, timeoutNs, isImmediate: true },
    function* () {
      return (yield* tool.call(typed, { verb: 'get', resource, path })).code === 404;
    },
  );
  // The tool only logs this timeout.
  if (!isGone) report.skipped = `the tool stopped waiting for ${path} after deleteNamespaceTimeout`;
}

export function* runClusterLoader(tool: Tool, plan: LoaderPlan): Process {
  const { driver, log } = tool;
  const framework = frameworkOf(tool, plan.nodes);
  const [phases, measurements] = [new LoaderPhases(framework), new Measurements(framework)];
  const weights = plan.steps.map(({ phases: all }) =>
    all.reduce((sum, { namespaces, bundle }) => sum + namespaces.length * bundle.length, 1),
  );
  const progress = new StageProgress(driver.sim, [...weights, 1 + plan.namespaces.length]);
  let advance: (share: number) => void;
  function* timed(index: number, name: string, cases: readonly Process[]): Process {
    const startNs = tool.nowNs;
    advance = progress.begin(index, name);
    yield* driver.all(cases);
    log.took(name, startNs);
  }
  yield* createNamespaces(framework, plan.namespaces);
  for (const [index, step] of plan.steps.entries()) {
    const number = twoDigits(index + 1);
    const name = `[step: ${number}] ${step.name}`.trim();
    const cases = step.measurements.map((call, i) =>
      testCase(tool, `${name} [${twoDigits(i)}] - ${call.identifier}`, (report) =>
        measurements.run(call, report),
      ),
    );
    if (step.phases.length > 0) {
      cases.push(
        testCase(tool, name, (report) =>
          driver.all(
            step.phases.map((one) =>
              phases.run(one, report, (share) => advance(share / step.phases.length)),
            ),
          ),
        ),
      );
    }
    yield* timed(index, `${number} ${step.name}`.trim(), cases);
  }
  if (!plan.deletesNamespaces) return;
  const deleteAll = (report: StepReport): Process =>
    driver.all(
      plan.namespaces.map((name) => deleteNamespace(framework, name, plan.deleteTimeoutNs, report)),
    );
  yield* timed(plan.steps.length, CLEANUP, [testCase(tool, CLEANUP, deleteAll)]);
}
