import * as assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import { TestProcesses } from '../../scripts/testing/processes.ts';
import { temporaryFolder } from '../cli/support.ts';

const test = suite('scripts/testing/processes');
const { path, remove } = temporaryFolder();
const processes = new TestProcesses([]);
let files = 0;
test.after(() => {
  processes.close();
  remove();
});

/** Runs a file with one test, and returns the result and the process ID. */
async function run(body: string, isIsolated = false, timeoutMs?: number) {
  const file = join(path, `${files++}.mjs`);
  writeFileSync(
    file,
    `import { test } from '${import.meta.resolve('uvu')}';
    console.log(process.pid); test('x', async () => { ${body} }); test.run();`,
  );
  const result = await processes.run(file, isIsolated, timeoutMs);
  return { ...result, pid: Number.parseInt(result.output, 10) };
}

test('files share a process unless they are isolated, and are counted separately', async () => {
  const [first, isolated, last] = [await run(''), await run('', true), await run('')];
  assert.equal(last.pid, first.pid);
  assert.notEqual(isolated.pid, first.pid);
  assert.deepEqual(last.output.match(/Total: +\d+/g), ['Total:     1']);
});

const UNCLEAN: readonly [what: string, body: string, exitCode: number][] = [
  ['a failed test', 'throw new Error()', 1],
  ['an error after the last test', 'setTimeout(() => { throw new Error() }, 20)', 1],
  ['a promise that never settles', 'await new Promise(() => {})', 1],
  ['a changed environment', 'process.env.LEFT_OVER = 1', 0],
  ['a changed directory', "process.chdir('..')", 0],
];

for (const [what, body, exitCode] of UNCLEAN) {
  test(`${what} ends the process with code ${exitCode}, and the next file passes`, async () => {
    const [unclean, next] = [await run(body), await run('')];
    assert.deepEqual([unclean.exitCode, next.exitCode], [exitCode, 0]);
    assert.notEqual(next.pid, unclean.pid);
    assert.ok(unclean.cpuSeconds > 0 && next.cpuSeconds > 0);
  });
}

test('a file that leaves a timer running times out', async () => {
  assert.equal((await run('setInterval(() => {}, 1000)', false, 300)).exitCode, null);
  assert.equal((await run('')).exitCode, 0);
});

test.run();
