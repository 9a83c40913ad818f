/**
 * Models etcd's automatic compaction (`--auto-compaction-retention`); API servers request their
 * own. Only the leader's compactor runs.
 *
 * In periodic mode the interval is the retention, at most one hour, and revisions are recorded ten
 * times per interval. Once the retention has passed, and every interval after that, history is
 * compacted to the revision of one retention ago. In revision mode it compacts every 5 min and
 * keeps a set number of revisions.
 *
 * Sources: etcd server/etcdserver/api/v3compactor/{periodic,revision}.go.
 */
import { COMPACTOR_PERIOD_NS_MAX, REVISION_INTERVAL_NS } from '../../../spec/scenario/index.ts';
import type { EtcdShared } from '../shared.ts';

const NOTES = 10;

/** Starts automatic compaction. `compact` receives the number of revisions to keep. */
export function startAutoCompactor(
  { sim, scenario, keys }: EtcdShared,
  name: string,
  compact: (keepRevisions: number) => void,
): void {
  const { autoCompactionMode: mode, autoCompactionRetention: retention } = scenario;
  if (mode === 'off') return;
  const intervalNs = Math.min(retention, COMPACTOR_PERIOD_NS_MAX);
  const isPeriodic = mode === 'periodic';
  const everyNs = isPeriodic ? Math.ceil(intervalNs / NOTES) : REVISION_INTERVAL_NS;
  /** Revisions sampled during the last retention period, oldest first. */
  const noted = [keys.revision];
  let nextNs = sim.nowNs + retention;
  const type = sim.eventType(`${name}/autoCompaction`, () => {
    sim.schedule(everyNs, type);
    if (!isPeriodic) {
      compact(retention);
      return;
    }
    if (sim.nowNs >= nextNs) {
      compact(keys.revision - noted[0]);
      nextNs = sim.nowNs + intervalNs;
    }
    noted.push(keys.revision);
    if (noted.length > Math.round(retention / everyNs)) noted.shift();
  });
  sim.schedule(everyNs, type);
}
