/** Parses YAML into a resolved scenario or experiment, or reports all errors at once. */

import type { Scenario, TemplateValues } from '../../spec/scenario/index.ts';
import { checkShortNames } from './benchmark/unused-settings.ts';
import { buildScenario } from './build.ts';
import { Checker, type KnownConstants } from './checker.ts';
import { describeNode, headSpan } from './descriptions.ts';
import type { FileReader, Profiles } from './distribution.ts';
import { entryOf, type MapNode, parseTree, treeOf } from './document.ts';
import { type Experiment, parseExperiment } from './experiment.ts';
import { elsewhere } from './explain.ts';
import { API_VERSION, scenarioGroup } from './fields/scenario.ts';
import { refuseIdleSettings } from './idle-settings.ts';
import { withAddedNodes } from './kubernetes/added-nodes.ts';
import { nearestName } from './nearest.ts';
import { type Override, parseOverride } from './path.ts';
import { type Problem, ProblemList } from './problem.ts';
import { parseDiskProfile } from './profile.ts';
import { Reader } from './read.ts';
import { withSeeds } from './seeds.ts';
import { applySettings } from './short-names/apply.ts';
import { settingsNamed } from './short-names/components.ts';
import { shortNameOf } from './short-names/table.ts';
import { parseSweep, type SweepOptions } from './sweep-file.ts';
import { withMaskedExcerpts } from './unread-values.ts';

export { type KindContext, kindRefOf } from './benchmark/kinds.ts';
export { BenchmarkError } from './benchmark/settings.ts';
export { documentsOf, TemplateFiles } from './benchmark/template-files.ts';
export { benchmarkFigureName, benchmarkOf } from './benchmark/thresholds.ts';
export { toolOf } from './benchmark/tools.ts';
export { IDEAL_CLOCK } from './build.ts';
export { hasProduction } from './kubernetes/added-nodes.ts';
export { readObjectSet } from './kubernetes/object-set-value.ts';
export { operatorDeclaration, queueDeclaration } from './kubernetes/operator-declaration.ts';
export { type ManifestError, parseManifest } from './kubernetes/parse-manifest.ts';
export {
  ALL_STEPS_DONE,
  ALL_WORK_DONE,
  HEALTHY,
  isHealthThreshold,
  POD_STARTUP_SLO,
  profileThresholds,
  sloTitle,
} from './slos.ts';
export interface ParseOptions {
  /** Name of the file, for messages. */
  readonly file: string;
  /** Reads files that the scenario references. By default no file can be read. */
  readonly reader?: FileReader;
  /** Variables for a benchmark, such as the environment. The scenario's own override them. */
  readonly variables?: TemplateValues;
  /** Disk profiles by name. */
  readonly profiles?: Profiles;
  /** `path=value` overrides, applied to the file in order. */
  readonly overrides?: readonly string[];
  readonly seed?: string;
  readonly replications?: number;
  /** Selects the quick variant of an experiment. */
  readonly quick?: boolean;
  /** Names and units of the model constants. Without them, constant overrides are not checked. */
  readonly constants?: KnownConstants;
  /** Axes given on the command line. With them, the file is parsed as an experiment. */
  readonly sweep?: SweepOptions;
  /** `path=value` overrides for one point of an experiment. They replace the values of its axes. */
  readonly atPoint?: { readonly index: number; readonly overrides: readonly string[] };
  /** The text is `printConfig` output, which is longer than the original file. */
  readonly printed?: boolean;
  /** The scenario has run already, so no upper limit applies. */
  readonly hasRun?: boolean;
  /** The defaults of a measurement: the reference speed, and no assumed compaction or bandwidth. */
  readonly atReference?: boolean;
  /** The scenario ran with the defaults of release 0.9 or earlier. */
  readonly hasFormerDefaults?: boolean;
  /** The processes of the run's own components, which faults can target as `component/NAME`. */
  readonly components?: readonly string[];
  /** Adds `changedSettings` to each scenario. */
  readonly listsSettings?: boolean;
  /** An override that would change nothing is a problem. */
  readonly refusesIdleSettings?: boolean;
}

export interface ParseResult {
  /** Null if there are problems or the file is an experiment. */
  readonly scenario: Scenario | null;
  readonly experiment: Experiment | null;
  readonly problems: readonly Problem[];
}

const KINDS = ['Scenario', 'Experiment'];

/** Reads a file of kind Scenario or Experiment. */
export function parseScenario(text: string, options: ParseOptions): ParseResult {
  const source = { file: options.file, text };
  const lengthMax = options.printed ? Infinity : undefined;
  return parseRoot((problems) => parseTree(source, problems, source, lengthMax), options);
}

