/** The library's entry point, safe in a browser. docs/reference/library.md has these names. */

export { isSuccess, Workers } from '../models/client-go/index.ts';
export {
  type Job,
  metaOf,
  NEW_JOB_STATUS,
  type OpaqueObject,
  ownedBy,
  PLAIN_POD_SPEC,
  type Pod,
} from '../spec/objects/index.ts';
export { summarize } from './analyze/index.ts';
// Everything else that a release has exported.
export * from './compat/index.ts';
export { UserError } from './host/user-error.ts';
export { parseMeasuredScenario as parseScenario } from './import/index.ts';
export { csvFiles, renderText } from './output/index.ts';
export {
  type ComponentForecast,
  type ComponentUse,
  componentUse,
  forecastOf,
} from './plan/index.ts';
export {
  createRun,
  type OwnComponent,
  planRuns,
  type SchedulerPlugin,
  startRun,
} from './run/index.ts';
export {
  adviseScenario,
  compareScenarios,
  findCapacity,
  reviewScenario,
  runScenario,
  sizeControlPlane,
} from './study/index.ts';
