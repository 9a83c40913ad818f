/** The short names for the hosts of the control plane: their number and their size. */

import { baselineSpeed } from '../fields/cpu-speed.ts';
import { etcdFields } from '../fields/etcd.ts';
import { controlPlaneFields } from '../fields/kubernetes.ts';
import { instanceNames, instanceType, spelledInstance } from '../hardware/instances.ts';
import type { DocumentNode, MapNode } from '../syntax/document.ts';
import { typosOf } from '../syntax/nearest.ts';
import { entriesAt, itemsAt, nodeAt, textAt } from '../syntax/nodes.ts';
import {
  type Expansion,
  type FieldValue,
  hasKubernetes,
  inGroups,
  type ShortName,
  ShortValueError,
} from './short-name.ts';
import { countOf, partsOf, quantityOf, readParts, required, withMegabytes } from './value-parts.ts';

const PLANE = 'kubernetes.controlPlane';
const MEMBERS_USUAL = 3;
const MEMBERS_MAX = Number(etcdFields.members.max);
const HOSTS_MAX = Math.max(MEMBERS_MAX, Number(controlPlaneFields.replicas.max));
const NUMBERED = /^(control-plane|etcd)\/(\d+)$/;

function isStacked(tree: MapNode): boolean {
  return hasKubernetes(tree) && textAt(tree, `${PLANE}.topology`) !== 'external';
}

/** The fields refuse a larger count later. */
function numbered(kind: string, count: number): string[] {
  return Array.from({ length: Math.min(count, HOSTS_MAX) }, (_, i) => `${kind}/${i}`);
}

export function planeHosts(tree: MapNode): string[] {
  if (!hasKubernetes(tree)) return [];
  return numbered('control-plane', Number(textAt(tree, `${PLANE}.replicas`)) || 1);
}

export function memberNames(tree: MapNode): string[] {
  const written = textAt(tree, 'etcd.members');
  const follows = written === 'auto' && isStacked(tree);
  return numbered('etcd', follows ? planeHosts(tree).length : Number(written) || MEMBERS_USUAL);
}

/** The host of each etcd member, in their order. */
export function memberHosts(tree: MapNode): string[] {
  const planes = isStacked(tree) ? planeHosts(tree) : [];
  const shared = textAt(tree, 'etcd.placement') === 'shared' ? 'host/0' : undefined;
  return memberNames(tree).map(
    (name, i) => textAt(tree, `etcd.overrides.${name}.host`) || (shared ?? planes[i] ?? name),
  );
}

function listedHosts(tree: MapNode): string[] {
  return itemsAt(tree, 'hosts').map((host) => textAt(host, 'name'));
}

/** Sets fields of every host of the control plane and of etcd, wherever the scenario has them. */
function onEveryHost(tree: MapNode, fields: Expansion): Expansion {
  const planes = planeHosts(tree);
  const listed = listedHosts(tree);
  const own = [...planes, ...memberHosts(tree)].filter(
    (host) => listed.includes(host) || !planes.includes(host),
  );
  const groups = [...(planes.length > 0 ? [PLANE] : []), ...own.map((host) => `hosts.+${host}`)];
  return inGroups(groups, fields);
}

/** Drops the entries beyond `count`. If each of `before` has an entry, new ones copy the last. */
function resized(
  entries: Readonly<Record<string, DocumentNode>>,
  before: readonly string[],
  count: number,
): Record<string, FieldValue> {
  const last = before[before.length - 1];
  const [, kind] = NUMBERED.exec(last) ?? [];
  const removed = before.slice(count);
  const kept = Object.entries(entries).filter(([name]) => !removed.includes(name));
  if (!before.every((name) => name in entries)) return Object.fromEntries(kept);
  const added = numbered(kind, count)
    .slice(before.length)
    .map((name) => {
      const renumbered = (key: string): string | undefined => {
        const [, of] = NUMBERED.exec(textAt(entries[last], key)) ?? [];
        return of && name.replace(kind, of);
      };
      const copy = entriesAt(entries[last]);
      return [name, { ...copy, name: renumbered('name'), host: renumbered('host') ?? copy.host }];
    });
  return Object.fromEntries([...kept, ...added]);
}

