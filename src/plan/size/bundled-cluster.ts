/**
 * Builds a bundled cluster: a production profile on the hosts that `size --estimate` gives it. The
 * profiles' scale models are shipped, so this simulates nothing.
 */

import { assert } from '../../../engine/core/index.ts';
import type { Scenario } from '../../../spec/scenario/index.ts';
import { STUDY_DEFAULTS } from '../../cases/study/defaults.ts';
import { localStudy } from '../../cases/study/local-study.ts';
import { clusterOf } from '../../explain/demand/lookups.ts';
import { nodeCount } from '../../judge/cluster/node-count.ts';
import { knownConstants } from '../../run/constants.ts';
import type { ReadScenario } from '../../run/study.ts';
import { podCount } from '../../scenario/derived/counts.ts';
import { profilesByName } from '../../scenario/disks/named.ts';
import { initTemplate } from '../../scenario/help/template.ts';
import {
  CLUSTERS,
  type Profile,
  profileSettings,
} from '../../scenario/kubernetes/bundled-profiles.ts';
import { hasProduction } from '../../scenario/kubernetes/grow-nodes.ts';
import { readProduction } from '../../scenario/kubernetes/profile-use.ts';
import { type ParseResult, parseScenario } from '../../scenario/parse-scenario.ts';
import { volumeRates } from '../../scenario/resolve/disk-limits.ts';
import { readPlain } from '../../scenario/syntax/document.ts';
import type { JsonMap } from '../../scenario/syntax/json-map.ts';
import { layered } from '../../scenario/syntax/json-map.ts';
import { printYaml } from '../../scenario/syntax/parse-manifest.ts';
import { demandOfChanged } from '../demand/changed-demand.ts';
import { isDecline } from '../demand/declines.ts';
import { SHRUNK_NODES, shippedModel, simulatedModel } from '../demand/estimate.ts';
import { demandAt, type ScaleModel } from '../demand/scale-model.ts';
import { profileOf } from '../other-profiles.ts';
import { refusal } from '../refusal.ts';
import { askedOf, candidateFor } from './basis.ts';
import { HOST_SIZES, type HostPlan } from './hosts.ts';
import { type SizeOptions, sizeQuestion, smallRunsOf } from './question.ts';

/** A plan names the slowest disk that is enough, which is a poor baseline for a what-if. */
const USUAL_DISK = 'gp3';

function plain(text: string): unknown {
  return readPlain({ file: '', text }).value;
}

/** Turns `a.b=1` into `{ a: { b: 1 } }`. */
function layerOf(setting: string): JsonMap {
  const [path, value] = setting.split(/=(.*)/s);
  return Object(path.split('.').reduceRight((inner, key) => ({ [key]: inner }), plain(value)));
}

function parsed(profile: Profile, nodes: number, set: readonly string[]): ParseResult {
  return parseScenario(initTemplate('capacity'), {
    file: profile,
    profiles: profilesByName,
    constants: knownConstants(),
    overrides: [...profileSettings(nodes, profile), ...set],
  });
}

/** `asked` is the cluster with `demand`, if it is already parsed. */
function readerOf(
  profile: Profile,
  nodes: number,
  demand: readonly string[] = [],
  asked?: Scenario,
): ReadScenario {
  const read: ReadScenario = (set) => {
    const { scenario, problems } = parsed(profile, nodes, [...demand, ...set]);
    if (scenario !== null) return scenario;
    throw refusal(
      `--nodes: '${profile}' cannot have ${nodes} nodes: ${problems[0].message}`,
      'Use fewer nodes.',
    );
  };
  const own = asked ?? read([]);
  return (set) => (set.length === 0 ? own : read(set));
}

const OPTIONS: SizeOptions = {
  // It makes runs only while the shipped models are older than the simulator.
  study: localStudy(),
  seedsMax: STUDY_DEFAULTS.seedsMax,
  headroom: STUDY_DEFAULTS.headroom / 100,
  isProfile: true,
};

