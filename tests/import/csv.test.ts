import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { mean } from '../../engine/dist/index.ts';
import { calibrate } from '../../src/import/calibrate/calibrate.ts';
import { codesOf, example, idsOf, profileOf, text } from './support.ts';

const test = suite('calibrate: CSV');

/** Rows 1.0, 1.1, ... 2.9: 20 latencies, mean 1.95. */
const VALUES = Array.from({ length: 20 }, (_, i) => (1 + i / 10).toFixed(1));
const column = (header: string, cells: readonly string[] = VALUES): string =>
  [header, ...cells].filter((line) => line !== '').join('\n');
const meanOf = (content: string, options = {}): number | null | undefined =>
  profileOf([text('x.csv', content)], options).calibration.summary?.meanNs;

test('reads the unit from the header, the cells or an option', () => {
  assert.is(meanOf(column('latency_ms')), 1.95e6);
  assert.is(meanOf(column('fsync latency (µs)')), 1950);
  assert.is(meanOf(column('duration_seconds')), 1.95e9);
  assert.is(meanOf(column('ms')), 1.95e6);
  assert.is(
    meanOf(
      column(
        '',
        VALUES.map((value) => `${value}ms`),
      ),
    ),
    1.95e6,
  );
  assert.is(meanOf(column(''), { unit: 'us' }), 1950);
  assert.is(meanOf(column('latency'), { unit: 'ms' }), 1.95e6);
  // Go picks a unit for each duration, so one column can contain both 980µs and 1.02ms.
  assert.is(meanOf(column('fsync', [...VALUES.map((v) => `${v}ms`), '1950µs'])), 1.95e6);
});

test('the latency is found among other columns, whatever the delimiter', () => {
  const rows = VALUES.map((value, i) => `${i};"a;b";${value}`);
  assert.is(meanOf(['id;note;wal_fsync_ms', ...rows].join('\r\n')), 1.95e6);
  const tabs = VALUES.map((value, i) => `${i}\t${value}`);
  assert.is(meanOf(['# strace of etcd', 'id\tfdatasync_us', ...tabs].join('\n')), 1950);
});

test('the line number of an invalid cell counts comments and blank lines', () => {
  const content = `# strace\n\n${column('latency_ms', [...VALUES, 'x'])}`;
  // The invalid row follows a comment, a blank line, the header and 20 rows.
  assert.is(calibrate([text('x.csv', content)]).problems[0].line, 24);
});

test('the fitted distribution has the measured mean', () => {
  const { profile } = profileOf([text('x.csv', column('latency_ms'))]);
  assert.ok(Math.abs(mean(profile.fsync) - 1.95e6) < 1);
});

test('identical samples give a constant distribution', () => {
  const { profile } = profileOf([text('x.csv', column('latency_ms', Array(50).fill('25')))]);
  assert.equal(profile.fsync, { kind: 'constant', value: 25e6 });
});

test('a time column lets calibration find the stall in a real recording', () => {
  const { calibration, profile } = profileOf([example('latencies.csv')]);
  assert.is(calibration.format, 'csv');
  assert.is(calibration.stalls?.episodes.length, 1);
  assert.is(Math.round((calibration.stalls?.episodes[0].lengthNs ?? 0) / 1e6), 373);
  assert.is(profile.stallsAssumed, false);
  assert.is(profile.observedFsyncsPerSecond, null);
});

test('a CSV from a disk under load records the observed fsync rate', () => {
  // 20 rows start 1 s apart and the last takes 2.9 ms, so they span 19.0029 s.
  const rows = VALUES.map((value, i) => `${i},${value}`);
  const content = ['time_s,latency_ms', ...rows].join('\n');
  const { profile } = profileOf([text('x.csv', content)], { kind: 'response' });
  assert.is(profile.kind, 'response');
  assert.is(profile.observedFsyncsPerSecond, 20 / 19.0029);
});

test('sorts out-of-order times and ignores non-numeric times', () => {
  const rows = VALUES.map((value, i) => `${20 - i},${value}`);
  const back = profileOf([text('x.csv', ['t_s,ms', ...rows].join('\n'))]);
  assert.ok(idsOf(back.calibration).includes('time-sorted'));
  const dated = VALUES.map((value, i) => `01/05/2024 10:00:${10 + i},${value}`);
  const dates = profileOf([text('x.csv', ['time,latency_ms', ...dated].join('\n'))]);
  assert.ok(idsOf(dates.calibration).includes('time-not-numeric'));
  assert.is(dates.calibration.stalls, null);
});

test('invalid CSVs get error codes', () => {
  const cases: readonly (readonly [string, string])[] = [
    [column('latency'), 'WT6031'],
    [column(''), 'WT6031'],
    [
      column(
        'size,colour',
        VALUES.map((v) => `${v},red`),
      ),
      'WT6030',
    ],
    [
      column(
        '',
        VALUES.map((v) => `${v},${v}`),
      ),
      'WT6030',
    ],
    [column('latency_ms', [...VALUES, 'NaN']), 'WT6032'],
    [column('latency_ms', [...VALUES, '-1']), 'WT6032'],
    [column('latency_ms', [...VALUES, 'timeout']), 'WT6032'],
    [column('latency_ms', [...VALUES, '1e999']), 'WT6032'],
    [column('latency_s', [...VALUES, '3601']), 'WT6032'],
    [column('a,latency_ms', [...VALUES.map((v) => `1,${v}`), '1']), 'WT6032'],
    [column('latency_ms', [...VALUES, '20us']), 'WT6033'],
    [column('latency', [...VALUES, '20us']), 'WT6033'],
    [column('latency_ms', ['1', '2']), 'WT6034'],
    [column('latency_ms', []), 'WT6003'],
    [column('latency_ms', [...VALUES, '"1.0']), 'WT6035'],
  ];
  for (const [content, code] of cases) {
    assert.equal(codesOf([text('x.csv', content)]), [code], content.slice(-60));
  }
});

test.run();
