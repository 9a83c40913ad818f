/** size.csv: every host size that `wavetank size` simulated. */

import type { CapacityVerdict } from '../../../analyze/verdicts/point-verdict.ts';
import { column, type ResultTable } from '../../../output/csv.ts';
import { type CsvFile, csvFile } from '../../../output/csv-files.ts';
import type { SizeResult, SizeRow } from './result.ts';

export const THRESHOLDS_WORD: Readonly<Record<CapacityVerdict, string>> = {
  good: 'pass',
  bad: 'fail',
  undecided: 'inconclusive',
};

const sizeTable: ResultTable<SizeRow> = {
  file: 'size.csv',
  description:
    'Written by `wavetank size`: every host size that was simulated, with one host down.',
  order: 'as simulated',
  columns: [
    column('hosts', '', 'Hosts, including the one that is down.', (r) => r.size.hosts),
    column('cores', '', 'Cores of each host.', (r) => r.size.cores),
    column('memory_gib', 'GiB', 'Memory of each host.', (r) => r.size.memoryGiB),
    column('disk', '', 'Disk profile of etcd.', (r) => r.size.disk),
    column(
      'run',
      '',
      '`probe`, `full`, or `estimate` for a size computed from the use in other runs.',
      (r) => r.run,
    ),
    column('thresholds', '', 'pass, fail or inconclusive.', (r) => THRESHOLDS_WORD[r.verdict]),
    column('cpu_used', '', 'Utilization of the busiest host.', (r) => r.use.cpu),
    column(
      'memory_used',
      '',
      'Utilization of the fullest host, including the reserve.',
      (r) => r.use.memory,
    ),
    column('disk_used', '', 'Share of busy time or of IOPS, if larger.', (r) => r.use.disk),
    column('chosen', '', '1 for the answer, else 0.', (r) => (r.chosen ? 1 : 0)),
    column('nodes', '', 'Nodes of the cluster.', (r) => r.nodes),
  ],
};

/** An estimate has one row, of which no run has judged the thresholds. */
export function rowsOf(result: SizeResult): readonly SizeRow[] {
  if (!result.isEstimate) return result.rows;
  const { size, use, verdict, cluster } = result;
  const nodes = cluster?.nodes ?? 0;
  return [{ size, run: 'estimate', verdict: 'undecided', use, chosen: verdict !== 'bad', nodes }];
}

export function sizeFile(sizes: readonly SizeResult[]): CsvFile {
  return csvFile(sizeTable, () => sizes.flatMap(rowsOf));
}