async function modelOf(profile: Profile): Promise<ScaleModel> {
  const question = sizeQuestion(readerOf(profile, SHRUNK_NODES[1]), OPTIONS);
  const runs = smallRunsOf(question);
  const model = (await shippedModel(runs)) ?? (await simulatedModel(runs(), OPTIONS.study));
  assert(!isDecline(model), `the profile ${profile} has no scale model`);
  return model;
}

/** No ratio scales the demand of CRDs from none, so the smallest profile with some stands in. */
function scaledProfile(scenario: Scenario, bundled: Profile): Profile {
  const profile = profileOf(scenario) ?? bundled;
  if (profile !== 'bare') return profile;
  return readProduction(clusterOf(scenario).written.production).crds > 0 ? 'light' : profile;
}

/** The plan for each demand that is valid. The command reports the others when it reads them. */
async function plansOf(
  bundled: Profile,
  nodes: number,
  demands: readonly (readonly string[])[],
): Promise<HostPlan[]> {
  const valid = demands.flatMap((set) => {
    const { scenario } = parsed(bundled, nodes, set);
    return scenario && hasProduction(scenario.kubernetes) ? { set, scenario } : [];
  });
  const models = new Map<Profile, ScaleModel>();
  const plans: HostPlan[] = [];
  for (const { set, scenario } of valid.length > 0 ? valid : [{ set: [], scenario: undefined }]) {
    const read = readerOf(bundled, nodes, set, scenario);
    const asked = askedOf(sizeQuestion(read, OPTIONS));
    const cluster = clusterOf(asked.goal);
    const [profile, count] = [scaledProfile(asked.goal, bundled), nodeCount(asked.goal)];
    const model = models.get(profile) ?? (await modelOf(profile));
    models.set(profile, model);
    const unchanged = set.length === 0 ? read([]) : parsed(profile, count, []).scenario;
    const [from, to] = [unchanged ?? asked.goal, asked.goal].map((one) => ({ scenario: one }));
    const demand = demandOfChanged(demandAt(model, count), from, to);
    plans.push(
      candidateFor({ ...demand, pods: podCount(cluster) }, { ...asked, podSlots: undefined }),
    );
  }
  return plans;
}

/** The scenario's text, and whether its hosts are large enough for each of the `demands`. */
export async function bundledCluster(
  profile: Profile,
  nodes: number,
  demands: readonly (readonly string[])[] = [[]],
): Promise<{ text: string; fits: boolean }> {
  const plans = await plansOf(profile, nodes, demands);
  plans.sort((a, b) => b.size.memoryGiB - a.size.memoryGiB || b.size.cores - a.size.cores);
  const [plan] = plans;
  const { size } = plan;
  const { hosts, memoryGiB } = size;
  const cores = Math.max(...plans.map((one) => one.size.cores));
  const { disks } = HOST_SIZES;
  const disk = disks.indexOf(size.disk) > disks.indexOf(USUAL_DISK) ? size.disk : USUAL_DISK;
  const { volume = USUAL_DISK } = profilesByName[disk];
  // The volume's baseline is too low for the compaction of the largest clusters.
  const iops = plan.disk.iops > volumeRates(volume).iops ? plan.disk.iops : undefined;
  const template = Object(plain(initTemplate('capacity')));
  const sized: JsonMap = {
    metadata: { name: profile, description: CLUSTERS[profile] },
    etcd: {
      members: 'auto',
      disk: { fsync: { profile: disk }, defaultVolume: volume, ...(iops && { iops: `${iops}/s` }) },
    },
    kubernetes: {
      controlPlane: { replicas: hosts, cores, memory: `${memoryGiB}GiB` },
      production: { profile },
    },
  };
  template.kubernetes.nodeGroups[0].count = nodes;
  const raised = plan.settings.flatMap(({ set }) => set.map(layerOf));
  return {
    text: printYaml([template, sized, ...raised].reduce(layered)),
    fits: plan.fit !== 'exceeds',
  };
}
