/** Produces all CSV files of a result, in chunks or whole. */

import { type CellTable, cellTable, csvChunks, type ResultTable } from './csv.ts';
import {
  availabilityEstimatesTable,
  availabilityTable,
  windowsTable,
} from './tables/availability.ts';
import { constantsRows, constantsTable } from './tables/constants.ts';
import { demandRows, demandTable } from './tables/demand.ts';
import { estimatesRows, estimatesTable } from './tables/estimates.ts';
import { eventsRows, eventsTable } from './tables/events.ts';
import { histogramsRows, histogramsTable } from './tables/histograms.ts';
import { metricsRows, metricsTable } from './tables/metrics.ts';
import { outagesRows, outagesTable } from './tables/outages.ts';
import { podsRows, podsTable } from './tables/pods.ts';
import { PointRows, pointsTable } from './tables/points.ts';
import { resourcesRows, resourcesTable } from './tables/resources.ts';
import { runsTable, runsTableOf } from './tables/runs.ts';
import type { OutputInput } from './tables/shared.ts';
import { pointsWithRuns } from './tables/shared.ts';
import { stagesRows, stagesTable } from './tables/stages.ts';
import { summaryTable, summaryTableOf } from './tables/summary.ts';
import { thresholdsRows, thresholdsTable } from './tables/thresholds.ts';
import { timelineRows, timelineTable, timelineTableOf } from './tables/timeline.ts';
import { timeseriesRows, timeseriesTable } from './tables/timeseries.ts';
import { workloadsRows, workloadsTable } from './tables/workloads.ts';

export interface CsvFile {
  readonly name: string;
  /** Yields the text in chunks. Each call starts from the beginning. */
  chunks(): Iterable<string>;
  /** Returns the same table as typed cells. */
  cells(): CellTable;
}

/** The parts of a table that the generated reference documents, independent of the row type. */
export type TableShape = Pick<ResultTable<never>, 'file' | 'description' | 'order' | 'columns'>;

/** The output tables, in the order in which they are presented. */
export const tables: readonly TableShape[] = [
  runsTable,
  estimatesTable,
  metricsTable,
  thresholdsTable,
  stagesTable,
  resourcesTable,
  podsTable,
  outagesTable,
  eventsTable,
  timeseriesTable,
  histogramsTable,
  constantsTable,
  summaryTable,
  workloadsTable,
  demandTable,
  timelineTable,
  pointsTable,
  availabilityEstimatesTable,
  availabilityTable,
  windowsTable,
];

/**
 * Returns the CSV files of a result. `input.results` must be sorted by point and replication. The
 * set of files is fixed, plus pods.csv for Kubernetes. A file without rows still has its header.
 */
export function csvFiles(input: OutputInput): CsvFile[] {
  const hasPods = input.points.some(({ scenario }) => scenario.kubernetes !== null);
  return [
    runsFile(input),
    csvFile(estimatesTable, () => estimatesRows(input)),
    csvFile(metricsTable, () => metricsRows(input)),
    csvFile(thresholdsTable, () => thresholdsRows(input.summary.points)),
    csvFile(stagesTable, () => stagesRows(input)),
    csvFile(resourcesTable, () => resourcesRows(input)),
    ...(hasPods ? [csvFile(podsTable, () => podsRows(input))] : []),
    csvFile(outagesTable, () => outagesRows(input)),
    csvFile(eventsTable, () => eventsRows(input)),
    csvFile(timeseriesTable, () => timeseriesRows(input)),
    csvFile(histogramsTable, () => histogramsRows(input)),
    csvFile(constantsTable, () => constantsRows(input)),
    csvFile(summaryTableOf(input), () => input.results),
    csvFile(workloadsTable, () => workloadsRows(input)),
    csvFile(demandTable, () => demandRows(input)),
    timelineFile(input),
    pointsFile(input),
  ];
}

export function csvFile<Row>(table: ResultTable<Row>, rows: () => Iterable<Row>): CsvFile {
  return {
    name: table.file,
    chunks: () => csvChunks(table, rows()),
    cells: () => cellTable(table, rows()),
  };
}

/** For a file whose columns depend on the results. */
function lazyFile(name: string, file: () => CsvFile): CsvFile {
  return { name, chunks: () => file().chunks(), cells: () => file().cells() };
}

function runsFile(input: OutputInput): CsvFile {
  return lazyFile(runsTable.file, () => {
    const { table, rows } = runsTableOf(input);
    return csvFile(table, () => rows);
  });
}

export function pointsFile(input: OutputInput): CsvFile {
  return lazyFile(pointsTable.file, () => {
    const found = new PointRows(input.points);
    for (const [one, runs] of pointsWithRuns(input))
      found.add(one, runs, input.points[one.point].scenario);
    return csvFile(found.table(), () => found.rows);
  });
}

/** Returns runs.csv as one string, as `-o csv` prints it. */
export function runsCsv(input: OutputInput): string {
  return csvText(runsFile(input));
}

function timelineFile(input: OutputInput): CsvFile {
  return csvFile(timelineTableOf(input), () => timelineRows(input));
}

export function timelineCsv(input: OutputInput): string {
  return csvText(timelineFile(input));
}

/** The whole text of a CSV file. */
export function csvText(csv: CsvFile): string {
  return [...csv.chunks()].join('');
}
