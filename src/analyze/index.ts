/** Analyzes results: intervals, verdicts, bottlenecks, stages, comparisons and warnings. */

export { STEP_METRIC, WORK_METRIC } from '../../engine/metrics/index.ts';
export { processOf } from '../../models/machine/index.ts';
export { RESTART_STAGE_METRIC, RESTART_STAGES } from '../../models/operators/index.ts';
export { type ClusterSize, clusterSize } from './cluster/cluster-size.ts';
export { isNodeCount, nodeCount, timesObservedSize, WITH_PODS } from './cluster/node-count.ts';
export { OS_GIB } from './cluster/os-memory.ts';
export { plainName, quotedName, stepText } from './cluster/plain-names.ts';
export * from './cluster/providers/managed.ts';
export { type AskedQuestion, questionOf } from './cluster/question.ts';
export { type ReviewFault, reviewFaults } from './cluster/review-faults.ts';
export {
  OTHER,
  partsAhead,
  sizeAt,
  steadyWritesPerSecond,
  storeParts,
  uptimeSeconds,
} from './cluster/store-contents.ts';
export type { StoreForecast, StoreLimit } from './cluster/store-forecast.ts';
export { FORECAST_SECONDS_MAX, forecastStore } from './cluster/store-growth.ts';
export {
  failoverSubjects,
  feltSubjects,
  figureSubjects,
  subjectsOf,
  variedSubjects,
} from './cluster/subjects.ts';
export { SUPPORTED_LIMITS } from './cluster/supported-limits.ts';
export { type TimerRule, timerRules } from './cluster/timers.ts';
export { standardWhatIfs, type WhatIf } from './cluster/what-ifs.ts';
export type {
  BindingLimit,
  Cause,
  ClockCause,
  Consumer,
  FaultCause,
  LimitCause,
  LoadCause,
  MissMeasure,
  Remedy,
  SettingCause,
} from './diagnosis/cause.ts';
export { explaining, isSameCause, uniqueCauses } from './diagnosis/causes.ts';
export { causesOfChange } from './diagnosis/change-causes.ts';
export * from './diagnosis/conditions.ts';
export {
  hasMisses,
  healthCosts,
  leadingId,
  type Measure,
  type Move,
  type Shrinkage,
  shrinkages,
} from './diagnosis/effects.ts';
export { faultCauses } from './diagnosis/event-causes.ts';
export { axesWithSameEvents, idleAxes } from './diagnosis/idle-axes.ts';
export {
  isAllWork,
  isOwnMiss,
  leadingMiss,
  missedThresholds,
  worstWork,
} from './diagnosis/leading-miss.ts';
export { canFollow, installed } from './diagnosis/lifts/installation.ts';
export { pacedLoads } from './diagnosis/lifts/less-load.ts';
export { LIMITS, type LimitKind, WINDOW_LIMITS } from './diagnosis/limits.ts';
export {
  isFatalDrill,
  isSinglePoint,
  type ReviewVerdict,
  reviewVerdict,
} from './diagnosis/review-verdict.ts';
export type { ReviewedDrill } from './diagnosis/reviewed-drill.ts';
export { busyWorkers } from './diagnosis/room.ts';
export { clockCauses, withoutSuspects } from './diagnosis/suspects.ts';
export type {
  Diagnosis,
  DiskDoubt,
  DroppedRemedy,
  PointSummary,
  Suspect,
  Trial,
  TriedBreaker,
  TriedRemedy,
} from './diagnosis/types.ts';
export { isAbnormal } from './diagnosis/wait-causes.ts';
export { type AddedFigure, addedFigures } from './figures/added-figures.ts';
export {
  type AvailabilityEstimate,
  closedFormOf,
  estimateAvailability,
} from './figures/availability-estimates.ts';
export { BACKLOG_PODS_MIN, bindingRate, type SchedulerLimit } from './figures/binding-rate.ts';
export {
  etcdDisks,
  mayStall,
} from './figures/disk-stalls.ts';
export {
  type DiskRates,
  diskFrom,
  diskRates,
  fsyncsPerSecond,
  type PlannedDisk,
  toleratedStallSeconds,
} from './figures/disk-use.ts';
export { isOfApi } from './figures/disruption.ts';
export {
  type FaultCost,
  type FaultTime,
  faultCost,
  lostSeconds,
  type ReviewedService,
} from './figures/fault-cost.ts';
export type {
  Assessment,
  Axes,
  MetricSummary,
  PointOutage,
  RunSummary,
  ScenarioPoint,
} from './figures/measured.ts';
export {
  type Activity,
  changedFigure,
  iopsIn,
  type NoEffect,
  type Reserve,
  type SettingRuns,
  unexercisedIn,
} from './figures/no-effect.ts';
export {
  type ErrorFactors,
  errorFactors,
  factorsText,
  RANGE_CASES_MIN,
  type RealRange,
} from './figures/real-range.ts';
export type { ScaleUp, ScaleUpLimit } from './figures/scale-up.ts';
export { type Situation, situationOf } from './figures/situations.ts';
export { closedLoopRates, type StoreGrowth, storeGrowth } from './figures/store-of-run.ts';
export {
  ALL_FIGURES,
  type FigureValue,
  realRangeOf,
  type ShownFigure,
  SUBJECT_FIGURES,
  type SubjectFigure,
  shownFigures,
} from './figures/subject-figures.ts';
export { type AnswerFacts, answerFacts, nearlyFull, variedTopics } from './notes/answer-facts.ts';
export { type DecisiveNote, decisiveNotes } from './notes/decisive-notes.ts';
export { gapWarnings, hasObservedHosts, importGaps } from './notes/gap-notes.ts';
export { hasBareNodes } from './notes/kubernetes-notes.ts';
export { conditionsOf, NODES_WITHOUT_LOAD, VALIDATED_CONDITIONS } from './notes/model-notes.ts';
export { hasCode, type Note, type NoteCode } from './notes/note.ts';
export {
  joinedNoteLists,
  notesOf,
  type Summary,
  type SummaryWarning,
  variedIn,
} from './notes/notes.ts';
export { patientLoads } from './notes/patient-clients.ts';
export { cautionsOf, notesOfPlan } from './notes/plan-notes.ts';
export { QUEUE_MEAN_MIN } from './notes/run-notes.ts';
export { type SideNotes, sideNotesOf } from './notes/side-notes.ts';
export { timeoutNotes } from './notes/stall-notes.ts';
export { settingWarnings } from './notes/unused-settings.ts';
export {
  agrees,
  bestOf,
  type Effect,
  type EffectVerdict,
  effectOn,
  type GoalAdvice,
  gainOf,
  goalsOf,
  rankEffects,
  relativeChange,
} from './remedies/advice.ts';
export { type ChangeDiagnosis, diagnoseChange } from './remedies/change-diagnosis.ts';
export { defaultRemedy, restoring, settingName } from './remedies/defaults.ts';
export { failoverRemedies } from './remedies/failover.ts';
export { lifetimeOf } from './remedies/lifetime.ts';
export { isResolved, type RemedyTrial, remediesOf, remediesToTry } from './remedies/order.ts';
export { causesOf } from './remedies/remedied-causes.ts';
export { harms } from './remedies/remedy-harms.ts';
export { withRequiredWork } from './remedies/required-work.ts';
export { toleranceRemedies } from './remedies/tolerance.ts';
export { type ActiveRate, activeRates } from './runs/active-rate.ts';
export {
  elasticity,
  type MeasuredWindow,
  measurePeriod,
  measureWindow,
  type PeriodService,
  type StudiedPeriod,
  type StudiedWindow,
  type WindowService,
} from './runs/availability.ts';
export { type Bottlenecks, type ResourceRank, rankBottlenecks } from './runs/bottlenecks.ts';
export {
  type ComponentCauses,
  componentCauses,
  type RankedCauses,
} from './runs/component-causes.ts';
export {
  isLatencyLimit,
  isUpper,
  judge,
  readExpectation,
  statisticOf,
} from './runs/expectation.ts';
export { type FigureValues, figureValues } from './runs/figure-values.ts';
export { harmOf, hasMinorElection, isElection, isFelt } from './runs/health.ts';
export type { HealthKind, HealthSignal, HealthState } from './runs/health-signal.ts';
export { labelText, logfmt, metricText } from './runs/labels.ts';
export {
  compareRows,
  type ExportedUnit,
  type FigureName,
  type MetricFigures,
  type MetricKind,
  type MetricRow,
  metricRows,
  scaleOf,
  sparseP99,
  unitOfName,
} from './runs/metric-row.ts';
export { isAvailable, isSuccess, REQUEST_METRIC, REQUESTS_METRIC } from './runs/outcome.ts';
export { findOverload, NO_OVERLOAD, type Overload, overloadedSince } from './runs/overload.ts';
export {
  API_REQUESTS_METRIC,
  boundNs,
  decidingFilter,
  filterReason,
  POD_STARTUP,
  POD_STARTUP_METRIC,
  POD_STARTUP_SLI_METRIC,
  type PodSummary,
} from './runs/pods.ts';
export { hasRecovered, isNearCollapse, staysDown } from './runs/recovery/recovery.ts';
export type { Loop, Recovery, RunRecovery, Trigger } from './runs/recovery/types.ts';
export { type BackWithin, backWithin } from './runs/recovery-time.ts';
export { runsToDecide } from './runs/sparse-quantile.ts';
export {
  latencyByStage,
  type OperationStages,
  SLOW_STAGE_METRIC,
  STAGE_METRIC,
  type StageRow,
} from './runs/stages.ts';
export { type Unsettled, unsettledSeries } from './runs/warm-up.ts';
export { selectSegments, WHOLE_RUN, type WindowSelection } from './runs/window.ts';
export {
  backlogText,
  countText,
  isWorkMissed,
  LOST_SHARE_MAX,
  lostShare,
  lostWork,
  lostWorkText,
  offeredWork,
  unsimulatedText,
  type WorkSummary,
  workName,
} from './runs/work.ts';
export {
  type FailureRepair,
  type KOfNAvailability,
  type KOfNSystem,
  kOfNAvailability,
  majority,
  unitAvailability,
} from './statistics/closed-form.ts';
export {
  type ConstantValues,
  type DecidingConstant,
  findDecidingConstant,
  sampleConstants,
} from './statistics/constant-samples.ts';
export {
  type Comparison,
  type ErrorRow,
  errorFactor,
  errorTable,
  isClose,
  RATIO_HIGH,
  RATIO_SHARE,
} from './statistics/error-table.ts';
export { CONFIDENCE, type Estimate, estimate } from './statistics/estimate.ts';
export { cappedGrowth, type Growth, queueGrowth } from './statistics/growth.ts';
export {
  type DistributionFunction,
  empiricalDistribution,
  type KolmogorovSmirnov,
  ksCriticalValue,
  ksOneSample,
  ksPValue,
  ksTwoSample,
} from './statistics/kolmogorov-smirnov.ts';
export {
  batchMeans,
  mser5,
  type QuantileInterval,
  quantileInterval,
  type WarmUp,
} from './statistics/output-analysis.ts';
export { comparePaired, type PairedComparison, type PairedVerdict } from './statistics/paired.ts';
export {
  medianOf,
  percentile,
  type SampleSummary,
  summarizeSamples,
} from './statistics/samples.ts';
export { latinHypercube, SOBOL_DIMENSIONS_MAX, sobol } from './statistics/sampling.ts';
export { type Interval, type Sensitivity, sensitivities } from './statistics/sensitivity.ts';
export {
  axisNames,
  exitStatusAt,
  type SummaryOptions,
  sortRuns,
  summarize,
  withVariedCauses,
} from './summary.ts';
export type { AskedChange } from './verdicts/asked-changes.ts';
export { evaluateAvailabilityThreshold } from './verdicts/availability-thresholds.ts';
export type { ChangeLimits } from './verdicts/change-limits.ts';
export { compactionMayHarm } from './verdicts/compaction.ts';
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
  readLogfmt,
  type StageComparison,
} from './verdicts/compare.ts';
export { type CreditUse, onCredits } from './verdicts/credits.ts';
export { endsBeforeReaction, unreachedOf } from './verdicts/doubts.ts';
export {
  type ClientImpact,
  clientImpact,
  harmsClients,
  IMPACT_FIGURES,
  type ImpactChange,
  type ImpactFigure,
  impactChanges,
  lostCanaryLeases,
  risksLeases,
} from './verdicts/drills/client-impact.ts';
export {
  casesOf,
  DETECTION_SECONDS,
  type Drill,
  type DrillKind,
  drillsOf,
  needsRun,
  RECOVERY_SECONDS_MAX,
  ROLL_STRATEGIES,
  type RollStrategy,
  rollStrategyOf,
} from './verdicts/drills/drills.ts';
export {
  type Failover,
  judgeFailover,
  RECOVERY_WINDOW_NS,
  recoveryThresholds,
} from './verdicts/drills/failover.ts';
export { REAL_RUNS, type UncheckedFact, uncheckedFacts } from './verdicts/drills/real-runs.ts';
export { type DrillCase, worstCase } from './verdicts/drills/worst-case.ts';
export { type FigureChange, NO_PAIRS } from './verdicts/figure-changes.ts';
export { type Goal, goalChange } from './verdicts/goal-changes.ts';
export {
  bottlenecksOf,
  type Headroom,
  type HeadroomKind,
  headroomOf,
  SATURATED,
  UTILIZATION_HIGH,
} from './verdicts/headroom.ts';
export { type HeadroomChange, pendingPods } from './verdicts/headroom-changes.ts';
export { type HealthChange, hasHealth } from './verdicts/health-changes.ts';
export {
  type Change,
  type Check,
  harmsAmong,
  isCheck,
  isNewLoss,
  judgeSides,
} from './verdicts/judge-sides.ts';
export {
  API_LATENCY_METRIC,
  clientMetrics,
  KUBECTL_METRIC,
  LOAD_METRIC,
  type MetricChange,
  metricChanges,
} from './verdicts/metric-changes.ts';
export {
  decidingObjection,
  failsAsExpected,
  isExpectedFailure,
  type JudgedResults,
  type Objection,
  type Unreached,
  verdictOf,
} from './verdicts/objections.ts';
export type { PointResults } from './verdicts/point-results.ts';
export {
  BURST_PODS,
  type CapacityVerdict,
  hasFaults,
  hasSteadyLoad,
  isOverloaded,
  isStationary,
  lacksPods,
  lacksSamples,
  MISSING_PODS_MAX,
  missingPods,
  oomKilled,
  podWork,
  pointVerdict,
  probeHorizonNs,
  withSteadyLoad,
} from './verdicts/point-verdict.ts';
export { judgesFigure, rangeRisks } from './verdicts/range-risks.ts';
export type { Tolerance } from './verdicts/regression.ts';
export { evaluateThresholds } from './verdicts/scenario-thresholds.ts';
export {
  type JudgedStep,
  type StepChange,
  stepSelector,
  stepsOf,
} from './verdicts/step-changes.ts';
export {
  type ExitStatus,
  estimateOf,
  evaluateExpectation,
  evaluateThreshold,
  exitStatusOf,
  isBeyondLimit,
  type ThresholdResult,
  type Verdict,
} from './verdicts/thresholds.ts';
export { DEFAULT_TOLERANCES, type Tolerances, withTolerances } from './verdicts/tolerances.ts';
export { checkGrowth } from './verdicts/trend.ts';
export type { UseChange } from './verdicts/use-changes.ts';
export { isMiss, VERDICT_ORDER, worstFirst } from './verdicts/verdict-order.ts';
export { type WorkChange, workChanges } from './verdicts/work-changes.ts';