/** External etcd keeps its members. */
export function hostCount(tree: MapNode, count: number): Expansion {
  if (count > MEMBERS_MAX && (isStacked(tree) || !hasKubernetes(tree))) {
    const hint =
      'every member must receive each write. Use 3 or 5 hosts, and make the rest workers';
    throw new ShortValueError(`etcd should have at most ${MEMBERS_MAX} members`, { hint });
  }
  const fields: Record<string, FieldValue> = {};
  if (hasKubernetes(tree)) {
    fields[`${PLANE}.replicas`] = count;
    for (const component of ['kubeAPIServer', 'kubeScheduler', 'kubeControllerManager']) {
      const path = `kubernetes.${component}.replicas`;
      if (nodeAt(tree, path) !== undefined) fields[path] = null;
    }
  }
  if (isStacked(tree) || !hasKubernetes(tree)) {
    fields['etcd.members'] = count;
    fields['etcd.overrides'] = resized(entriesAt(tree, 'etcd.overrides'), memberNames(tree), count);
  }
  const hosts = Object.fromEntries(itemsAt(tree, 'hosts').map((one) => [textAt(one, 'name'), one]));
  const before = hasKubernetes(tree) ? planeHosts(tree) : memberNames(tree);
  return { ...fields, hosts: Object.values(resized(hosts, before, count)) };
}

/** Other words for the hosts of the control plane. */
export const HOST_WORDS = ['host', 'hosts', 'master', 'masters', 'server', 'servers'];
const OF_HOSTS = [...HOST_WORDS, 'controlPlane', 'cp', 'per'];

export const HOSTS: ShortName = {
  name: 'hosts',
  examples: ['5'],
  description: 'control-plane hosts, each with an etcd member',
  guesses: [
    ...HOST_WORDS,
    'members',
    'controlPlane',
    'controlPlanes',
    'controlPlaneNodes',
    'controlPlaneReplicas',
    'masterNodes',
  ],
  qualifiers: ['count', 'num', 'number'],
  comesFirst: true,
  expand: (text, { tree }) => hostCount(tree, countOf(text, ...HOST_WORDS)),
};

/** Sets fields of etcd's disks. A member can use a disk of its host, which then gets them. */
export function onEveryDisk(tree: MapNode, fields: Expansion): Expansion {
  const ofHosts = itemsAt(tree, 'hosts').flatMap((host, i) =>
    memberHosts(tree).includes(textAt(host, 'name'))
      ? itemsAt(host, 'disks').map((_, disk) => `hosts[${i}].disks[${disk}]`)
      : [],
  );
  const isUsed = textAt(tree, 'etcd.disk') !== '' || textAt(tree, 'etcd.disk.use') !== '';
  return inGroups(isUsed ? ofHosts : ['etcd.disk', ...ofHosts], fields);
}

export const INSTANCE: ShortName = {
  name: 'instance',
  examples: ['m5.xlarge', 'n2-standard-4', 'Standard_D4s_v5'],
  description: 'instance type of those hosts; a burstable one runs at its baseline',
  guesses: ['instanceType', 'machine', 'machineType', 'vm', 'vmSize', 'flavor'],
  qualifiers: OF_HOSTS,
  comesFirst: true,
  expand(text, { tree, hasFormerDefaults }) {
    const instance = spelledInstance(text);
    const type = instanceType(instance);
    if (type === null) {
      // Another family is other hardware, however similar its name is.
      const familyOf = (name: string): string => name.toLowerCase().replace(/\.[^.]*$/, '');
      const ofFamily = instanceNames().filter((name) => familyOf(name) === familyOf(text));
      throw new ShortValueError(`there is no instance type \`${text}\``, {
        found: text,
        typos: typosOf(text, ofFamily),
        hint: 'give only the name of the type; for other hosts, set cores and memory',
      });
    }
    const { cores, memoryGiB, cpuBaseline } = type;
    return {
      ...onEveryDisk(tree, { instance }),
      ...onEveryHost(tree, {
        cores,
        memory: `${memoryGiB}GiB`,
        ...(cpuBaseline < 1 && { cpuSpeed: hasFormerDefaults ? cpuBaseline : baselineSpeed(type) }),
      }),
    };
  },
};

const CORE_WORDS = ['core', 'cores', 'cpu', 'cpus', 'vcpu', 'vcpus'];

export const CORES: ShortName = {
  name: 'cores',
  examples: ['4'],
  description: 'vCPUs of each host',
  guesses: CORE_WORDS,
  qualifiers: OF_HOSTS,
  expand: (text, { tree }) =>
    onEveryHost(tree, { cores: quantityOf(text, 'number', ...CORE_WORDS) }),
};

export const MEMORY: ShortName = {
  name: 'memory',
  examples: ['16GiB'],
  description: 'memory of each host',
  guesses: ['ram', 'mem'],
  qualifiers: OF_HOSTS,
  units: [
    ['GiB', 0.5, 511],
    ['MiB', 512, 2e6],
  ],
  expand(text, { tree }) {
    const memory = readParts(withMegabytes(partsOf(text)), (parts) => {
      parts.skip('ram', 'memory');
      // A bare number is bytes, of which the field refuses too few.
      return parts.one('size', 'the memory') ?? parts.one('number', 'the memory');
    });
    return onEveryHost(tree, { memory: required(memory, 'a size') });
  },
};
