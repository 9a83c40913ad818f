/**
 * Records nodes whose kube-proxy knows of a change and has long not written it to the kernel. The
 * main signal of endpoints ends where a proxy learns of a change, so it does not see this delay.
 */
import { HealthTrack, type Metrics } from '../../../engine/metrics/index.ts';
import type { ServiceTable } from './proxy-tables.ts';

/** The default syncPeriod. One iptables sync of a large cluster can take several seconds. */
const BEHIND_NS_MAX = 30e9;

interface Proxies {
  readonly nodes: number;
  /** Sequence number of the first change that they have not written. */
  readonly cursor: number;
}

export function watchProxies(
  { health }: Metrics,
  table: ServiceTable,
  strata: readonly Proxies[],
): void {
  const track = new HealthTrack('endpoints', 'kube-proxy');
  const waiting = new Map<Proxies, { readonly cursor: number; readonly sinceNs: number }>();
  let wasBehind = false;
  health.onRow((nowNs) => {
    let [wanted, behind] = [0, 0];
    for (const proxies of strata) {
      const { nodes, cursor } = proxies;
      const known = waiting.get(proxies);
      wanted += nodes;
      if (cursor >= table.next) waiting.delete(proxies);
      else if (known?.cursor !== cursor) waiting.set(proxies, { cursor, sinceNs: nowNs });
      else if (nowNs - known.sinceNs > BEHIND_NS_MAX) behind += nodes;
    }
    wasBehind ||= behind > 0;
    track.set(nowNs, {
      state: behind > 0 ? 'degraded' : 'healthy',
      value: wanted - behind,
      wanted,
    });
  });
  health.add((window) => (wasBehind ? track.record(window) : []));
}
