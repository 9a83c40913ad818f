/** The hosts of the control plane and of etcd. */
import type { HostScenario, Scenario } from '../../../spec/scenario/index.ts';

export function serverHosts({ hosts, etcd, kubernetes }: Scenario): HostScenario[] {
  const { apiServer, scheduler, controllerManager } = kubernetes ?? {};
  const replicas = [apiServer, scheduler, controllerManager].flatMap((one) => one?.replicas ?? []);
  const servers = [...replicas, ...etcd.members, ...etcd.joining];
  return hosts.filter(({ name }) => servers.some(({ host }) => host === name));
}
