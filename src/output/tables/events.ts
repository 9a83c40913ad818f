/** events.csv: one row per event, such as elections, faults, crashes and alarms. */
import { compareText } from '../../../engine/core/index.ts';
import type { EventRow } from '../../../engine/metrics/index.ts';
import { column, type ResultTable, seconds } from '../csv.ts';
import { type OutputInput, type RunRowKey, runColumns } from './shared.ts';

interface Row extends RunRowKey {
  readonly event: EventRow;
}

export const eventsTable: ResultTable<Row> = {
  file: 'events.csv',
  description: 'Notable events in each run: faults, elections, crashes, restarts, alarms.',
  order: 'point, replication, time, kind, subject',
  columns: [
    ...runColumns<Row>(),
    column('time_s', 's', 'Simulated time from the start of the run.', (r) =>
      seconds(r.event.timeNs),
    ),
    column('kind', '', 'Kind of event.', (r) => r.event.kind),
    column('subject', '', 'The affected component, e.g. `etcd/1`.', (r) => r.event.subject),
    column('detail', '', 'Description of the event.', (r) => r.event.detail),
  ],
};

export function* eventsRows(input: OutputInput): Generator<Row> {
  for (const { point, replication, metrics } of input.results) {
    const events = [...metrics.events].sort(
      (a, b) =>
        a.timeNs - b.timeNs || compareText(a.kind, b.kind) || compareText(a.subject, b.subject),
    );
    for (const event of events) yield { point, replication, event };
  }
}
