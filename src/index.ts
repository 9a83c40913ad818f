/** The library's entry point, safe in a browser. docs/reference/library.md has these names. */

export { isSuccess, Workers } from '../models/client-go/index.ts';
export type { SchedulerPlugin } from '../models/scheduler/index.ts';
export {
  type Job,
  metaOf,
  NEW_JOB_STATUS,
  type OpaqueObject,
  ownedBy,
  PLAIN_POD_SPEC,
  type Pod,
} from '../spec/objects/index.ts';
export { summarize } from './analyze/summary.ts';
// Everything else that a release has exported.
export * from './compat/index.ts';
export { UserError } from './host/user-error.ts';
export { parseMeasuredScenario as parseScenario } from './import/calibrate/measured-files.ts';
export { csvFiles } from './output/csv-files.ts';
export { renderText } from './output/run-text.ts';
export {
  adviseScenario,
  compareScenarios,
  findCapacity,
  reviewScenario,
  runScenario,
  sizeControlPlane,
} from './questions/library.ts';
export { type ComponentUse, componentUse } from './questions/plan/demand/component-use.ts';
export { type ComponentForecast, forecastOf } from './questions/plan/demand/forecast.ts';
export { createRun } from './run/create-run.ts';
export { planRuns } from './run/plan.ts';
export type { OwnComponent } from './run/setup/custom-components.ts';
export { startRun } from './run/start-run.ts';
