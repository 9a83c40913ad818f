/** Compares the times of etcd's maintenance with recorded real runs. */
import * as assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { mean } from 'simple-statistics';
import { test } from 'uvu';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { ETCD } from '../../validation/twin/etcd/subject.ts';
import type { Observation } from '../../validation/twin/subject.ts';
import { assertInLedger, Comparison } from '../support/ledger.ts';
import { measuredRows } from '../support/measured.ts';

const DATA = new URL('../../validation/twin/maintenance/', import.meta.url);
const SEEDS = ['1', '2', '3'];

const read = (file: string): string => readFileSync(new URL(file, DATA), 'utf8');

test('a replacement, a rolling defragmentation and a restore take as long as real ones', () => {
  const blind = measuredRows(new URL('blind.csv', DATA));
  const pairs = new Comparison('twin/maintenance');
  for (const name of ['100mb', '1gb', '1gb-3kb']) {
    const { scenario } = parseScenario(read(`${name}.yaml`), { file: name, atReference: true });
    assert.ok(scenario);
    const runs = read(`${name}.jsonl`).trim().split('\n');
    const real = runs.map((run): Observation => JSON.parse(run));
    const simulated = SEEDS.map((seed) => ETCD.simulate(scenario, seed));
    for (const fault of ['replace', 'defrag', 'restore']) {
      const secondsOf = ({ seconds }: Observation): number => seconds[`fault ${fault}`];
      const measured = mean(real.map(secondsOf));
      const current = mean(simulated.map(secondsOf));
      const first = blind.find((row) => row.scenario === name && row.fault === fault);
      pairs.add(name, { [`${fault}, s`]: [current, measured, Number(first?.seconds)] });
    }
  }
  assertInLedger(pairs);
});

test.run();
