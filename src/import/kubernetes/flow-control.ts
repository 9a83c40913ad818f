/** Imports the FlowSchemas and priority levels that the API server does not create itself. */

import { resourceInfos } from '../../../spec/objects/index.ts';
import { NOWHERE } from '../diagnostics.ts';
import { at, compact, type Json, type JsonMap, listOf, numberOf, textOf } from './json.ts';
import { simulatedResources, textList } from './resource-rules.ts';
import type { ImportTally } from './tally.ts';

/** Annotation of the objects that the API server maintains (pkg/apis/flowcontrol/bootstrap). */
const BOOTSTRAP = 'apf.kubernetes.io/autoupdate-spec';

function isBootstrap(value: JsonMap): boolean {
  return at(value, 'metadata', 'annotations', BOOTSTRAP) === 'true';
}

/** All priority levels of type Exempt map to the scenario's single `exempt` level. */
function isExempt(level: JsonMap): boolean {
  return at(level, 'spec', 'type') === 'Exempt';
}

export function priorityLevelsOf(
  values: readonly JsonMap[],
  tally: ImportTally,
): readonly JsonMap[] {
  const kind = 'PriorityLevelConfiguration';
  return values.flatMap((value) => {
    const limited = at(value, 'spec', 'limited');
    if (isBootstrap(value)) {
      tally.skipped(kind, 'the API server creates it');
      return [];
    }
    tally.used(kind);
    if (isExempt(value)) return [];
    const queuing = at(limited, 'limitResponse', 'queuing');
    return [
      compact({
        name: textOf(at(value, 'metadata', 'name')),
        shares: at(limited, 'nominalConcurrencyShares') ?? at(limited, 'assuredConcurrencyShares'),
        lendablePercent: at(limited, 'lendablePercent'),
        borrowingLimitPercent: at(limited, 'borrowingLimitPercent'),
        limitResponse: at(limited, 'limitResponse', 'type'),
        queues: at(queuing, 'queues'),
        handSize: at(queuing, 'handSize'),
        queueLengthLimit: at(queuing, 'queueLengthLimit'),
      }),
    ];
  });
}

export function flowSchemasOf(
  values: readonly JsonMap[],
  levels: readonly JsonMap[],
  tally: ImportTally,
): readonly JsonMap[] {
  const exempt = levels.filter(isExempt).map((level) => at(level, 'metadata', 'name'));
  return values.flatMap((value) => {
    if (isBootstrap(value)) {
      tally.skipped('FlowSchema', 'the API server creates it');
      return [];
    }
    const name = textOf(at(value, 'metadata', 'name'));
    const distinguisher = textOf(at(value, 'spec', 'distinguisherMethod', 'type'));
    const level = textOf(at(value, 'spec', 'priorityLevelConfiguration', 'name'));
    const common = {
      name,
      priorityLevel: exempt.includes(level) ? 'exempt' : level,
      precedence: numberOf(at(value, 'spec', 'matchingPrecedence'), 1000),
      distinguisher:
        distinguisher === 'ByUser'
          ? 'user'
          : distinguisher === 'ByNamespace'
            ? 'namespace'
            : 'none',
    };
    const rules = listOf(at(value, 'spec', 'rules')).flatMap(rulesOf);
    if (rules.length === 0) {
      tally.skipped('FlowSchema', 'it matches nothing that is simulated');
      return [];
    }
    tally.used('FlowSchema');
    if (rules.some((rule) => rule.isNarrower)) {
      const reason =
        'rules for specific namespaces, scopes or subresources are applied to all of them';
      tally.note('warning', NOWHERE, `FlowSchema ${name}`, reason);
    }
    return rules.map(({ fields }) => compact({ ...common, ...fields }));
  });
}

interface Rule {
  readonly fields: JsonMap;
  /** True if the real rule has scope or subresource limits that a scenario cannot express. */
  readonly isNarrower: boolean;
}

/** Pairs each resource rule with its subjects. Entries with the same name form one FlowSchema. */
function rulesOf(rule: Json): readonly Rule[] {
  const subjects = listOf(at(rule, 'subjects'));
  return listOf(at(rule, 'resourceRules')).flatMap((resourceRule) => {
    const names = textList(at(resourceRule, 'resources'));
    const resources = names.flatMap((name) => simulatedResources(resourceRule, name.split('/')[0]));
    if (resources.length === 0) return [];
    const fields = {
      users: subjects.flatMap(userOf),
      groups: subjects.flatMap(groupOf),
      verbs: textList(at(resourceRule, 'verbs')),
      resources: [...new Set(resources)],
    };
    const isNarrower =
      isOfSomeScopes(resourceRule, resources) || names.some((name) => name.includes('/'));
    return [{ fields, isNarrower }];
  });
}

/**
 * Whether a rule matches only some namespaces or scopes. Namespace `*` does not match cluster-wide
 * lists, which need `clusterScope` (apiserver pkg/util/flowcontrol `matchesResourcePolicyRule`).
 */
function isOfSomeScopes(rule: Json, resources: readonly string[]): boolean {
  const namespaces = textList(at(rule, 'namespaces'));
  const hasCluster = at(rule, 'clusterScope') === true;
  if (namespaces.includes('*')) {
    const verbs = textList(at(rule, 'verbs'));
    return !hasCluster && verbs.some((verb) => ['*', 'list', 'watch'].includes(verb));
  }
  const isNamespaced = (name: string) =>
    resourceInfos.find((info) => info.name === name)?.namespaced ?? true;
  return namespaces.length > 0 || (hasCluster && resources.some(isNamespaced));
}

function userOf(subject: Json): string[] {
  const account = at(subject, 'serviceAccount');
  if (account !== undefined && textOf(at(account, 'name')) !== '*') {
    const name = `${textOf(at(account, 'namespace'))}:${textOf(at(account, 'name'))}`;
    return [`system:serviceaccount:${name}`];
  }
  const user = textOf(at(subject, 'user', 'name'));
  return user === '' ? [] : [user];
}

function groupOf(subject: Json): string[] {
  const account = at(subject, 'serviceAccount');
  if (account !== undefined && textOf(at(account, 'name')) === '*') {
    return [`system:serviceaccounts:${textOf(at(account, 'namespace'))}`];
  }
  const group = textOf(at(subject, 'group', 'name'));
  return group === '' ? [] : [group];
}
