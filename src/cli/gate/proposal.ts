/** Turns the two sides of a gate, and the scenario files below them, into one proposal. */
import { UserError } from '../../host/index.ts';
import {
  hasNodes,
  type JsonMap,
  layered,
  type Manifests,
  manifestProposal,
  type Proposal,
  readManifests,
  scenarioProposal,
} from '../../import/index.ts';
import { LARGE_HOST } from '../../plan/index.ts';
import { printable, readPlain } from '../../scenario/index.ts';
import type { Io } from '../io.ts';
import { printProblems } from '../load.ts';
import { printNotes } from '../notes.ts';
import { storedScenario } from '../workbench/result-set.ts';
import { InvalidScenario } from '../workbench/study.ts';
import { type ManifestSide, readSide, type ScenarioSide, type Side } from './sides.ts';
import { withoutUnrendered } from './unrendered.ts';

export interface ClusterFlags {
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

const NO_MANIFESTS: ManifestSide = { kind: 'manifests', name: '', files: [] };

function sideError(message: string, path: string, hint: string): UserError {
  return new UserError({ code: 'WT8091', message: printable(message), path, hint });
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

function manifestsOf(side: ManifestSide, other: ManifestSide, io: Io): Manifests {
  const isChanged = ({ path, text }: ManifestSide['files'][number]): boolean =>
    !other.files.some((one) => one.path === path && one.text === text);
  const { objects, errors } = readManifests(side.files, isChanged);
  printNotes(errors, io);
  if (errors.length === 0) return { objects, errors };
  io.err(printable(`wavetank: cannot read ${side.name}, so nothing was judged\n`));
  throw new InvalidScenario();
}

function refuseEmpty({ name }: ManifestSide, { objects }: Manifests, hint: string): void {
  if (objects.some(({ kind }) => kind !== '')) return;
  throw sideError(`${name} has no Kubernetes objects`, name, hint);
}

function clusterOf(sources: readonly ScenarioSide[], flags: ClusterFlags, io: Io): JsonMap {
  const values = sources.map((source) => plainScenario(source, io));
  const { thresholds = [], slos = [] } = values[values.length - 1] ?? {};
  const merged = values
    .slice(0, flags.thresholds === undefined ? undefined : -1)
    .reduce(layered, {});
  if (flags.nodes !== undefined && hasNodes(merged)) {
    const hint = 'Remove --nodes. To grow that cluster, use -s kubernetes.grow=FACTOR.';
    throw sideError('--nodes: the scenario below the manifests has its own nodes', '', hint);
  }
  return flags.thresholds === undefined ? merged : { ...merged, thresholds, slos };
}

/** Without manifests as the baseline, the cluster as it is takes their place. */
export function proposalOf(
  head: Side,
  base: Side | undefined,
  flags: ClusterFlags,
  io: Io,
): Proposed {
  const own = [...flags.over, ...(flags.thresholds === undefined ? [] : [flags.thresholds])];
  const below = own.map((name) => asScenario(readSide([name], io)));
  const choiceOn = (sources: readonly ScenarioSide[]) => ({
    ...flags,
    scenario: clusterOf(sources, flags, io),
    largeHost: LARGE_HOST,
  });
  const earlier = base?.kind === 'manifests' ? base : NO_MANIFESTS;
  const [baseSide, headSide] = withoutUnrendered(
    earlier,
    head.kind === 'manifests' ? head : earlier,
  );
  const [before, after] = [
    manifestsOf(baseSide, headSide, io),
    manifestsOf(headSide, baseSide, io),
  ];
  if (head.kind === 'manifests')
    refuseEmpty(head, after, 'Check the path, or the command that renders them.');
  if (base?.kind === 'manifests') {
    refuseEmpty(
      base,
      before,
      'If all of them are new, leave out the baseline and pass --over or --nodes.',
    );
  }
  const stored = base === undefined || base.kind === 'manifests' ? [] : [asScenario(base)];
  if (head.kind === 'manifests') {
    const sources = [...stored, ...below];
    return { proposal: manifestProposal(before, after, choiceOn(sources)), sources };
  }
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
    stored.length > 0
      ? clusterOf([...stored, ...below], flags, io)
      : manifestProposal(before, before, choiceOn(below)).scenarioWith([]);
  const scenario = clusterOf([proposed, ...below], flags, io);
  return {
    proposal: scenarioProposal(baseline, scenario, head.name),
    sources: [proposed, ...stored, ...below],
  };
}