/** Reads JSON data, several times faster than its text. The problems have no positions. */
export function parseScenarioData(value: unknown, options: ParseOptions): ParseResult {
  const span = { source: { file: options.file, text: '' }, start: 0, end: 0 };
  return parseRoot((problems) => treeOf(value, span, problems), options);
}

type RootOf = (problems: ProblemList) => ReturnType<typeof parseTree>;

/** With a benchmark, a short name is one of its variables, unless it has no such variable. */
function parseRoot(rootOf: RootOf, options: ParseOptions): ParseResult {
  const first = parseOnce(rootOf, options, []);
  const unused = first.problems.filter(
    ({ code, path }) => code === 'WT1502' && (shortNameOf(path) || settingsNamed(path).length > 0),
  );
  const notVariables = unused.map(({ path }) => path);
  return unused.length === 0 ? first : parseOnce(rootOf, options, notVariables);
}

function parseOnce(rootOf: RootOf, options: ParseOptions, notVariables: string[]): ParseResult {
  const problems = new ProblemList();
  const noReader: FileReader = () => ({ error: 'files cannot be read here' });
  const reader = new Reader({
    problems,
    profiles: options.profiles ?? {},
    distributions: new Map(),
    parseProfile: parseDiskProfile,
    reader: options.reader ?? noReader,
    variables: options.variables,
    listsSettings: options.listsSettings,
    refusesIdleSettings: options.refusesIdleSettings,
    printed: options.printed,
    hasRun: options.hasRun,
    atReference: options.atReference,
    hasFormerDefaults: options.hasFormerDefaults,
    components: options.components,
    notVariables,
  });
  const overrides: Override[] = [];
  for (const override of options.overrides ?? []) {
    const parsed = parseOverride(override, problems);
    if (parsed !== null) overrides.push(parsed);
  }
  const root = rootOf(problems);
  const kind = root === null ? null : kindOf(root, problems);
  let scenario: Scenario | null = null;
  let experiment: Experiment | null = null;
  // The casts below are safe: kindOf returns null unless the root is a mapping.
  const { sweep } = options;
  if (kind !== null && sweep !== undefined) {
    experiment = parseSweep(root as MapNode, { ...options, sweep }, reader);
  } else if (kind === 'Scenario') {
    scenario = readScenario(root as MapNode, overrides, reader, options);
  } else if (kind === 'Experiment') {
    experiment = parseExperiment(root as MapNode, overrides, reader, options);
  }
  if (options.refusesIdleSettings && !problems.any)
    refuseIdleSettings(scenario ?? experiment?.points[0]?.scenario, problems);
  if (problems.any) {
    const axes = (sweep?.axes ?? []).flatMap(
      (text) => parseOverride(text, new ProblemList()) ?? [],
    );
    const trees = [...(root === null ? [] : [{ path: '', value: root }]), ...overrides, ...axes];
    const masked = withMaskedExcerpts(problems.finish(), trees, root !== null);
    return { scenario: null, experiment: null, problems: masked.map(withElsewhere) };
  }
  return { scenario, experiment, problems: [] };
}

/** Hints for field names that users know from Kubernetes or cloud consoles but that differ here. */
const USUAL_NAMES: ReadonlyArray<readonly [path: RegExp, hint: string]> = [
  [
    /controlPlane\.(v?cpus?|resources)$/i,
    'write kubernetes.controlPlane: { cores: 4, memory: 16Gi }',
  ],
  [/controlPlane\.(count|nodes|hosts)$/, 'write kubernetes.controlPlane.replicas'],
  [/(controlPlane|nodeGroups\[\d+\])\.(ram|mem)$/i, 'the field is called memory'],
  [/nodeGroups\[\d+\]\.(cores|v?cpus|vcpu)$/i, 'in a node group, the field is called cpu'],
  [/nodeGroups\[\d+\]\.(replicas|nodes|size)$/, 'the number of nodes is called count'],
  [
    /^(kubernetes\.)?nodes$/,
    'write kubernetes.nodeGroups: [{ name: worker, count: 50 }]; in a flag, kubernetes.nodeGroups.NAME.count',
  ],
  [/^etcd\.(replicas|count|size)$/, 'the number of members is etcd.members'],
  [/^etcd\.v?cpus?$/, 'the number of CPUs is called cores'],
];

/** Adds a hint with the correct name or location to an unknown-field error. */
function withElsewhere(problem: Problem): Problem {
  if (problem.code !== 'WT1002' && problem.code !== 'WT1502') return problem;
  const usual = USUAL_NAMES.find(([path]) => path.test(problem.path));
  if (usual !== undefined) return { ...problem, nearest: '', hint: usual[1] };
  if (problem.code !== 'WT1002' || problem.nearest !== '') return problem;
  const place = elsewhere(problem.path.slice(problem.path.lastIndexOf('.') + 1), problem.path);
  if (place === '') return problem;
  const hint = place.includes('.') ? `it belongs at ${place}` : 'it belongs at the top of the file';
  return { ...problem, hint };
}

