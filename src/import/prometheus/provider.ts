/** Adds `kubernetes.provider` from the API server's build, and says where the value is from. */

import { providerOfBuild } from '../configuration/provider.ts';
import type { ClusterImport } from '../dump/import-cluster.ts';
import { apiServerBuild } from './control-plane.ts';
import type { Draft } from './draft.ts';
import { hasEtcd } from './etcd-part.ts';
import type { Questions } from './questions.ts';

const PATH = 'kubernetes.provider';
const EFFECT = '`size` and `capacity` use its published limits.';

export function addProvider(draft: Draft, ask: Questions, dump: ClusterImport | undefined): void {
  const build = apiServerBuild(ask);
  // EKS and GKE do not serve the metrics of etcd, but their builds on other hosts do.
  const provider = dump?.hasOwnControlPlane || hasEtcd(ask) ? undefined : providerOfBuild(build);
  if (provider !== undefined) draft.put(PATH, provider, `From the API server's build. ${EFFECT}`);
  else if (draft.get(PATH) !== undefined)
    draft.comment(PATH, `From the nodes' builds and labels. ${EFFECT}`);
}
