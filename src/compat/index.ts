/**
 * Exports that the library reference does not document. They are released, so they must stay.
 * scripts/build.mjs marks each one as deprecated in the type declarations.
 */

export {
  HORIZON_NS_MAX,
  hashSeed,
  hashText,
  InvariantViolation,
  LimitError,
  type Simulation,
  type Stream,
  type Waitable,
} from '../../engine/core/index.ts';
export type { ModelContext } from '../../engine/resource/index.ts';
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
  LeaderElector,
  type LeaderElectorOptions,
  type PendingCall,
  type Sync,
  type WorkersOptions,
  type WorkQueue,
} from '../../models/client-go/index.ts';
export {
  type Affinity,
  ALL,
  type ApiCall,
  type ApiEndpoint,
  type ApiResult,
  addResources,
  attachmentName,
  CLAIM_FINALIZER,
  type ClaimTemplate,
  type ClusterObserver,
  type ClusterWitness,
  type ConditionStatus,
  type Container,
  type ContainerBehaviour,
  type ContainerImage,
  type CronJob,
  changed,
  changedStatus,
  claimOf,
  claimPathOf,
  claimPaths,
  clusterAdmin,
  controllerOf,
  creationTimestampNs,
  type DaemonSet,
  type Deployment,
  DISCOVERY,
  decodedBytes,
  type Encoding,
  type Endpoint,
  type EndpointSlice,
  EVERYTHING,
  type EventRecord,
  type FieldSelector,
  fieldBytes,
  fieldOf,
  HEALTHY,
  type HorizontalPodAutoscaler,
  type HostPort,
  hasState,
  IDLE_BEHAVIOUR,
  type IntOrFraction,
  isBeingDeleted,
  isShared,
  isTerminal,
  KUBECTL_VERBS,
  type KubectlArguments,
  type KubeObject,
  kubectlProblem,
  LABEL_HEADLESS,
  LABEL_HOSTNAME,
  LABEL_NAME,
  LABEL_REGION,
  LABEL_REVISION,
  LABEL_ZONE,
  type LabelSelector,
  type Labels,
  LEASE_NAMESPACE,
  type Lease,
  type LeaseCohort,
  METADATA_BYTES,
  type MetaOptions,
  matches,
  maxResources,
  minorVersion,
  mountsClaims,
  type Namespace,
  NO_AFFINITY,
  NO_PROVISIONER,
  NO_RESOURCES,
  NOMINATED,
  NONE,
  type Node,
  type NodeConditions,
  type NodeSelectorTerm,
  nodeLabels,
  nodeNameOf,
  nonResourcePathOf,
  type ObjectMeta,
  type ObjectOf,
  type ObjectTypes,
  type OwnerReference,
  PENDING,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type PodAffinityTerm,
  type PodDisruptionBudget,
  type PodPhase,
  type PodSpec,
  type PodStage,
  type PodStatus,
  type PodTemplate,
  type PodVolume,
  type Probe,
  parseKubectl,
  pathOf,
  pendingPod,
  podStages,
  podVersion,
  READYZ,
  type ReadConsistency,
  type ReplicaSet,
  type ResourceClaim,
  type ResourceInfo,
  type ResourceList,
  type ResourceName,
  type ResourceQuota,
  requirementHolds,
  resourceInfo,
  resourceInfos,
  resourceOf,
  resourcesOf,
  SCORED_DEFAULTS,
  type SchedulingAttempt,
  type SelectorRequirement,
  type ServedWatch,
  type ServerRequest,
  type Service,
  STREAM_WINDOW_BYTES,
  STRUCTURE_BYTES_MAX,
  type StatefulSet,
  type StorageClass,
  type Subresource,
  selectorOf,
  selectsNode,
  sentBytes,
  setsByTarget,
  silentObserver,
  silentWitness,
  type Taint,
  type TaintEffect,
  type Toleration,
  type TopologySpreadConstraint,
  termMatches,
  tolerates,
  Uids,
  type User,
  type Verb,
  type VolumeAttachment,
  WATCH_LIST_SINCE,
  type WatchEvent,
  type WatchEventType,
  type WatchSink,
  WITH_CLUSTER_IP,
  withMeta,
  withPodStatus,
  withSpec,
} from '../../spec/objects/index.ts';
export type { Scenario } from '../../spec/scenario/index.ts';
export {
  agrees,
  bestOf,
  type Effect,
  type EffectVerdict,
  type GoalAdvice,
  gainOf,
  goalsOf,
  rankEffects,
  relativeChange,
} from '../analyze/advice/effects.ts';
export { standardWhatIfs, type WhatIf } from '../analyze/advice/what-ifs.ts';
export type { PointSummary } from '../analyze/causes/diagnosis.ts';
export { isNodeCount, nodeCount } from '../analyze/cluster/node-count.ts';
export { type TimerRule, timerRules } from '../analyze/cluster/timers.ts';
export {
  type AvailabilityEstimate,
  closedFormOf,
  estimateAvailability,
} from '../analyze/figures/availability-estimates.ts';
export {
  type FaultCost,
  type FaultTime,
  faultCost,
  lostSeconds,
  type ReviewedService,
} from '../analyze/figures/fault-cost.ts';
export type {
  Axes,
  MetricSummary,
  PointOutage,
  RunSummary,
  ScenarioPoint,
} from '../analyze/figures/measured.ts';
export { type StoreGrowth, storeGrowth } from '../analyze/figures/store-of-run.ts';
export { conditionsOf, VALIDATED_CONDITIONS } from '../analyze/notes/model-notes.ts';
export type { Summary, SummaryWarning } from '../analyze/notes/notes.ts';
export { cautionsOf } from '../analyze/notes/plan-notes.ts';
export { QUEUE_MEAN_MIN } from '../analyze/notes/run-notes.ts';
export { type ActiveRate, activeRates } from '../analyze/runs/active-rate.ts';
export {
  elasticity,
  type MeasuredWindow,
  measurePeriod,
  measureWindow,
  type PeriodService,
  type StudiedPeriod,
  type StudiedWindow,
  type WindowService,
} from '../analyze/runs/availability.ts';
export {
  type Bottlenecks,
  type ResourceRank,
  rankBottlenecks,
} from '../analyze/runs/bottlenecks.ts';
export { isUpper, judge } from '../analyze/runs/expectation.ts';
export { type FigureValues, figureValues } from '../analyze/runs/figure-values.ts';
export { labelText, logfmt, metricText } from '../analyze/runs/labels.ts';
export {
  compareRows,
  type ExportedUnit,
  type FigureName,
  type MetricFigures,
  type MetricKind,
  type MetricRow,
  metricRows,
  scaleOf,
  unitOfName,
} from '../analyze/runs/metric-row.ts';
export { isAvailable, REQUEST_METRIC, REQUESTS_METRIC } from '../analyze/runs/outcome.ts';
export { findOverload, type Overload, overloadedSince } from '../analyze/runs/overload.ts';
export {
  API_REQUESTS_METRIC,
  POD_STARTUP,
  POD_STARTUP_METRIC,
  POD_STARTUP_SLI_METRIC,
  type PodSummary,
} from '../analyze/runs/pods.ts';
export { type BackWithin, backWithin } from '../analyze/runs/recovery-time.ts';
export {
  latencyByStage,
  type OperationStages,
  SLOW_STAGE_METRIC,
  STAGE_METRIC,
  type StageRow,
} from '../analyze/runs/stages.ts';
export { type Unsettled, unsettledSeries } from '../analyze/runs/warm-up.ts';
export { selectSegments, WHOLE_RUN, type WindowSelection } from '../analyze/runs/window.ts';
export {
  type FailureRepair,
  type KOfNAvailability,
  type KOfNSystem,
  kOfNAvailability,
  majority,
  unitAvailability,
} from '../analyze/statistics/closed-form.ts';
export {
  type ConstantValues,
  type DecidingConstant,
  findDecidingConstant,
  sampleConstants,
} from '../analyze/statistics/constant-samples.ts';
export {
  type Comparison,
  type ErrorRow,
  errorFactor,
  errorTable,
  isClose,
  RATIO_SHARE,
} from '../analyze/statistics/error-table.ts';
export { CONFIDENCE, type Estimate, estimate } from '../analyze/statistics/estimate.ts';
export { cappedGrowth, type Growth, queueGrowth } from '../analyze/statistics/growth.ts';
export {
  type DistributionFunction,
  empiricalDistribution,
  type KolmogorovSmirnov,
  ksCriticalValue,
  ksOneSample,
  ksPValue,
  ksTwoSample,
} from '../analyze/statistics/kolmogorov-smirnov.ts';
export {
  batchMeans,
  mser5,
  type QuantileInterval,
  quantileInterval,
  type WarmUp,
} from '../analyze/statistics/output-analysis.ts';
export {
  comparePaired,
  type PairedComparison,
  type PairedVerdict,
} from '../analyze/statistics/paired.ts';
export {
  medianOf,
  percentile,
  type SampleSummary,
  summarizeSamples,
} from '../analyze/statistics/samples.ts';
export { latinHypercube, SOBOL_DIMENSIONS_MAX, sobol } from '../analyze/statistics/sampling.ts';
export {
  type Interval,
  type Sensitivity,
  sensitivities,
} from '../analyze/statistics/sensitivity.ts';
export { axisNames, type SummaryOptions, sortRuns } from '../analyze/summary.ts';
export { evaluateAvailabilityThreshold } from '../analyze/verdicts/availability-thresholds.ts';
export {
  comparedName,
  compareMetrics,
  compareStages,
  evaluateGate,
  type Gate,
  type GateResult,
  type MetricComparison,
  pairBySeed,
  parseGate,
  parseSelectorOrNull,
  type RunPair,
  type StageComparison,
} from '../analyze/verdicts/compare.ts';
export type { Goal } from '../analyze/verdicts/goal-changes.ts';
export {
  bottlenecksOf,
  type Headroom,
  type HeadroomKind,
  headroomOf,
  SATURATED,
  UTILIZATION_HIGH,
} from '../analyze/verdicts/headroom.ts';
export {
  type CapacityVerdict,
  hasFaults,
  isOverloaded,
  isStationary,
  lacksSamples,
  MISSING_PODS_MAX,
  missingPods,
  oomKilled,
  pointVerdict,
  probeHorizonNs,
} from '../analyze/verdicts/point-verdict.ts';
export {
  type ExitStatus,
  evaluateThreshold,
  exitStatusOf,
  type ThresholdResult,
  type Verdict,
} from '../analyze/verdicts/thresholds.ts';
export { localStudy, type Study } from '../assess/study.ts';
export { printConfig } from '../benchmarks/redaction/print.ts';
export { calibrate } from '../import/calibrate/calibrate.ts';
export { profileYaml } from '../import/calibrate/profile-yaml.ts';
export { calibrationText } from '../import/calibrate/report.ts';
export { namedProfiles, profilesByName } from '../import/profiles/named.ts';
export type { Advice } from '../output/advice.ts';
export type { Span, Tone } from '../output/answer.ts';
export { availabilityCsv } from '../output/availability.ts';
export { type Colors, noColors } from '../output/colors.ts';
export type { CheckedChange } from '../output/compare/checked-change.ts';
export {
  type ComparisonFindings,
  type ComparisonOptions,
  comparisonFiles,
} from '../output/compare/comparison-details.ts';
export { type CellTable, csvOf } from '../output/csv.ts';
export { type CsvFile, csvText, runsCsv, tables } from '../output/csv-files.ts';
export { type OpenMetricsOptions, openMetrics } from '../output/export/open-metrics.ts';
export { perfettoTrace } from '../output/export/perfetto.ts';
export { inWindow, thresholdValue } from '../output/figures.ts';
export { type FormatUnit, formatSeconds, formatShare, formatValue } from '../output/format.ts';
export { headroomTable } from '../output/headroom-table.ts';
export type { ReportPoint } from '../output/html/inputs.ts';
export { LIVE_METRICS, type LiveView, liveLines } from '../output/html/live-lines.ts';
export { type Picture, svgFile, svgOf } from '../output/html/picture.ts';
export { pictureLayout, reportPictures } from '../output/html/pictures.ts';
export { closerPictures, type HeadFigure, headFigures } from '../output/html/what-if.ts';
export { renderJson } from '../output/json.ts';
export { type FileEntry, type ManifestInput, manifest } from '../output/manifest.ts';
export { type PlotOptions, plot } from '../output/plot.ts';
export { outputsReference } from '../output/reference.ts';
export { type MarkdownColumn, markdownTable } from '../output/render/markdown-table.ts';
export { textTable } from '../output/render/text-table.ts';
export type { TextOptions } from '../output/run-text.ts';
export { sequenceDiagram } from '../output/sequence.ts';
export type { AvailabilityReport } from '../output/tables/availability.ts';
export type { MetricComparisonRow, StageComparisonRow } from '../output/tables/comparison.ts';
export { type ObservedRow, observedCsv } from '../output/tables/observed.ts';
export { PART_SEPARATOR } from '../output/tables/pods.ts';
export { streamedRuns } from '../output/tables/runs.ts';
export {
  type SensitivityRow,
  sensitivityCsv,
  sensitivityTable,
} from '../output/tables/sensitivity.ts';
export type { OutputInput } from '../output/tables/shared.ts';
export { thresholdName } from '../questions/gate/answer/cases.ts';
export {
  bencherJson,
  type Checked,
  type CheckReport,
  checkMarkdown,
  githubBenchmark,
  junitXml,
} from '../questions/gate/answer/ci.ts';
export type { LimitOptions, StudyOptions } from '../questions/library.ts';
export { inlineScript, type WhatIfScripts, whatIfPage } from '../questions/page.ts';
export type {
  CapacityAnswer,
  CapacityRow,
  SizeRow,
  Sizing,
} from '../questions/plan/capacity/result.ts';
export { type CapacityFindings, capacityFile } from '../questions/plan/capacity/text/details.ts';
export { scaleLoad, workloadSettings } from '../questions/plan/demand/scale-load.ts';
export { MODEL_ERROR, OS_GIB, valueWithMargin } from '../questions/plan/limits/margin.ts';
export { type FrontierRow, frontierPicture } from '../questions/plan/pictures/frontier.ts';
export {
  type Capacity,
  type CapacityRange,
  searchCapacity,
} from '../questions/plan/search/bisection.ts';
export {
  type SearchStep as Trial,
  searchByPrediction,
  type TrialResult,
} from '../questions/plan/search/predicted-search.ts';
export {
  type Demand,
  demandsOf,
  limitUnder,
  predictLimit,
  type Usage,
} from '../questions/plan/search/service-demands.ts';
export {
  type HostSize,
  type HostUse,
  hostUse,
  type SizeResult,
} from '../questions/plan/size/hosts.ts';
export { type SizeFindings, sizeFile } from '../questions/plan/size/text/details.ts';
export type { ReviewFindings } from '../questions/review/answer.ts';
export type { Reviewed } from '../questions/review/ask.ts';
export { type ReviewFault, reviewFaults } from '../questions/review/faults.ts';
export {
  type AvailabilityWindow,
  faultsOfPeriod,
  LONGER_MAX,
  overNs,
  tailNs,
  type Variant,
  variantsOf,
  windowRun,
  windowsOf,
} from '../run/availability.ts';
export { verifyRun } from '../run/checks/verify.ts';
export { allConstants, constantsOf, etcdRunConstants, knownConstants } from '../run/constants.ts';
export {
  contentKey,
  cutsOf,
  type Run,
  type RunOptions,
  type RunProgress,
  type RunSoFar,
} from '../run/create-run.ts';
export { RunFailure, type RunFailureData } from '../run/failure.ts';
export type { PlanOptions, QueueName, RunPlan } from '../run/plan.ts';
export type {
  MessageReport,
  OutageResult,
  PodCounts,
  PodReport,
  RunResult,
  RunWarning,
  TimelineReport,
} from '../run/result.ts';
export {
  decodeRun,
  encodeRun,
  type ReadRun,
  RUN_FILE_KIND,
  type StoredRun,
} from '../run/result-codec.ts';
export { resultsByPoint, runToEnd } from '../run/run-to-end.ts';
export { buildCluster, type EtcdRunCluster } from '../run/setup/build.ts';
export type { Cluster, ClusterBuilder, ClusterEnd } from '../run/setup/cluster.ts';
export type {
  ClusterAccess,
  ComponentParts,
  PartsOptions,
  StartedComponent,
} from '../run/setup/custom-components.ts';
export { MODEL_REVISION, VERSION } from '../run/version.ts';
export { canonicalScenario } from '../scenario/derived/canonical.ts';
export { WITH_REPLICAS } from '../scenario/derived/counts.ts';
export {
  type Experiment,
  type ExperimentPoint,
  expandExperiment,
} from '../scenario/experiments/experiment.ts';
export { explain } from '../scenario/help/explain.ts';
export { jsonSchema } from '../scenario/help/json-schema.ts';
export { initTemplate } from '../scenario/help/template.ts';
export type { ParseOptions, ParseResult } from '../scenario/parse-scenario.ts';
export type { FileReader, Profiles } from '../scenario/reader/distribution.ts';
export { parseDiskProfile } from '../scenario/reader/profile.ts';
export { problemCodes } from '../scenario/syntax/codes.ts';
export { type Problem, renderProblem } from '../scenario/syntax/problem.ts';
export type { Compared } from '../study/compare.ts';
export * from './answers.ts';
export { effectOf } from './changes.ts';
export {
  type Block,
  type BriefOf,
  briefText,
  type Findings,
  type Report,
  type ReportColumn,
  type ReportFormat,
  type ReportInput,
  renderReport,
  reportHtml,
  type Section,
} from './documents.ts';
export { resourceNames } from './resource-names.ts';
export { type SizeTrial, searchSize } from './search-size.ts';
