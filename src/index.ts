/** The library's entry point, safe in a browser. docs/guide/library.md documents these names. */

export { isSuccess, Workers } from '../models/client-go/index.ts';
export { metaOf, type OpaqueObject, type Pod } from '../spec/objects/index.ts';
export {
  type ComponentForecast,
  type ComponentUse,
  componentUse,
  forecastOf,
  summarize,
} from './analyze/index.ts';
// Everything else that a release has exported.
export * from './compat/index.ts';
export { UserError } from './host/user-error.ts';
export { csvFiles } from './output/index.ts';
export {
  createRun,
  type OwnComponent,
  planRuns,
  type SchedulerPlugin,
  startRun,
} from './run/index.ts';
export { parseScenario } from './scenario/index.ts';
export {
  adviseScenario,
  compareScenarios,
  findCapacity,
  reviewScenario,
  sizeControlPlane,
} from './study/index.ts';
