/** A network fault acts between hosts, so it cannot separate processes that share one. */
import type { FaultAction } from '../../../spec/scenario/index.ts';
import type { CheckContext, FaultWorldNames } from './verb.ts';

const isMember = (name: string): boolean => name.startsWith('etcd/');
const isComponent = (name: string): boolean => /^kube-(?!proxy)/.test(name);

/** The hosts that a target can be on. Which replica leads is not known before the run. */
function hostsOf(target: string, { etcd, kubernetes }: FaultWorldNames): string[] {
  const components = [kubernetes?.apiServer, kubernetes?.scheduler, kubernetes?.controllerManager];
  const all = [...etcd.members, ...components.flatMap((one) => one?.replicas ?? [])];
  const [program] = target.split('/');
  const named = all.filter(({ name }) => name === target);
  const found = named.length > 0 ? named : all.filter(({ name }) => name.startsWith(`${program}/`));
  return found.map(({ host }) => host);
}

/** Refuses a fault between processes that would also cut others, or leave the named ones joined. */
export function checkSharedHosts(
  action: FaultAction,
  { names, path, checker }: CheckContext,
): void {
  const pair = 'between' in action ? action.between.map((name) => [name]) : [];
  const groups = 'groups' in action ? action.groups : pair;
  if (!groups.flat().every((name) => isMember(name) || isComponent(name))) return;
  const hosts = groups.map((group) => group.flatMap((name) => hostsOf(name, names)));
  const ofMembers = names.etcd.members.map(({ host }) => host);
  const isShared = groups.some((group, i) => {
    const taken = [...ofMembers, ...hosts.filter((_, j) => j !== i).flat()];
    const own = group.filter(isComponent).flatMap((name) => hostsOf(name, names));
    return own.some((host) => taken.includes(host));
  });
  if (!isShared) return;
  const message = 'a network fault acts between hosts, and these processes share theirs';
  const hint =
    'name the hosts, set kubernetes.controlPlane.topology to external, or stop one component ' +
    'with a fault such as `pause: etcd/all`';
  checker.refuse(path, 'WT1109', message, { hint });
}
