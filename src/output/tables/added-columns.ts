/** Keeps each released column in its place in the tables whose columns depend on the results. */

/**
 * The figures of points.csv and the metrics of runs.csv that 0.8.0 lacks, oldest first. Append a
 * new one.
 */
export const ADDED: { readonly figures: readonly string[]; readonly metrics: readonly string[] } = {
  figures: [
    'elections_per_day',
    'daily_pause',
    'lease_stalls_per_day',
    'operator_leases_lost',
    'list_mean',
    'apiserver_call_share',
  ],
  metrics: ['wavetank_etcd_elections_per_day'],
};

export interface NamedColumns<Column> {
  /** The figure or metric that the columns show. */
  readonly source: string;
  readonly columns: readonly Column[];
}

/** Moves the columns of added sources to the end, in the order of `added`. */
export function withAddedLast<Column>(
  groups: readonly NamedColumns<Column>[],
  added: readonly string[],
): Column[] {
  const released = groups.filter(({ source }) => !added.includes(source));
  const later = added.flatMap((name) => groups.filter(({ source }) => source === name));
  return [...released, ...later].flatMap(({ columns }) => columns);
}
