/** The flags of every command that takes a kube-burner or ClusterLoader2 configuration. */

import { type Command, Option } from 'commander';
import { NODES_MAX } from '../../run/budgets.ts';
import { PROFILES } from '../../scenario/kubernetes/bundled-profiles.ts';
import { Benchmarks, isBundledCluster, isScenario } from '../files/benchmarks.ts';
import { collect, integerBetween, splitOverrides } from './options.ts';

// Finds the settings that say how much a bundled cluster holds and does. Its hosts follow them.

const NAMES = 'nodes profile pods maxPods today writes requests database apiserverMemory';
const OF_DEMAND = new RegExp(
  `^(${NAMES.replaceAll(' ', '|')}|kubernetes\\.production\\.(?!enabled)[\\w.]+)=`,
);

/** The values of `a,b,c`, or the ends of `lin(a,b,n)` and `log(a,b,n)`. */
function valuesOf(setting: string): string[] {
  const [path, value] = setting.split(/=(.*)/s);
  const range = /^(?:lin|log)\(([^,]+),([^,)]+)/.exec(value);
  const values = range?.slice(1) ?? value.split(',');
  return values.map((one) => `${path}=${one}`);
}

function combinations(axes: readonly (readonly string[])[]): string[][] {
  return axes.reduce<string[][]>(
    (all, axis) => all.flatMap((set) => axis.map((one) => [...set, one])),
    [[]],
  );
}

/** The settings of each side or point that can be the largest. `sides` has their `-s`. */
export function demandsOf(sides: readonly (readonly string[])[], isSweep: boolean): string[][] {
  const all = sides.flatMap((set) => {
    const own = set.filter((one) => OF_DEMAND.test(one));
    return isSweep ? combinations(own.map(valuesOf)) : [own];
  });
  return [...new Map(all.map((one) => [one.join(), one])).values()];
}

export interface TakesBenchmarks {
  readonly benchmarks?: Benchmarks;
}

/** Sets the option `benchmarks`. A command keeps its own flag of the same name. */
export function withBenchmarks(command: Command, defaultNodes?: number): Command {
  const list = (flags: string, help: string): Option =>
    new Option(flags, `${help} (repeatable)`).argParser(collect).default([], 'none');
  const options = [
    list('--over <scenario>', 'the cluster that runs the benchmark'),
    new Option('--user-data <file>', 'kube-burner: variables that override the environment'),
    new Option('--allow-missing', 'kube-burner: a variable that is not set is no error'),
    list('--testoverrides <file>', 'ClusterLoader2: variables, beside CL2_*'),
    new Option('--allow-skipped', 'leave skipped checks out of the verdict'),
  ];
  withClusters(command, defaultNodes);
  for (const option of options) {
    if (command.options.some(({ long }) => long === option.long)) continue;
    command.addOption(option.helpGroup('kube-burner and ClusterLoader2 files:'));
  }
  return command;
}

/** The part of `withBenchmarks` that takes a bundled cluster, --nodes and --profile. */
export function withClusters(command: Command, defaultNodes?: number): Command {
  if (!command.options.some(({ long }) => long === '--nodes')) {
    const help = 'number of nodes of a bundled cluster, a scenario or a benchmark';
    command.option('--nodes <n>', help, integerBetween(1, NODES_MAX));
  }
  const hasOwnProfile = command.options.some(({ long }) => long === '--profile');
  if (!hasOwnProfile)
    command.addOption(
      new Option('--profile <name>', 'add production pods and traffic').choices(PROFILES),
    );
  return command.hook('preAction', async () => {
    const nameOf = (word: string): string => word.split('@')[0];
    const { profile, set = [] } = command.opts();
    // A benchmark takes the flag itself, because its assumed cluster depends on it.
    const isSetting = profile && !hasOwnProfile && command.args.map(nameOf).every(isScenario);
    if (isSetting) command.setOptionValue('set', [`profile=${profile}`, ...set]);
    const flags = { ...command.opts(), ...(isSetting && { profile: undefined }), defaultNodes };
    const benchmarks = new Benchmarks(flags, process.env);
    for (const name of new Set(command.args.map(nameOf).filter(isBundledCluster))) {
      const sides = command.args.filter((word) => nameOf(word) === name);
      const demands = demandsOf(
        sides.map((side) => [...(command.opts().set ?? []), ...splitOverrides(side).set]),
        command.name() === 'sweep',
      );
      await benchmarks.buildCluster(name, demands);
    }
    command.setOptionValue('benchmarks', benchmarks);
  });
}
