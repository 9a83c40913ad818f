/** Tests what the calibration of an API server is fitted to. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { observedUse } from '../../src/import/prometheus/components.ts';
import { observe } from '../../src/import/prometheus/observe.ts';
import { Questions } from '../../src/import/prometheus/questions.ts';
import { call, scenario, scrapes, type Values } from './scrapes.ts';

const test = suite('fit of an API server');
const MB = 1e6;
const RATES = { [call('GET', 'pods')]: 1 };

/** A process with 200 MB outside its heap, and a GC goal of 1,000 MB. */
const heap = (inUseMb: number, retainedMb: number): Values => ({
  process_resident_memory_bytes: (200 + inUseMb + retainedMb) * MB,
  go_memstats_next_gc_bytes: 1000 * MB,
  go_memstats_heap_inuse_bytes: inUseMb * MB,
  go_memstats_heap_idle_bytes: (retainedMb + 300) * MB,
  go_memstats_heap_released_bytes: 300 * MB,
});

function fittedMb(gauges: Values): number {
  const { observation } = observe(scrapes('api', gauges, RATES), { elapsedSeconds: 100 });
  return observedUse(new Questions(observation!))[0].residentBytes / MB;
}

test('every moment of a GC cycle gives the top of the cycle, also after an earlier peak', () => {
  // 200 MB, and 1.1 times the goal.
  assert.deepEqual(
    [heap(550, 0), heap(1000, 100), heap(600, 1700)].map(fittedMb),
    [1300, 1300, 1300],
  );
});

test('without the sizes of the heap, the resident memory counts', () => {
  assert.equal(fittedMb({ process_resident_memory_bytes: 750 * MB }), 750);
});

test('CPU beyond the model goes to the work first, and then to the wake-ups', () => {
  const factors = (cores: number) => {
    const use = [{ component: 'kube-apiserver', cores: 0.2, idleCores: 0.1, residentBytes: 1e8 }];
    const text = scenario({}, { ...RATES, process_cpu_seconds_total: cores }, { use });
    return /kubeAPIServer: \{ (cpuFactor.*?), extraMemory/.exec(text)?.[1];
  };
  assert.equal(factors(0.1), 'cpuFactor: 0.5');
  assert.equal(factors(0.35), 'cpuFactor: 2.5, idleFactor: 1');
  assert.equal(factors(0.5), 'cpuFactor: 3, idleFactor: 2');
  assert.equal(factors(1), 'cpuFactor: 5');
});

test.run();
