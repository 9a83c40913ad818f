/** Simulates the settings of `compare` with the same seeds, and compares each with the first. */
import type { Gate } from '../../analyze/index.ts';
import {
  type Compared,
  compareSets,
  diskDoubt,
  hasEnoughPairs,
  type ResultSet,
  SEED_STEPS,
  type Study,
} from '../../study/index.ts';
import type { Io } from '../io.ts';
import type { Loaded } from '../load.ts';
import { rerunWith } from '../reruns.ts';
import { resultsOf, type SimulateOptions, simulatePoints } from './result-set.ts';
import { withAutoSeeds } from './stopping-rule.ts';
import { type CommandStudy, Interrupted } from './study.ts';

interface ComparedSettings {
  readonly labels: readonly string[];
  /** Stored results, or scenarios to simulate. */
  readonly settings: readonly (ResultSet | Loaded)[];
  readonly gates: readonly Gate[];
  readonly options: SimulateOptions & { readonly uncertainty: number };
}

interface ComparedSets {
  readonly sets: readonly ResultSet[];
  readonly compared: readonly Compared[];
}

function isStored(setting: ResultSet | Loaded): setting is ResultSet {
  return 'modelRevision' in setting;
}

async function compareWith(
  seeds: number,
  { labels, settings, gates, options }: ComparedSettings,
  study: CommandStudy,
  io: Io,
): Promise<ComparedSets> {
  const shared = { ...options, ...study };
  const sets: ResultSet[] = [];
  for (const [i, setting] of settings.entries()) {
    const set = isStored(setting)
      ? setting
      : await resultsOf(labels[i], withAutoSeeds(setting, seeds), shared, study.signal, io);
    if (set === null) throw new Interrupted();
    sets.push(set);
  }
  const withSameSeeds: Study['simulate'] = async (scenarios, label) => {
    const runs = await simulatePoints(scenarios, { ...shared, label }, study.signal, io);
    if (runs === null) throw new Interrupted();
    return runs;
  };
  const rerun = settings.some(isStored) ? undefined : withSameSeeds;
  const { uncertainty } = options;
  const [first, ...others] = sets;
  const compared: Compared[] = [];
  for (const other of others) {
    compared.push(await compareSets(first, other, { gates, uncertainty, rerun }, study));
  }
  return { sets, compared };
}

/** Adds the second answer for the assumed disks of a simulated setting. */
async function withSecondAnswer(
  compared: Compared,
  { points }: ResultSet,
  study: CommandStudy,
  io: Io,
): Promise<Compared> {
  const [first, ...rest] = compared.diagnosis ?? [];
  if (points.length > 1 || first === undefined) return compared;
  const [{ scenario, runs }] = points;
  const onProductionDisks = await diskDoubt(scenario, runs, rerunWith(study, study.signal, io));
  if (onProductionDisks === undefined) return compared;
  const after = { ...first.after, onProductionDisks };
  return { ...compared, diagnosis: [{ ...first, after }, ...rest] };
}

export async function compareSettings(
  asked: ComparedSettings,
  study: CommandStudy,
  io: Io,
): Promise<ComparedSets> {
  const { settings } = asked;
  const isAuto = settings.every(
    (one) => !isStored(one) && one.points.every(({ scenario }) => scenario.addsSeeds),
  );
  const [first, ...later] = [...(isAuto ? SEED_STEPS : []), Infinity];
  let found = await compareWith(first, asked, study, io);
  for (const seeds of later) {
    if (found.compared.every((one) => hasEnoughPairs(found.sets, one))) break;
    found = await compareWith(seeds, asked, study, io);
  }
  const compared: Compared[] = [];
  for (const [i, one] of found.compared.entries()) {
    const isSimulated = !isStored(settings[i + 1]);
    compared.push(isSimulated ? await withSecondAnswer(one, found.sets[i + 1], study, io) : one);
  }
  return { ...found, compared };
}
