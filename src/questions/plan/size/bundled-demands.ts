/** Finds the settings that say how much a bundled cluster holds and does. Its hosts follow them. */

const OF_DEMAND = /^(database|writes|requests|pods|kubernetes\.production\.(?!enabled)[\w.]+)=/;

/** The ends of `a,b,c`, `lin(a,b,n)` and `log(a,b,n)`, or the one value of a setting. */
function endsOf(setting: string): string[] {
  const [path, value] = setting.split(/=(.*)/s);
  const range = /^(?:lin|log)\(([^,]+),([^,)]+)/.exec(value);
  const values = range?.slice(1) ?? value.split(',');
  return [...new Set([values[0], values.at(-1)])].map((one) => `${path}=${one}`);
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
    return isSweep ? combinations(own.map(endsOf)) : [own];
  });
  return [...new Map(all.map((one) => [one.join(), one])).values()];
}
