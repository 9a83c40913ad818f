/**
 * The flags and configuration fields of the components, under the names that the components give
 * them: `heartbeat-interval`, `kubeAPIQPS`, `kube-scheduler.kube-api-qps`.
 */

import { NS_PER_MS } from '../../../engine/core/index.ts';
import { hasFlag, NODE_FIELD_NAMES } from '../../../spec/limits/index.ts';
import { minorVersion } from '../../../spec/objects/index.ts';
import type { Scenario } from '../../../spec/scenario/index.ts';
import { valueOfUnit } from '../../../spec/units/index.ts';
import { etcdFlags } from '../components/etcd-flags.ts';
import { COMPONENT_OF_FIELD, flagNamesOf } from '../components/kubernetes-flags.ts';
import { kubernetesFields } from '../fields/kubernetes.ts';
import { scenarioGroup } from '../fields/scenario.ts';
import { allPaths } from '../help/explain.ts';
import type { Field } from '../schema/field.ts';
import type { MapNode } from '../syntax/document.ts';
import { fold } from '../syntax/nearest.ts';
import { itemsAt, nodeAt, textAt } from '../syntax/nodes.ts';

export interface ComponentSetting {
  readonly component: string;
  /** As the component spells it. */
  readonly name: string;
  /** The flag that sets this field of a configuration file. */
  readonly flag?: string;
  /** `[]` stands for every item of a list. */
  readonly path: string;
  /** The unit of a plain number, if the real flag takes no other. */
  readonly unit?: 'ms' | 'bytes' | 's';
  /** kube-proxy reads it only in this mode. */
  readonly mode?: string;
}

interface Component {
  /** Other names, which can start the name of a setting. */
  readonly aliases: readonly string[];
  /** A scenario has the component if it has this field. Every scenario has etcd. */
  readonly needs?: string;
}

const KUBERNETES = 'kubernetes';
const AUTOSCALER = 'kubernetes.clusterAutoscaler';
const PROGRAMS: Readonly<Record<string, Component>> = {
  etcd: { aliases: [] },
  'kube-apiserver': { aliases: ['apiserver'], needs: KUBERNETES },
  'kube-controller-manager': { aliases: ['controller-manager', 'kcm'], needs: KUBERNETES },
  'kube-scheduler': { aliases: ['scheduler'], needs: KUBERNETES },
  'cloud-controller-manager': { aliases: ['ccm'], needs: 'kubernetes.cloudControllerManager' },
  kubelet: { aliases: [], needs: KUBERNETES },
  'kube-proxy': { aliases: ['proxy'], needs: KUBERNETES },
  'cluster-autoscaler': { aliases: ['autoscaler'], needs: AUTOSCALER },
};

/** The groups whose fields have the names of a real configuration file. */
const CONFIGURATIONS: ReadonlyArray<readonly [group: string, component: string]> = [
  ['kubernetes.nodeGroups[].kubelet.', 'kubelet'],
  ['kubernetes.nodeGroups[].kubeProxy.', 'kube-proxy'],
  ['kubernetes.kubeScheduler.config.profiles[].', 'kube-scheduler'],
  ['kubernetes.kubeScheduler.config.', 'kube-scheduler'],
];

/** Each has its own sync periods in kube-proxy's configuration. The first is the default. */
const PROXY_MODES = ['iptables', 'ipvs', 'nftables'];

function etcdUnit(flag: string): ComponentSetting['unit'] {
  if (flag === 'heartbeat-interval' || flag === 'election-timeout') return 'ms';
  return flag.endsWith('-bytes') ? 'bytes' : undefined;
}

function ofField(path: string, { type, flag = '' }: Field): ComponentSetting[] {
  if (['group', 'list', 'map'].includes(type)) return [];
  const [group, component] = CONFIGURATIONS.find(([start]) => path.startsWith(start)) ?? [];
  if (group !== undefined && component !== undefined) {
    const own = path.slice(group.length);
    const real = Object.hasOwn(NODE_FIELD_NAMES, own) ? NODE_FIELD_NAMES[own] : own;
    const modes = component === 'kube-proxy' && /syncPeriod$/i.test(own) ? PROXY_MODES : [];
    return [
      { component, name: real, path, ...(flag.startsWith('--') && { flag: flag.slice(2) }) },
      ...modes.map((mode) => ({ component, name: `${mode}.${own}`, path, mode })),
    ];
  }
  if (path.startsWith(AUTOSCALER) && flag.startsWith('--')) {
    const unit = flag.endsWith('-sec') ? 's' : undefined;
    return [{ component: 'cluster-autoscaler', name: flag.slice(2), path, unit }];
  }
  const [, variable] = /^environment variable (\w+)$/.exec(flag) ?? [];
  const owner = COMPONENT_OF_FIELD[path.split('.')[1]];
  return variable && owner ? [{ component: owner, name: variable, path }] : [];
}

