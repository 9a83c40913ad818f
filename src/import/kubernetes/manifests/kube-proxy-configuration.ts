/** Reads a KubeProxyConfiguration. Defaults: pkg/proxy/apis/config/v1alpha1/defaults.go. */

import type { Read } from '../../reader/rules.ts';
import { duration, text } from '../../reader/values.ts';
import { compact, type JsonMap, unless } from '../../text/json.ts';
import type { NoteTaker } from '../tally.ts';
import { ANY_OBJECT } from './metadata.ts';
import { CLIENT_CONNECTION, rateLimitOf } from './program-settings.ts';

const PERIODS = { minSyncPeriod: duration, syncPeriod: duration };

export const PROXY_CONFIGURATION = {
  ...ANY_OBJECT,
  mode: text,
  iptables: PERIODS,
  ipvs: PERIODS,
  nftables: PERIODS,
  clientConnection: CLIENT_CONNECTION,
};

export type ProxyManifest = Read<typeof PROXY_CONFIGURATION>;

export function kubeProxyOf(value: ProxyManifest, note: NoteTaker): JsonMap {
  const mode = value.mode || 'iptables';
  const periods = mode === 'iptables' || mode === 'ipvs' || mode === 'nftables' ? value[mode] : {};
  return compact({
    mode: unless('iptables', mode),
    // The default of 1 s does not apply to ipvs.
    minSyncPeriod: periods?.minSyncPeriod ?? (mode === 'ipvs' ? '0s' : undefined),
    syncPeriod: periods?.syncPeriod,
    ...rateLimitOf(value.clientConnection ?? {}, note),
  });
}
