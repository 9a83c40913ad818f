/** Records what a release's build does with its own examples, and with the fixtures. */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { transformSync } from 'esbuild';
import { parse, stringify } from 'yaml';
import { ROOT } from '../build.mjs';
import { type Behaviour, factsOf, linesOf } from './behaviour.ts';
import { FIXTURES, type Run } from './outcome.ts';

/** These take from ten seconds to minutes, so they are only validated. */
const LARGE = ['large-cluster.yaml', 'month.yaml', 'streamed-list.yaml', 'retry-storm.yaml'];
const OWN = join(ROOT, FIXTURES, 'behaviour');

function textsIn(folder: string, ending: string): [name: string, text: string][] {
  return readdirSync(folder)
    .filter((name) => name.endsWith(ending) && !LARGE.includes(name))
    .map((name) => [basename(name, ending), readFileSync(join(folder, name), 'utf8')]);
}

/** The guide's program, and that program with each of the guide's plugins as its scheduler. */
function guideExamples(source: string): [name: string, text: string][] {
  const page = ['docs/reference', 'docs/guide', 'docs']
    .map((one) => join(source, one, 'library.md'))
    .find(existsSync);
  const [program, ...plugins] = readFileSync(page!, 'utf8').match(
    /(?<=^```ts\n)[\s\S]*?(?=^```)/gm,
  )!;
  const withPlugin = (text: string): [string, string] => {
    const [plugin, name] = /const (\w+): SchedulerPlugin[\s\S]*?^\};/m.exec(text)!;
    const used = program
      .replace('schedulerName: first-fit', 'schedulerName: default-scheduler')
      .replace('components: [', `schedulerPlugins: [${name}], $&`)
      .replace('const place = ', `informers.informer('pods').addHandlers({ onUpdate: count }); $&`);
    // Which node wins a tie is random, so the nodes are named by their first use.
    const count = `const used = []; const count = ({ nodeName }, old) => {
      if (nodeName === old.nodeName) return;
      if (!used.includes(nodeName)) used.push(nodeName);
      const node = 'node-' + used.indexOf(nodeName);
      bound.set(node, (bound.get(node) ?? 0) + 1);
    };`;
    return [`plugin ${name}`, [plugin, count, used].join('\n')];
  };
  return [['library guide', program], ...plugins.map(withPlugin)];
}

export async function recordBehaviour(source: string, folder: string): Promise<Behaviour> {
  const { programs, scenarios }: Behaviour = { programs: {}, scenarios: {} };
  const library = await import(pathToFileURL(join(source, 'build/index.mjs')).href);
  for (const [name, text] of [...guideExamples(source), ...textsIn(OWN, '.mjs')]) {
    const { code } = transformSync(text, { loader: 'ts', format: 'cjs', minifyWhitespace: true });
    try {
      programs[name] = { source: code, lines: linesOf(code, library) };
    } catch (error) {
      console.log(`${name} does not run on this release: ${error}`);
    }
  }
  const cli = (argv: string[]) =>
    spawnSync(process.execPath, [join(source, 'build/cli.mjs'), ...argv], {
      cwd: folder,
      encoding: 'utf8',
      maxBuffer: Infinity,
    });
  const noReruns = cli(['run', '--help']).stdout.match(/--no-try/) ?? [];
  const run: Run = async (argv) => {
    const { status, stdout } = cli([...argv, ...noReruns]);
    return { code: status ?? -1, out: stdout };
  };
  for (const [name, text] of [join(source, 'examples'), OWN].flatMap((one) =>
    textsIn(one, '.yaml'),
  )) {
    const plain = stringify({ ...parse(text), metadata: { name } });
    const facts = await factsOf(plain, folder, run);
    if (facts === null) console.log(`${name} does not run on this release`);
    else scenarios[name] = { source: plain, facts };
  }
  return { programs, scenarios };
}