/** Returns the file's `kind`. If it is missing or unknown, reports that and returns null. */
function kindOf(root: ReturnType<typeof parseTree> & object, problems: ProblemList): string | null {
  if (root.kind !== 'map') {
    problems.add('WT1004', '', root.span, 'the file is not a mapping', {
      expected: `a mapping that starts with apiVersion: ${API_VERSION}`,
      found: describeNode(root),
    });
    return null;
  }
  const kind = entryOf(root, 'kind');
  if (kind?.value.kind === 'scalar' && KINDS.includes(kind.value.text)) return kind.value.text;
  const found = kind?.value.kind === 'scalar' ? kind.value.text : '';
  const span = kind?.value.span ?? headSpan(root);
  const message = kind === undefined ? '`kind` is missing' : `\`${found}\` is not a known kind`;
  problems.add('WT1016', 'kind', span, message, {
    expected: `kind: ${KINDS.join(' or ')}`,
    nearest: nearestName(found, KINDS),
    hint:
      found === 'DiskProfile'
        ? 'reference a disk profile from a scenario: fsync: { profile: ./file.yaml }'
        : '',
  });
  return null;
}

/** The tree with the overrides applied. */
export function applyOverrides(
  root: MapNode,
  overrides: readonly Override[],
  reader: Reader,
): MapNode {
  const settings = overrides.map(({ path, value, pathSpan }) => ({ path, value, span: pathSpan }));
  return applySettings(root, scenarioGroup, settings, reader);
}

function readScenario(
  root: MapNode,
  overrides: readonly Override[],
  reader: Reader,
  options: ParseOptions,
): Scenario {
  const tree = applyOverrides(root, overrides, reader);
  const value = reader.group(scenarioGroup, tree, '');
  const checker = new Checker(tree, reader, options.constants ?? null);
  const scenario = buildScenario(
    {
      metadata: value.metadata,
      base: { ...value, seed: String(options.seed ?? value.seed) },
      named: true,
      node: tree,
    },
    checker,
  );
  checkShortNames(scenario, overrides, reader);
  return withSeeds(withAddedNodes(scenario, root, tree, overrides), options.replications);
}

