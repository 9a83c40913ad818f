/** Judges each cluster that a change of manifests reaches. */

import { existsSync } from 'node:fs';
import { groupBy } from '../../../engine/core/index.ts';
import { at, textOf } from '../../import/text/json.ts';
import { listed } from '../../import/text/listed.ts';
import { accounted, type JudgedCluster } from '../../questions/gate/account.ts';
import {
  type ChangeOptions,
  type JudgedProposal,
  judgeProposal,
} from '../../questions/gate/judge/judge.ts';
import type { ClusterChange, RepositoryChange } from '../../questions/gate/repository-change.ts';
import type { GivenVersion } from '../../sources/repository/roots/kube-versions.ts';
import type { Io } from '../io.ts';
import { changeOf, type RepositoryFlags, requireTools, sideError } from './manifests.ts';
import { type ClusterFlags, layersOf, plainScenario, proposalOfCluster } from './proposal.ts';
import type { ManifestSide, ScenarioSide, Side } from './sides.ts';
import type { GateSimulation, SimulationFlags } from './simulation.ts';

export interface SelectionFlags {
  readonly cluster: readonly string[];
  readonly skipCluster: readonly string[];
}

type Flags = SelectionFlags & RepositoryFlags & ClusterFlags & ChangeOptions & SimulationFlags;

/** CLUSTER=FILE, unless a file has that whole name. */
function layerOf(text: string): { cluster?: string; file: string } {
  const [, cluster, file = text] = (!existsSync(text) && /^([^=]+)=(.+)$/.exec(text)) || [];
  return { cluster, file };
}

/** The Kubernetes versions of --over and -s, which charts can ask for. */
function givenVersions(
  files: readonly ScenarioSide[],
  { over, set }: Flags,
  io: Io,
): GivenVersion[] {
  const ofLayers = over.map((text, i) => ({
    version: textOf(at(plainScenario(files[i], io), 'kubernetes', 'version')),
    cluster: layerOf(text).cluster,
  }));
  const overrides = set.map((text) => ({
    version: /^kubernetes\.version=["']?(.+)/.exec(text)?.[1] ?? '',
    isOverride: true,
  }));
  return [...ofLayers, ...overrides].filter(({ version }) => version !== '');
}

/** A mistyped name would judge nothing, or judge on assumed nodes. */
function checkNames(given: readonly string[], { names }: RepositoryChange): void {
  const unknown = given.find((name) => !names.includes(name));
  if (unknown === undefined) return;
  const found = names.length > 0 ? `It has ${listed(names, 20)}. ` : '';
  throw sideError(
    `the repository has no cluster '${unknown}'`,
    '',
    `${found}The name of a directory with manifests also works.`,
  );
}

export async function judgeClusters(
  head: ManifestSide,
  base: Side | undefined,
  flags: Flags,
  simulation: GateSimulation,
  io: Io,
): Promise<JudgedProposal> {
  const layers = flags.over.map(layerOf);
  const over = layers.map(({ file }) => file);
  const files = layersOf({ ...flags, over }, io);
  const wanted = [...flags.cluster, ...layers.flatMap(({ cluster }) => cluster ?? [])];
  const change = await changeOf(
    head,
    base,
    {
      ...flags,
      over,
      names: wanted,
      skipped: flags.skipCluster,
      kubeVersions: givenVersions(files, flags, io),
    },
    io,
  );
  checkNames(wanted, change);
  const isAmong = (names: readonly string[], { name, within }: ClusterChange): boolean =>
    names.includes(name) || names.includes(within);
  const isChosen = (one: ClusterChange): boolean =>
    !isAmong(flags.skipCluster, one) && (flags.cluster.length === 0 || isAmong(flags.cluster, one));
  const chosen = change.clusters.filter(isChosen);
  requireTools([change, ...chosen].flatMap(({ omissions }) => omissions));
  const proposed = chosen.map((cluster) => {
    const below = files.filter((_, i) => isAmong([layers[i]?.cluster ?? cluster.name], cluster));
    return { cluster, ...proposalOfCluster(cluster, base, below, flags, io) };
  });
  const judged: JudgedCluster[] = [];
  const same = groupBy(proposed, ({ proposal, sources }) =>
    proposed.length > 1 ? `${sources.map(({ name }) => name)} ${proposal.signature()}` : '',
  );
  for (const members of same.values()) {
    const [{ proposal, sources }] = members;
    simulation.sources = sources;
    judged.push({ members, ...(await judgeProposal(proposal, simulation, flags)) });
  }
  return accounted(change, judged);
}
