/** User identities that several components share. */
import type { User } from './api.ts';

/**
 * Returns the user of kubeadm's admin.conf since 1.29 (KEP-4214). API Priority and Fairness applies
 * to it as to any other user.
 */
export function clusterAdmin(agent: string): User {
  const groups = ['kubeadm:cluster-admins', 'system:authenticated'];
  return { name: 'kubernetes-admin', groups, agent, authentication: 'x509' };
}
