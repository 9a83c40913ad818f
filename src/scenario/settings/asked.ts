/** Lists what a command's settings name, so that the description of a cluster can show it. */

import type { Scenario } from '../../../spec/scenario/index.ts';
import { benchmarkOf } from '../derived/benchmark.ts';
import { isFieldPath } from '../help/explain.ts';
import { inOwnUnit, isRunIn, settingsNamed, sharing } from '../short-names/components.ts';
import { type GivenOfDisk, givenOfDisk } from '../short-names/disk-value.ts';
import { shortNameOf } from '../short-names/table.ts';

export interface AskedSettings {
  readonly shortNames: readonly string[];
  readonly disk: GivenOfDisk;
  /** The settings that have the name that their component gives them. */
  readonly settings: readonly {
    readonly component: string;
    readonly name: string;
    readonly value: string;
  }[];
}

/** `set` has the `path=value` settings with which the scenario was read. */
export function askedIn(
  set: readonly string[],
  scenario: Scenario,
  profileNames: readonly string[],
): AskedSettings {
  const variables = benchmarkOf(scenario)?.variables ?? {};
  const values = new Map(
    set
      .map((setting): [string, string] => {
        const [path, value = ''] = setting.split(/=(.*)/s);
        return [path.trim(), value.trim()];
      })
      .filter(([path]) => !Object.hasOwn(variables, path) && !scenario.overruled?.includes(path)),
  );
  const settings = [...values].flatMap(([path, value]) => {
    const named = shortNameOf(path) || isFieldPath(path) ? [] : settingsNamed(path);
    return sharing(
      named.filter((one) => isRunIn(one, scenario)),
      scenario.kubernetes?.version ?? '',
    ).map((one) => ({
      component: one.component,
      name: one.name,
      value: inOwnUnit(one, value),
    }));
  });
  return {
    shortNames: [...values.keys()].filter(shortNameOf),
    disk: givenOfDisk(values.get('disk') ?? '', profileNames),
    settings,
  };
}

/** Whether a name changes the cluster itself, and not what happens to it. */
export function namesClusterSetting(name: string): boolean {
  const short = shortNameOf(name);
  return short === undefined ? settingsNamed(name).length > 0 : !short.isOfRun;
}
