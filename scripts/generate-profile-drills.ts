/**
 * Simulates the drills of the built-in profiles, so that `size --nodes` needs only a steady run.
 * It takes about 25 minutes.
 */
import { writeFileSync } from 'node:fs';
import { STUDY_DEFAULTS } from '../src/cases/study/defaults.ts';
import { localStudy } from '../src/cases/study/local-study.ts';
import { readScenario } from '../src/library.ts';
import { demandAt, type ScaleModel } from '../src/plan/demand/scale-model.ts';
import { failoverOutcome, isSmallEnough, type SimulatedDrill } from '../src/plan/failover.ts';
import { type Basis, basisOf, candidateFor } from '../src/plan/size/basis.ts';
import { type SizeOptions, scenarioOn } from '../src/plan/size/question.ts';
import type { Candidate } from '../src/plan/size/revise.ts';
import { drillsKey, type ShippedDrills } from '../src/plan/size/shipped-drills.ts';
import { toTaggedJson } from '../src/run/result-codec.ts';
import { initTemplate } from '../src/scenario/help/template.ts';
import {
  PROFILES,
  type Profile,
  profileSettings,
} from '../src/scenario/kubernetes/bundled-profiles.ts';

function optionsOf(): SizeOptions {
  const { seedsMax, headroom } = STUDY_DEFAULTS;
  return { study: localStudy(), seedsMax, headroom: headroom / 100, isProfile: true };
}

/** The estimate of `size --nodes`. */
export async function planAt(
  profile: Profile,
  nodes: number,
): Promise<[Candidate, Basis & { readonly model: ScaleModel }]> {
  const set = profileSettings(nodes, profile);
  const read = (more: readonly string[]) => readScenario(initTemplate('capacity'), { set }, more);
  const basis = await basisOf(read, optionsOf());
  if (basis.source !== 'model') throw new Error(`the ${profile} profile has no model`);
  return [candidateFor(demandAt(basis.model, nodes), basis), basis];
}

/** For each order of hosts and flags, the most nodes that get it and whose drills are simulated. */
export async function drilledSizes(profile: Profile): Promise<number[]> {
  const [, basis] = await planAt(profile, 1);
  const most = new Map<string, number>();
  for (let nodes = 1; ; nodes++) {
    const { size, settings, demand } = candidateFor(demandAt(basis.model, nodes), basis);
    if (!isSmallEnough(demand)) return [...most.values()].sort((a, b) => a - b);
    most.set(JSON.stringify([size, settings.map(({ set }) => set)]), nodes);
  }
}

/** Undefined if the cluster does not survive them. */
export async function drillsOn(
  plan: Candidate,
  basis: Basis,
): Promise<readonly SimulatedDrill[] | undefined> {
  const whole = (set: readonly string[]) => scenarioOn(plan, basis, set, plan.size.hosts);
  const { verdict, failovers } = await failoverOutcome(whole, plan.recoverySeconds, optionsOf());
  return verdict === 'pass' ? failovers : undefined;
}

export async function profileDrills(
  profile: Profile,
  nodes: number,
): Promise<ShippedDrills | undefined> {
  const [plan, basis] = await planAt(profile, nodes);
  const drilled = { profile, nodes, size: plan.size, disk: plan.disk };
  const failovers = await drillsOn(plan, basis);
  const key = drillsKey(plan, basis, drilled);
  return failovers && { ...drilled, key, failovers: toTaggedJson(failovers) };
}

if (process.argv[1]?.endsWith('generate-profile-drills.ts')) {
  const lines: string[] = [];
  for (const profile of PROFILES) {
    for (const nodes of await drilledSizes(profile)) {
      const drills = await profileDrills(profile, nodes);
      console.log(`${profile}, ${nodes} nodes: ${drills ? 'survives' : 'fails, and is left out'}`);
      if (drills) lines.push(JSON.stringify(drills));
    }
  }
  writeFileSync('src/plan/size/profile-drills.json', `[\n${lines.join(',\n')}\n]\n`);
}
