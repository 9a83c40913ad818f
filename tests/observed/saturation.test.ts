/** Compares small requests beside heavy lists with a real server: validation/api-server. */
import * as assert from 'node:assert/strict';
import { suite } from 'uvu';
import { isClose } from '../../src/analyze/index.ts';
import { simulateSaturation } from '../../validation/api-server/saturation.ts';
import { assertNoWorse } from '../support/accuracy-table.ts';
import { measuredRows, repeated } from '../support/measured.ts';

const test = suite('a real kube-apiserver without a free processor');
const FOLDER = new URL('../../validation/api-server/', import.meta.url);
const REQUESTS = ['cached get', 'get', 'create'];

test('small requests wait for lists only if those occupy every processor', () => {
  const rows = measuredRows(new URL('data/saturation.csv', FOLDER));
  const steps = repeated(rows, (row) => `${row.processors} ${row.quota_cores} ${row.listers}`);
  const lines = steps.map(({ first, of }) => {
    const [processors, quotaCores, listers] = [of('processors'), of('quota_cores'), of('listers')];
    const cpuSpeed = of('speed_before', 'speed_after') / 2;
    const simulated = simulateSaturation({ processors, quotaCores, listers, cpuSpeed });
    const own = rows.slice(rows.indexOf(first));
    const realMs = (name: string) => Number(own.find(({ request }) => request === name)?.mean_ms);
    const cells = REQUESTS.map(
      (name) => `${simulated[name].toFixed(1)} / ${realMs(name).toFixed(1)}`,
    );
    const line = `| ${processors} | ${quotaCores || 'none'} | ${listers} | ${cells.join(' | ')} |`;
    if (listers >= processors) assert.ok(isClose(simulated.create / realMs('create')), line);
    else assert.ok(simulated.create < 10 && realMs('create') < 10, line);
    return line;
  });
  const heads = `| processors | quota, cores | listers | ${REQUESTS.join(', ms | ')}, ms |`;
  const page = new URL('saturation.md', FOLDER);
  assertNoWorse(page, 'saturation', 'tests/observed/saturation.test.ts', [heads, ...lines]);
});

test.run();