export function componentSettings(): ComponentSetting[] {
  return [
    ...[...etcdFlags.keys()].map((name) => ({
      component: 'etcd',
      name,
      path: `etcd.extraArgs.${name}`,
      unit: etcdUnit(name),
    })),
    ...Object.entries(COMPONENT_OF_FIELD).flatMap(([field, component]) =>
      flagNamesOf(component!).map((name) => ({
        component: component!,
        name,
        path: `kubernetes.${field}.extraArgs.${name}`,
      })),
    ),
    ...allPaths(scenarioGroup).flatMap(({ path, field }) => ofField(path, field)),
  ];
}

export function namesOfComponent(component: string): string[] {
  return [component, ...PROGRAMS[component].aliases];
}

/** Flags of one word that the models read. Others, such as --version, are words for anything. */
const PLAIN_NAMES = ['controllers', 'parallelism', 'mode'];

function needsComponent({ name }: ComponentSetting): boolean {
  return /^[a-z]+$/.test(name) && !PLAIN_NAMES.includes(name);
}

/** The settings that a name can mean, in any case. It can start with the name of a component. */
export function settingsNamed(written: string): ComponentSetting[] {
  const all = componentSettings();
  const wanted = fold(written);
  const bare = all.filter(
    (one) => !needsComponent(one) && [one.name, one.flag ?? one.name].map(fold).includes(wanted),
  );
  // Flags are in lower case, so a capital letter in the right place names a configuration field.
  const exact = bare.filter(({ name }) => name === written && /[A-Z]/.test(name));
  if (bare.length > 0) return exact.length > 0 ? exact : bare;
  return all.filter(({ component, name, flag = name }) =>
    namesOfComponent(component).some((start) =>
      [name, flag, name.replace('clientConnection.', '')].some(
        (end) => fold(start + end) === wanted,
      ),
    ),
  );
}

const CONTROL_PLANE = [
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
  'cloud-controller-manager',
];

/** If several components share a name, those of the control plane whose version has it get it. */
export function sharing(
  present: readonly ComponentSetting[],
  version: string,
): readonly ComponentSetting[] {
  if (present.length === 1) return present;
  return present.filter(
    ({ component, name }) =>
      CONTROL_PLANE.includes(component) && hasFlag(component, name, minorVersion(version)),
  );
}

/** The settings of a scenario's components that a name sets. Empty if that is unclear. */
export function settingsIn(tree: MapNode, name: string): readonly ComponentSetting[] {
  const present = settingsNamed(name).filter((one) => isInScenario(one, tree));
  return sharing(
    present,
    textAt(tree, 'kubernetes.version') || `${kubernetesFields.version.default}`,
  );
}

export function isInScenario({ component }: ComponentSetting, tree: MapNode): boolean {
  const { needs } = PROGRAMS[component];
  return needs === undefined || nodeAt(tree, needs) !== undefined;
}

/** The same for a resolved scenario. */
export function isRunIn({ component }: ComponentSetting, { kubernetes }: Scenario): boolean {
  if (component === 'cloud-controller-manager') return Boolean(kubernetes?.cloud);
  if (component === 'cluster-autoscaler') return Boolean(kubernetes?.autoscaler);
  return component === 'etcd' || kubernetes !== null;
}

/** A field of a list is set in every item. */
export function pathsOf({ path, mode }: ComponentSetting, tree: MapNode): string[] {
  const [list, field] = path.split('[]');
  if (field === undefined) return [path];
  const items = Math.max(1, itemsAt(tree, list).length);
  const applies = (i: number): boolean =>
    mode === undefined ||
    mode === (textAt(itemsAt(tree, list)[i], 'kubeProxy.mode') || PROXY_MODES[0]);
  return Array.from({ length: items }, (_, i) => i)
    .filter(applies)
    .map((i) => `${list}[${i}]${field}`);
}

/** Converts 500ms or 8GiB for a flag that takes a plain number. Any other text stays as it is. */
export function inOwnUnit({ unit }: ComponentSetting, text: string): string {
  const isPlain = /^-?\d+$/.test(text);
  if (unit === 's') return isPlain ? `${text}s` : text;
  if (unit === undefined || isPlain) return text;
  const value =
    unit === 'ms' ? valueOfUnit('duration', text) / NS_PER_MS : valueOfUnit('bytes', text);
  if (Number.isNaN(value)) return text;
  // etcd refuses a fraction of a millisecond.
  return `${unit === 'ms' ? value : Math.round(value)}`;
}
