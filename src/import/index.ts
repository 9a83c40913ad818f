/**
 * Converts measured fsync latencies to disk profiles, cluster dumps to scenarios, and traces to
 * load. Browser-safe.
 */

export { parseManifest } from '../scenario/index.ts';
export { BenchmarkManifests } from './benchmark/manifests.ts';
export { calibrate, calibrateFiles } from './calibrate.ts';
export { type DetectedInput, detect, detected, type InputKind, unusable } from './detect.ts';
export type { Place } from './diagnostics.ts';
export { type Diagnostic, Diagnostics } from './diagnostics.ts';
export { growthLines } from './growth/trend.ts';
export { harmlessFlag } from './kubernetes/allow-list.ts';
export { batchKindOf, KUEUE_GROUP, PRESET_RESOURCES } from './kubernetes/batch/kinds.ts';
export type { Hold } from './kubernetes/batch/queues.ts';
export { Collector } from './kubernetes/collector.ts';
export { provisioningToolOf } from './kubernetes/declared/declared-clusters.ts';
export type { ParseFailure } from './kubernetes/documents.ts';
export { readObjects } from './kubernetes/documents.ts';
export { hostObjectOfMap } from './kubernetes/host-files.ts';
export {
  type ClusterImport,
  type ImportInput,
  importCluster,
  importCollected,
  type KindCount,
} from './kubernetes/index.ts';
export { installerObjectOf } from './kubernetes/installers.ts';
export type { Json, JsonMap } from './kubernetes/json.ts';
export {
  at,
  compact,
  isMap,
  jsonBytes,
  keyOf,
  listOf,
  mapOf,
  numberOf,
  textOf,
  textsOf,
} from './kubernetes/json.ts';
export { groupOf, isBuiltInGroup, kindOf, NAMESPACED } from './kubernetes/kinds.ts';
export { type KnownCluster, knownClusterOf } from './kubernetes/known-cluster.ts';
export { itemsOf } from './kubernetes/list-items.ts';
export { customResourceOf } from './kubernetes/manifests/custom-resource-definition.ts';
export { withLimitRanges } from './kubernetes/manifests/limit-range.ts';
export { METADATA } from './kubernetes/manifests/metadata.ts';
export { nodeLabelsAskedFor } from './kubernetes/manifests/placement.ts';
export { podTemplateOf } from './kubernetes/manifests/pod-template.ts';
export { setNameOf } from './kubernetes/other-objects.ts';
export { otherToolOfObject } from './kubernetes/other-tools.ts';
export { RENDER_HINT } from './kubernetes/parse-errors.ts';
export { publicList } from './kubernetes/public-objects.ts';
export { simulatedResources, textList } from './kubernetes/resource-rules.ts';
export type { Rejection } from './kubernetes/tally.ts';
export { admitsPodsOf, podStartVerbs, servicePathOf } from './kubernetes/webhook-servers.ts';
export { maySkipMore } from './kubernetes/webhooks.ts';
export { listed } from './listed.ts';
export { troublesOf } from './pasted/file-remarks.ts';
export { logText } from './pasted/log-disk.ts';
export {
  measuredText,
  parseMeasuredScenario,
  storedName,
  withMeasurements,
} from './pasted/measured-files.ts';
export { isPasted, type PastedFile, pastedLog, pastedText } from './pasted/pasted-file.ts';
export { type CalibrateCode, calibrateCodes } from './problems.ts';
export { profileYaml } from './profile-yaml.ts';
export { namedProfiles, profilesByName } from './profiles/index.ts';
export {
  ClusterDraft,
  type ClusterOptions,
  type ComponentLoad,
  callKey,
  componentInstances,
  excessOf,
  growth,
  instanceOf,
  isCounter,
  isKnownMetric,
  isRead,
  isSameStart,
  isWrite,
  levelOf,
  type MetricSeries,
  type Observation,
  type ObserveOptions,
  observe,
  observedUse,
  observedWatches,
  publicLabels,
  publicScrape,
  Questions,
  REPLICA_LABELS,
  resourceOf,
  type ScrapedLabels,
  SERIES_MAX,
  storedCounts,
  type TextInput,
  type Use,
  withoutTarget,
} from './prometheus/index.ts';
export {
  type FieldPath,
  fieldText,
  isKnownKey,
  objectText,
  pathKey,
  withoutIndices,
} from './reader/paths.ts';
export { readFields, ruleAt } from './reader/read-fields.ts';
export type { FieldState, ObjectReading } from './reader/reading.ts';
export {
  EitherRule,
  type FieldRule,
  type FieldTable,
  inert,
  OmittedRule,
  unread,
} from './reader/rules.ts';
export { anyValue } from './reader/values.ts';
export { printConfig, printConfigs } from './redaction/print.ts';
export { Redaction } from './redaction/redaction.ts';
export { isSimpleWord, wordsOf } from './redaction/words.ts';
export {
  linesOfChunks,
  nodeGroupsOf,
  readTrace,
  TRACE_IMAGE,
  type Trace,
  type TraceReadOptions,
  withCustomKind,
  withHashedSubjects,
} from './replay/index.ts';
export { calibrationText, FORMAT_NAMES, quantileText, summaryLine } from './report.ts';
export type * from './types.ts';
export { formatNs } from './units.ts';
export { publicUrl, withoutUserInfo } from './user-info.ts';