export {
  drainSteps,
  maintenanceSteps,
  reportedAs,
  resourceNames,
  stepName,
} from '../../spec/objects/index.ts';
export type * from '../../spec/scenario/index.ts';
export {
  ALL_NODES,
  COMPONENT_FIELDS,
  COMPONENTS,
  compactionPeriodNs,
  componentOfProcess,
  HIDDEN_VALUE,
  hasCompaction,
} from '../../spec/scenario/index.ts';
export { formatUnit, parseUnit } from '../../spec/units/index.ts';
export { isFieldName } from './api-rules/field-names.ts';
export type { ApiRefusal } from './api-rules/manifest-field.ts';
export { limitRangeDemand, quotaDemand } from './api-rules/namespace-policies.ts';
export {
  apiRefusals,
  contentRefusals,
  looksLikePlaceholder,
  nameRefusals,
  refusalText,
} from './api-rules/refusals.ts';
export {
  ASSUMED_STALL,
  assumedStall,
  hasAssumedStalls,
  hasWrittenStalls,
  knownFsync,
} from './assumed-stall.ts';
export { type BenchmarkInputs, readAgain } from './benchmark/read.ts';
export { NO_VARIABLES, variablesKey } from './benchmark/redacted.ts';
export { isShortName, setsVariable } from './benchmark/short-names.ts';
export type { BenchmarkReading } from './benchmark/used-variables.ts';
export { canonicalContents, canonicalScenario } from './canonical.ts';
export type { KnownConstants } from './checker.ts';
export { SERIES_ROWS_USUAL } from './checks.ts';
export { type ProblemCode, problemCodes } from './codes.ts';
export { withoutCompaction } from './compaction.ts';
export {
  CSV_DELIMITERS,
  type CsvRow,
  type CsvTable,
  csvCells,
  csvTable,
  DAMAGED_UNIT_HINT,
  damagedUnitIn,
  isNumberCell,
  isTotalRow,
  isUnitsRow,
  withDecimalPoint,
} from './csv-table.ts';
export { atBaseline, volumeRates } from './disk-limits.ts';
export { memberDisks } from './disks.ts';
export type { FileReader, FileUse, Profiles } from './distribution.ts';
export { readPlain, TEXT_LENGTH_MAX } from './document.ts';
export { etcdFlagType, isEtcdFlag } from './etcd-flags.ts';
export { type Experiment, type ExperimentPoint, expandExperiment } from './experiment.ts';
export { type Explanation, explain } from './explain.ts';
export * from './expression.ts';
export { baselineSpeed, ORDINARY_CPU_SPEED } from './fields/cpu-speed.ts';
export { hasTopLevel, SYNTAX_CHARS, syntaxOf, topLevelValues } from './flow-style.ts';
export { AUTO_HORIZON_NS, SETTLED_S, stepsNodeBack, withinAutoLimits } from './horizon.ts';
export { instanceLimits, instanceType, sustainedBitsPerSecond } from './instances/catalog.ts';
export {
  CLOUD_PROVIDERS,
  type CloudProvider,
  type Instance,
  instancesOf,
} from './instances/offered.ts';
export { type MachineSize, sizeOfMachineType } from './instances/sizes.ts';
export type { CitedSource } from './instances/source.ts';
export { jsonSchema } from './json-schema.ts';
export { isManifestTrue, MANIFEST_BOOLEAN } from './kubernetes/booleans.ts';
export { extraBytesAt } from './kubernetes/calibration.ts';
export {
  initialObjects,
  podCount,
  podsOfSet,
  podsPerCopy,
  totalNodes,
  totalNodesWithJoining,
  WITH_REPLICAS,
} from './kubernetes/counts.ts';
export { flagNamesOf, isKubernetesFlag, UNLIMITED_QPS } from './kubernetes/flags.ts';
export { BURST_NAME, GROW_PATH, growthMax, growthTo } from './kubernetes/grow.ts';
export { scaledLoad } from './kubernetes/grow-load.ts';
export { grownCounts, nodeName, workerGroups } from './kubernetes/grow-nodes.ts';
export { callGroupSize, isAggregated } from './kubernetes/heartbeat-cohort.ts';
export { WITH_PODS } from './kubernetes/kind-fields.ts';
export { PODS_IN_ALL_MAX } from './kubernetes/limits.ts';
export { userOf } from './kubernetes/load.ts';
export { hasProbe, isProfileLoad, PROBE_NAME, PROBE_SHARE } from './kubernetes/pod-probe.ts';
export { containerFields, podFields } from './kubernetes/pod-spec.ts';
export { type ReadPodSpec, readPodSpec } from './kubernetes/pod-spec-value.ts';
export { JOB_RUNS_NS } from './kubernetes/pods.ts';
export { milliOf, parseQuantity, QUANTITY_MAX, unitsOf } from './kubernetes/quantity.ts';
export { type Sleep, sleepOf } from './kubernetes/sleep.ts';
export { writtenLoadIndex } from './kubernetes/written.ts';
export { latencyBasisOf } from './latency-basis.ts';
export { measuredTailNode } from './measured-tail.ts';
export { nearestName, typosOf } from './nearest.ts';
export { hasLoss } from './network.ts';
export { asRun, isOpenEnded, nominalHorizonNs } from './open-ended.ts';
export { OPERATION_POOLS, OPERATIONS, type Operation } from './operations.ts';
export { LOSS_MAX, type PingValue } from './ping.ts';
export { type PrintOptions, printConfig } from './print-config.ts';
export { distributionNode } from './print-distribution.ts';
export { printYaml, type YamlValue } from './print-yaml.ts';
export { type Problem, renderProblem } from './problem.ts';
export {
  type DiskProfile,
  isSlowWithoutStalls,
  P99_PER_MEDIAN,
  parseDiskProfile,
  printDiskProfile,
  WAL_FSYNC_P99_NS,
  WITHOUT_STALLS,
} from './profile.ts';
export { isOfThresholds } from './question/asked.ts';
export { figuresOfField } from './question/field-figures.ts';
export {
  FIGURE_NAMES,
  FIGURE_WORDS,
  type FigureKey,
  figuresNamed,
} from './question/figure-names.ts';
export { numberAt, parseUnitValue, type Range, readRange, valueText } from './range.ts';
export { type Reaction, reactionsTo } from './reactions.ts';
export { referencePages } from './reference.ts';
export { jsonStart, plainText, plainYaml, printable } from './saved-text.ts';
export { withSeeds } from './seeds.ts';
export { type AskedSettings, askedIn, namesClusterSetting } from './short-names/asked.ts';
export { OUTAGE_NAME, REJECTED_CALLS, SKEW_NAME } from './short-names/faults.ts';
export type { LatencyStatistic } from './short-names/latency.ts';
export { nameReadings, type SettingReading } from './short-names/name-readings.ts';
export { ROLLED_NAME } from './short-names/pods.ts';
export { SHORT_NAMES, shortNameOf } from './short-names/table.ts';
export { valueReadings } from './short-names/value-readings.ts';
export type { SweepOptions } from './sweep-file.ts';
export { initTemplate, type TemplateName } from './template.ts';
export { unreadTextsIn, withoutUnreadValues } from './unread-values.ts';
export { type VolumeName, volumeLimits } from './volumes.ts';
