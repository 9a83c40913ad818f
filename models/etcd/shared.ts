/**
 * Holds what all members of an etcd cluster share: the run, the settings, the log's contents and
 * the requests.
 */

import type { ModelContext } from '../../engine/resource/index.ts';
import type { EtcdScenario } from '../../spec/scenario/index.ts';
import type { Credentials, Host } from '../machine/index.ts';
import type { Network } from '../network/index.ts';
import type { LeaseTable } from './lease/lease-table.ts';
import type { ProposalTable } from './proposals.ts';
import type { RequestTable } from './requests.ts';
import type { KeyContents } from './storage/contents.ts';
import type { KeySpace } from './storage/mvcc.ts';
import type { EtcdFeatures } from './versions.ts';
import type { WatchChunks } from './watch/watch-chunks.ts';
import type { WatchHistories } from './watch/watch-history.ts';

export interface EtcdShared extends ModelContext {
  readonly scenario: EtcdScenario;
  readonly features: EtcdFeatures;
  readonly hosts: ReadonlyMap<string, Host>;
  readonly network: Network;
  /** If null, certificates never expire. */
  readonly credentials: Credentials | null;
  readonly keys: KeySpace;
  readonly contents: KeyContents;
  readonly leases: LeaseTable;
  readonly histories: WatchHistories;
  readonly chunks: WatchChunks;
  readonly proposals: ProposalTable;
  readonly requests: RequestTable;
  /** `5 s + 2 x election timeout` (etcd server/config/config.go `ReqTimeout`). */
  readonly requestTimeoutNs: number;
  /** --watch-progress-notify-interval. */
  readonly progressNotifyNs: number;
  /** Called when the first member applies a proposal. */
  readonly onApplied: (proposedNs: number) => void;
}

export type OwnShared = Omit<EtcdShared, 'features'> & { features: EtcdFeatures };

/** Copies field by field. With a spread, a later run would make V8 optimize the model again. */
export function ownCopy(shared: EtcdShared): OwnShared {
  return {
    sim: shared.sim,
    metrics: shared.metrics,
    constants: shared.constants,
    scenario: shared.scenario,
    features: shared.features,
    hosts: shared.hosts,
    network: shared.network,
    credentials: shared.credentials,
    keys: shared.keys,
    contents: shared.contents,
    leases: shared.leases,
    histories: shared.histories,
    chunks: shared.chunks,
    proposals: shared.proposals,
    requests: shared.requests,
    requestTimeoutNs: shared.requestTimeoutNs,
    progressNotifyNs: shared.progressNotifyNs,
    onApplied: shared.onApplied,
  };
}

/**
 * Whether a mutual TLS handshake succeeds. Certificates are not checked again on an open connection
 * (crypto/tls, `--client-cert-auth`, `--peer-client-cert-auth`).
 */
export function acceptsHandshake(
  { credentials }: EtcdShared,
  client: { readonly host: string; readonly certificate: string },
  server: { readonly host: string; readonly certificate: string },
): boolean {
  if (credentials === null || !credentials.isUsed) return true;
  const isTrusted = credentials.isGood(server.certificate, credentials.wallNs(client.host));
  return isTrusted && credentials.isGood(client.certificate, credentials.wallNs(server.host));
}
