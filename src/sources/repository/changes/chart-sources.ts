/** Finds the template that a `# Source:` line of helm's output names. */
import { existsSync, lstatSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { decodeText } from '../../../host/encoding.ts';
import { at } from '../../../import/text/json.ts';
import { parseManifest } from '../../../scenario/syntax/parse-manifest.ts';
import { Git } from '../files/git.ts';
import { baseOf } from '../files/paths.ts';

function chartsAround(directory: string): { name: unknown; path: string }[] {
  const git = Git.around(directory);
  return (git?.list('ls-files', '--cached', '--others', '--exclude-standard') ?? [])
    .filter((path) => baseOf(path) === 'Chart.yaml')
    .map((path) => relative(directory, join(git?.top ?? '', path)))
    .filter((path) => lstatSync(path, { throwIfNoEntry: false })?.isFile())
    .map((path) => ({
      name: at(parseManifest(decodeText(readFileSync(path))).value, 'name'),
      path: dirname(path),
    }));
}

/** The line starts with the name of the chart, which need not be its directory. */
export function templateFinder(): (source: string) => string {
  let charts: ReturnType<typeof chartsAround> | undefined;
  return (source) => {
    const [name, ...rest] = source.split('/');
    if (rest.length === 0) return source;
    charts ??= chartsAround('.');
    const own = charts.filter((chart) => chart.name === name);
    const paths = [rest, ['Chart.yaml']].flatMap((end) =>
      own.map(({ path }) => join(path, ...end)),
    );
    return paths.find(existsSync) ?? source;
  };
}
