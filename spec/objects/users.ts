/** User identities that several components share. */
import type { User } from './api.ts';

/**
 * Whom the admin.conf of kubeadm speaks for since 1.29 (KEP-4214): priority and fairness holds for
 * them as for anybody.
 */
export function clusterAdmin(agent: string): User {
  const groups = ['kubeadm:cluster-admins', 'system:authenticated'];
  return { name: 'kubernetes-admin', groups, agent, authentication: 'x509' };
}
