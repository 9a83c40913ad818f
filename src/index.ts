/** The library's entry point: everything except the CLI, executors and file I/O. Browser-safe. */

export {
  HORIZON_NS_MAX,
  hashSeed,
  hashText,
  InvariantViolation,
  LimitError,
  type Simulation,
  type Stream,
  type Waitable,
} from '../engine/core/index.ts';
export type { ModelContext } from '../engine/resource/index.ts';
export {
  type ApiClient,
  ClientLibrary,
  type ClientOptions,
  type ComponentProcess,
  type EventRecorder,
  type Informer,
  type InformerFactory,
  type InformerHandlers,
  type InformerOptions,
  ItemQueue,
  type ItemQueueOptions,
  isSuccess,
  LeaderElector,
  type LeaderElectorOptions,
  type PendingCall,
  type Sync,
  Workers,
  type WorkersOptions,
  type WorkQueue,
} from '../models/client-go/index.ts';
export * from '../spec/objects/index.ts';
export * from './analyze/index.ts';
export { UserError } from './host/user-error.ts';
export {
  calibrate,
  calibrationText,
  namedProfiles,
  profilesByName,
  profileYaml,
} from './import/index.ts';
export * from './output/index.ts';
export * from './run/index.ts';
export {
  canonicalScenario,
  type Experiment,
  type ExperimentPoint,
  expandExperiment,
  explain,
  type FileReader,
  initTemplate,
  jsonSchema,
  type ParseOptions,
  type ParseResult,
  type Problem,
  type Profiles,
  parseDiskProfile,
  parseScenario,
  printConfig,
  problemCodes,
  renderProblem,
  type Scenario,
} from './scenario/index.ts';
export {
  adviseScenario,
  type Compared,
  compareScenarios,
  findCapacity,
  type LimitOptions,
  localStudy,
  type Reviewed,
  reviewScenario,
  type Study,
  type StudyOptions,
  sizeControlPlane,
} from './study/index.ts';
