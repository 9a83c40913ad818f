/** Turns the two sides of a gate, and the scenario files below them, into one proposal. */

import type { JsonMap } from '../../import/text/json.ts';
import { hasNodes } from '../../questions/gate/cluster/cluster.ts';
import { layered } from '../../questions/gate/cluster/merge.ts';
import { manifestsOf } from '../../questions/gate/proposal/manifests.ts';
import { manifestProposal, scenarioProposal } from '../../questions/gate/proposal/proposal.ts';
import type { Proposal } from '../../questions/gate/proposal/types.ts';
import type { ClusterChange } from '../../questions/gate/repository-change.ts';
import { LARGE_HOST } from '../../questions/plan/demand/estimate.ts';
import { readPlain } from '../../scenario/syntax/document.ts';
import { storedScenario } from '../../store/read-results.ts';
import type { TakesBenchmarks } from '../benchmark/flags.ts';
import { InvalidScenario } from '../errors.ts';
import type { Io } from '../io.ts';
import { printProblems } from '../load.ts';
import { printNotes } from '../notes.ts';
import { changeOf, type RepositoryFlags, requireTools, sideError } from './manifests.ts';
import { type ManifestSide, readSide, type ScenarioSide, type Side } from './sides.ts';

export interface ClusterFlags extends TakesBenchmarks {
  readonly over: readonly string[];
  readonly nodes?: number;
  readonly profile?: string;
  readonly thresholds?: string;
}

export interface Proposed {
  readonly proposal: Proposal;
  /** The scenario files that it was built from. */
  readonly sources: readonly ScenarioSide[];
}

function asScenario(side: Side): ScenarioSide {
  if (side.kind === 'scenario') return side;
  if (side.kind === 'results') return { kind: 'scenario', ...storedScenario(side.name) };
  const hint = 'Its first line must be `apiVersion: wavetank/v1alpha1`.';
  throw sideError(`'${side.name}' is not a scenario`, side.name, hint);
}

export function plainScenario({ name, text }: ScenarioSide, io: Io): JsonMap {
  const { value, problems } = readPlain({ file: name, text });
  printProblems(problems, io);
  if (problems.length > 0) throw new InvalidScenario();
  // The cast is safe: a side is a scenario only if it has the key apiVersion.
  return value as JsonMap;
}

function clusterOf(sources: readonly ScenarioSide[], flags: ClusterFlags, io: Io): JsonMap {
  const values = sources.map((source) => plainScenario(source, io));
  const { thresholds = [], slos = [] } = values[values.length - 1] ?? {};
  const layers = values.slice(0, flags.thresholds === undefined ? undefined : -1);
  // A benchmark's horizon replaces that of the cluster, in any order.
  const merged = [...layers, ...layers.filter((_, i) => sources[i].variables)].reduce(layered, {});
  if (flags.nodes !== undefined && hasNodes(merged)) {
    const hint = 'Remove --nodes. To grow that cluster, use -s kubernetes.grow=FACTOR.';
    throw sideError('--nodes: the scenario below the manifests has its own nodes', '', hint);
  }
  return flags.thresholds === undefined ? merged : { ...merged, thresholds, slos };
}

export function layersOf({ over, thresholds, benchmarks }: ClusterFlags, io: Io): ScenarioSide[] {
  const names = thresholds === undefined ? over : [...over, thresholds];
  return names
    .map((name) => asScenario(readSide([name], io)))
    .map((side) => benchmarks?.layerOf(side) ?? side);
}

/** Without manifests as the baseline, the cluster as it is takes their place. */
export function proposalOfCluster(
  { before, after }: Pick<ClusterChange, 'before' | 'after'>,
  base: Side | undefined,
  below: readonly ScenarioSide[],
  flags: ClusterFlags,
  io: Io,
): Proposed {
  const sources =
    base === undefined || base.kind === 'manifests' ? below : [asScenario(base), ...below];
  const choice = { ...flags, scenario: clusterOf(sources, flags, io), largeHost: LARGE_HOST };
  return { proposal: manifestProposal(before, after, choice), sources };
}

async function scenarioOfManifests(
  side: ManifestSide,
  below: readonly ScenarioSide[],
  flags: ClusterFlags & RepositoryFlags,
  io: Io,
): Promise<JsonMap> {
  const { clusters } = await changeOf(side, undefined, flags, io);
  const objects = manifestsOf(clusters.flatMap(({ after }) => after.objects));
  const omissions = clusters.flatMap(({ omissions }) => omissions);
  requireTools(omissions);
  printNotes(
    omissions.map(({ file, text }) => ({ level: 'warning', file, message: text, hint: '' })),
    io,
  );
  return proposalOfCluster(
    { before: objects, after: objects },
    side,
    below,
    flags,
    io,
  ).proposal.scenarioWith([]);
}

/** For a scenario or stored results as the change. */
export async function proposalOfScenario(
  head: Side,
  base: Side,
  flags: ClusterFlags & RepositoryFlags,
  io: Io,
): Promise<Proposed> {
  const below = layersOf(flags, io);
  const stored = base.kind === 'manifests' ? [] : [asScenario(base)];
  if ((flags.nodes ?? flags.profile) !== undefined) {
    const hint =
      'To change a scenario, use -s kubernetes.grow=FACTOR or -s kubernetes.production=NAME.';
    throw sideError(
      `--nodes and --profile need manifests, and ${head.name} has none`,
      head.name,
      hint,
    );
  }
  const proposed = asScenario(head);
  const baseline =
    base.kind === 'manifests'
      ? await scenarioOfManifests(base, below, flags, io)
      : clusterOf([...stored, ...below], flags, io);
  const scenario = clusterOf([proposed, ...below], flags, io);
  return {
    proposal: scenarioProposal(baseline, scenario, head.name),
    sources: [proposed, ...stored, ...below],
  };
}
