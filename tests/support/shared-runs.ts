/**
 * Lets the commands of one test file share their runs, such as the baseline of many pull requests.
 * It is not for tests of determinism, interrupts or progress.
 */
import type { Test } from 'uvu';
import { InProcessExecutor } from '../../src/executor/in-process.ts';
import { type RunStore, StoredExecutor } from '../../src/executor/stored.ts';
import type { RunResult } from '../../src/run/index.ts';

export function shareRuns(test: Test): void {
  const { prototype } = InProcessExecutor;
  const { run } = prototype;
  const results = new Map<string, RunResult>();
  const store: RunStore = {
    load: (key) => results.get(key) ?? null,
    save: (result) => results.set(result.key, result),
  };
  test.before(() => {
    prototype.run = function (plans, listener, signal) {
      const inner = { name: this.name, run: run.bind(this) };
      return new StoredExecutor(inner, store).run(plans, listener, signal);
    };
  });
  test.after(() => {
    prototype.run = run;
    results.clear();
  });
}
