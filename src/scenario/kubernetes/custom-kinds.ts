/** Reads a scenario's custom kinds, and resolves the names of kinds and resources. */

import {
  type CustomKind,
  findKind,
  isCrdName,
  isKindPattern,
  JOB_SET,
  kindIs,
  kindsWith,
  type ResourceName,
  resourceInfos,
  resourceNames,
} from '../../../spec/objects/index.ts';
import type { ObjectSetScenario } from '../../../spec/scenario/index.ts';
import type { CrdsValue } from '../fields/crds.ts';
import type { KubernetesValue } from '../fields/kubernetes.ts';
import type { ObjectSetValue } from '../fields/kubernetes-objects.ts';
import type { Checker } from '../reader/checker.ts';
import { nearestName } from '../syntax/nearest.ts';
import { OPERATOR_PRESETS } from './operator-presets.ts';

const CRD_NAME = 'PLURAL.GROUP in lower case, such as trainjobs.trainer.example.com';
const HOW_TO_DECLARE =
  'declare a custom kind in kubernetes.crds: { name: PLURAL.GROUP, kind: KIND }';

function kindOfCrd(crd: CrdsValue, path: string, checker: Checker): CustomKind[] {
  const { name, kind, scope, count } = crd;
  if (kind === undefined) return [];
  if (!isCrdName(name)) {
    checker.at(`${path}.name`, 'WT1006', `${kind} needs its CRD's name`, { expected: CRD_NAME });
    return [];
  }
  if (!/^[A-Z][A-Za-z0-9]*$/.test(kind)) {
    const expected = 'letters and digits that start with a capital, such as TrainJob';
    checker.at(`${path}.kind`, 'WT1006', `${kind} is not the name of a kind`, { expected });
  } else if (resourceInfos.some((info) => info.kind === kind)) {
    const hint = `omit kind here, and write kind: CustomResource, resource: ${name} in objects`;
    checker.at(`${path}.kind`, 'WT1011', `${kind} is a built-in kind`, { hint });
  }
  if (count !== 1)
    checker.at(`${path}.count`, 'WT1109', 'a kind has one CRD', { hint: 'remove it' });
  return [{ resource: name, kind, namespaced: scope === 'Namespaced' }];
}

/** The kinds of `crds`, and those that object sets name by their resource. */
export function declaredKinds(value: KubernetesValue, checker: Checker): CustomKind[] {
  const kinds: CustomKind[] = [];
  for (const [i, crd] of value.crds.entries()) {
    const path = `kubernetes.crds[${i}]`;
    for (const one of kindOfCrd(crd, path, checker)) {
      const same = kinds.find(
        ({ resource, kind }) => resource === one.resource || kind === one.kind,
      );
      if (same === undefined) kinds.push(one);
      else {
        const message = `${same.resource} (${same.kind}) is declared already`;
        checker.at(`${path}.kind`, 'WT1011', message, { hint: 'use unique names and kinds' });
      }
    }
  }
  for (const { preset } of value.operators) {
    const own = preset === undefined ? [] : OPERATOR_PRESETS[preset].kinds;
    kinds.push(...own.filter(({ resource }) => !kinds.some((one) => one.resource === resource)));
  }
  const owned = value.operators.flatMap(({ owns }) => owns);
  for (const set of [...value.objects, ...value.load.map(({ create }) => create), ...owned]) {
    const resource = set?.resource ?? '';
    if (isCrdName(resource) && !kinds.some((one) => one.resource === resource))
      kinds.push({ resource, kind: 'CustomResource', namespaced: true });
  }
  return kinds;
}

function notAChoice(text: string, path: string, names: readonly string[], checker: Checker): void {
  checker.at(path, 'WT1008', `\`${text}\` is not one of the choices`, {
    expected: `one of ${names.join(', ')}`,
    nearest: nearestName(text, names),
    hint: HOW_TO_DECLARE,
  });
}

export function kindOfSet(
  { kind, resource }: ObjectSetValue,
  path: string,
  checker: Checker,
): Pick<ObjectSetScenario, 'kind' | 'custom'> {
  const { customKinds } = checker;
  if (kind === 'CustomResource' && resource !== undefined) {
    const custom = findKind(customKinds, resource);
    if (custom === undefined) {
      const message = `${resource} is not the name of a CRD`;
      checker.at(`${path}.resource`, 'WT1006', message, { expected: CRD_NAME });
    }
    return { kind, custom };
  }
  if (kind === 'JobSet') return { kind: 'Job', custom: JOB_SET };
  const text: string = kind;
  if (kindIs(text, 'declarable')) return { kind: text };
  const custom = customKinds.find((one) => one.kind === text);
  const names = [...kindsWith('declarable'), JOB_SET.kind, ...customKinds.map((one) => one.kind)];
  if (custom === undefined) notAChoice(text, `${path}.kind`, [...new Set(names)], checker);
  return { kind: custom ? 'CustomResource' : 'Deployment', custom };
}

function knownResource(text: string, { customKinds }: Checker): ResourceName | undefined {
  const builtIn = resourceInfos.find(({ name, kind }) => name === text || kind === text);
  return builtIn?.name ?? findKind(customKinds, text)?.resource;
}

const allResources = ({ customKinds }: Checker): string[] => [
  ...customKinds.map(({ resource }) => resource),
  ...resourceNames,
];

/** Like `declaredResourceOf`, but the full name of a CRD declares its kind. */
export function resourceOf(text: string, path: string, checker: Checker): ResourceName {
  if (isCrdName(text) && knownResource(text, checker) === undefined) {
    const kind = { resource: text, kind: 'CustomResource', namespaced: true };
    checker.customKinds = [...checker.customKinds, kind];
  }
  return declaredResourceOf(text, path, checker);
}

/** A built-in or declared kind, by its name, its plural or its CRD's name. */
export function declaredResourceOf(text: string, path: string, checker: Checker): ResourceName {
  const found = knownResource(text, checker);
  if (found !== undefined) return found;
  const hint = /[.A-Z]/.test(text) ? HOW_TO_DECLARE : '';
  if (/^[A-Z]/.test(text)) {
    const kinds = [...checker.customKinds, ...resourceInfos].map(({ kind }) => kind);
    checker.unknown(path, `there is no kind ${text}`, text, kinds, hint);
  } else checker.unknown(path, `there is no resource ${text}`, text, allResources(checker), hint);
  return 'pods';
}

/** An entry of a webhook's rules, which can match kinds that the cluster does not have. */
export function ruleResourceOf(text: string, path: string, checker: Checker): ResourceName | '*' {
  if (text === '*' || isKindPattern(text)) return text;
  const found = knownResource(text, checker);
  if (found === undefined) notAChoice(text, path, [...allResources(checker), '*'], checker);
  return found ?? '*';
}

/** Writes out the CRD's name where a kubectl command has a declared kind or its plural. */
export function withCrdNames(command: string, checker: Checker): string {
  return command.replace(
    /\b(get|describe|delete|wait)(\s+)([\w.]+)/,
    (_, verb: string, space: string, type: string) =>
      `${verb}${space}${findKind(checker.customKinds, type)?.resource ?? type}`,
  );
}
