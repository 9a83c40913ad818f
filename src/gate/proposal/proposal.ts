/** Compares two sides, and sorts their differences by what the models can say about them. */

import {
  at,
  batchKindOf,
  type JsonMap,
  jsonBytes,
  type KnownCluster,
  keyOf,
  knownClusterOf,
  listed,
  listOf,
  maySkipMore,
  textOf,
} from '../../import/index.ts';
import { printable } from '../../scenario/index.ts';
import { type ClusterChoice, ImportedCluster } from '../cluster/cluster.ts';
import { type Layer, layerOf } from '../cluster/manifest-layer.ts';
import { layered } from '../cluster/merge.ts';
import { withResources } from '../cluster/operators.ts';
import { admissionOf } from './admission.ts';
import { clientsOf, type ManifestClient } from './clients.ts';
import { effectsBetween, signatureOf } from './effects.ts';
import { type Difference, differences, type Manifests, ROLLING, undone } from './manifests.ts';
import {
  customResourceIn,
  heldRemark,
  holdOf,
  isOpaque,
  newWarnings,
  rejectionsOf,
  unjudgedOf,
  unknownDeviceRemarks,
} from './remarks.ts';
import { publicEffects } from './secret-values.ts';
import type { ManifestChange, Proposal, Remark } from './types.ts';

const NOTHING: Omit<Proposal, 'nodes' | 'scenarioWith'> = {
  changes: [],
  unjudged: [],
  unread: [],
  assumptions: [],
  clients: [],
  restarted: [],
  selectiveWebhooks: [],
  signature: () => '',
  effectsOf: () => [],
};
/** An object that only grows or shrinks counts as changed from this many bytes. */
const RESIZED_BYTES = 10_000;
/** Custom resources are simulated only if they add this much, since only their size is known. */
const OPAQUE_BYTES = 100_000;

/** Two whole scenarios. Their difference is one change. */
export function scenarioProposal(before: JsonMap, after: JsonMap, file: string): Proposal {
  const change: ManifestChange = {
    key: file,
    object: '',
    kind: '',
    namespace: '',
    file: printable(file),
    line: 0,
    names: [],
    causes: [],
    action: 'changed',
  };
  return {
    ...NOTHING,
    nodes: 'scenario',
    changes: keyOf(before) === keyOf(after) ? [] : [change],
    scenarioWith: (applied) => (applied.length > 0 ? after : before),
    effectsOf: () => effectsBetween(before, after),
  };
}

function restarts({ before, after }: Difference): boolean {
  const [earlier, now] = [before, after].map((one) => keyOf(at(one?.value, 'spec', 'template')));
  return before !== undefined && ROLLING.includes(after?.kind ?? '') && earlier !== now;
}

/** Imports the manifests with any subset of their differences, each subset once. */
class Versions {
  readonly all: readonly Difference[];
  readonly cluster: KnownCluster;
  readonly #head: Manifests;
  readonly #known = new Map<string, { layer: Layer; clients: readonly ManifestClient[] }>();

  constructor(head: Manifests, all: readonly Difference[], cluster: KnownCluster) {
    this.cluster = cluster;
    this.#head = head;
    this.all = all;
  }

  without(reverted: readonly Difference[]): { layer: Layer; clients: readonly ManifestClient[] } {
    const key = keyOf(reverted.map((one) => one.key));
    const known = this.#known.get(key);
    if (known !== undefined) return known;
    const objects = undone(this.#head, reverted);
    const version = { layer: layerOf(objects, this.cluster), clients: clientsOf(objects) };
    this.#known.set(key, version);
    return version;
  }
}

/** Bisects for the differences whose reversal gives another signature. */
function effective(
  some: readonly Difference[],
  differs: (reverted: readonly Difference[]) => boolean,
): readonly Difference[] {
  if (some.length === 0 || !differs(some)) return [];
  if (some.length === 1) return some;
  const half = Math.floor(some.length / 2);
  const found = [some.slice(0, half), some.slice(half)].flatMap((part) => effective(part, differs));
  return found.length > 0 ? found : some;
}

const growthOf = ({ before, after }: Difference): number =>
  jsonBytes(after?.value ?? null) - jsonBytes(before?.value ?? null);

function modelledOf(
  candidates: readonly Difference[],
  [base, head]: readonly Layer[],
  signature: (of: readonly Difference[]) => string,
): Difference[] {
  const isCertain = (one: Difference): boolean => {
    const { before, after } = one;
    if (one.isReferred || holdOf(one, head)) return false;
    const isResized = one.action !== 'changed' || Math.abs(growthOf(one)) > RESIZED_BYTES;
    const isUsed = (after ? head : base).usedKinds.includes((after ?? before)?.kind ?? '');
    return restarts(one) || (isResized && isUsed);
  };
  const open = candidates.filter((one) => !isCertain(one));
  const proposed = open.length > 0 ? signature([]) : '';
  const found = effective(open, (reverted) => signature(reverted) !== proposed);
  return candidates.filter((one) => isCertain(one) || found.includes(one));
}

function unknownRolesOf(clients: readonly ManifestClient[], all: readonly Difference[]): Remark[] {
  return clients
    .filter(({ unknownRoles }) => unknownRoles.length > 0)
    .map(({ object, unknownRoles }) => ({
      code: 'unknown-roles',
      change: all.find((one) => one.object === object),
      text: printable(
        `${object}: the rules of ${listed(unknownRoles)} are not in the manifests. Annotate it with wavetank/client`,
      ),
    }));
}

function selectiveWebhooksOf(changes: readonly Difference[]): string[] {
  return changes
    .flatMap(({ after }) => listOf(at(after?.value, 'webhooks')))
    .filter(maySkipMore)
    .map((webhook) => textOf(at(webhook, 'name')));
}

const agentsKey = (clients: readonly ManifestClient[], object: string): string =>
  keyOf(clients.find((one) => one.object === object)?.agent);

export function manifestProposal(
  baseline: Manifests,
  proposed: Manifests,
  choice: ClusterChoice,
): Proposal {
  const { applied, unread, unjudged, assumptions } = admissionOf(baseline, proposed);
  const proposal = appliedProposal(baseline, applied, choice);
  return {
    ...proposal,
    unread: [...unread, ...proposal.unread],
    unjudged: [...unjudged, ...proposal.unjudged],
    assumptions: [...proposal.assumptions, ...assumptions],
  };
}

/** Adds how much of the object is simulated. */
function sorted(change: Difference, cluster: KnownCluster): Difference {
  const sides = [change.after, change.before].flatMap((side) => side ?? []);
  const resource = customResourceIn(sides[0], cluster);
  const operated = cluster.operated.find((one) => one === resource);
  const kind = batchKindOf(sides[0].value);
  const isReferred = kind !== undefined && kind !== 'JobSet' && kind !== 'ResourceSlice';
  return { ...change, operated, isReferred, isOpaque: !operated && sides.every(isOpaque) };
}

/** What a change with these versions leaves open, beside the objects that are refused. */
function openRemarks(
  imported: readonly Difference[],
  modelled: readonly Difference[],
  versions: Versions,
  { unknownClasses }: ImportedCluster,
): Remark[] {
  const { layer } = versions.without([]);
  return [
    ...unknownDeviceRemarks(modelled, layer, Object.keys(unknownClasses)),
    ...imported.flatMap((one) => {
      const hold = holdOf(one, layer);
      if (hold !== undefined) return heldRemark(one, hold);
      return modelled.includes(one) ? [] : unjudgedOf(one, versions.cluster);
    }),
  ];
}

function appliedProposal(baseline: Manifests, proposed: Manifests, given: ClusterChoice): Proposal {
  const known = knownClusterOf(given.scenario);
  const choice = { ...given, scenario: withResources(given.scenario, known) };
  const all = differences(baseline, proposed).map((one) => sorted(one, known));
  const opaque = all.filter((one) => one.isOpaque && one.object !== '');
  const isBulky = opaque.reduce((sum, one) => sum + growthOf(one), 0) > OPAQUE_BYTES;
  if (isBulky || all.some((one) => !one.isOpaque)) {
    return importedProposal(new Versions(proposed, all, known), isBulky ? opaque : [], choice);
  }
  const unjudged = all.flatMap((one) => unjudgedOf(one, known));
  const scenarioWith = (): JsonMap =>
    importedProposal(new Versions(proposed, [], known), [], choice).scenarioWith([]);
  return { ...NOTHING, unjudged, nodes: 'assumed', scenarioWith };
}

function importedProposal(
  versions: Versions,
  bulky: readonly Difference[],
  choice: ClusterChoice,
): Proposal {
  const { all } = versions;
  const [base, head] = [versions.without(all), versions.without([])];
  const cluster = new ImportedCluster(choice, base.layer, head.layer);
  const isChanged = ({ object }: ManifestClient): boolean =>
    agentsKey(base.clients, object) !== agentsKey(head.clients, object);
  const scenarioWithout = (
    reverted: readonly Difference[],
    bounded?: readonly ManifestClient[],
  ): JsonMap => {
    const { layer, clients } = versions.without(reverted);
    const agents = clients
      .filter(
        ({ source, object }) =>
          source !== 'bound' || (bounded?.some((one) => one.object === object) ?? true),
      )
      .filter((one) => isChanged(one) || (one.source !== 'bound' && !cluster.hasTraffic))
      .map(({ agent }) => agent);
    return layered(cluster.with(layer), { kubernetes: { agents } });
  };
  const { unread, unsupported } = rejectionsOf(all, base.layer, head.layer);
  const refused = new Set([...unread, ...unsupported].map(({ change }) => change));
  // A configuration is imported without its invalid flags. Any other object is left out whole.
  const imported = all.filter(
    (one) => !one.after?.isRepeat && (!refused.has(one) || one.after?.name === ''),
  );
  const candidates = imported.filter((one) => !one.isOpaque);
  const modelled = modelledOf(candidates, [base.layer, head.layer], (reverted) =>
    signatureOf(scenarioWithout(reverted)),
  );
  const accepted = imported.filter((one) => !refused.has(one));
  const changes = [...modelled, ...bulky];
  const clients = head.clients.filter(isChanged);
  const signature = (): string => {
    const sides = [changes, []].map((reverted) => signatureOf(scenarioWithout(reverted)));
    const own = changes.map((one) => [
      one.key,
      restarts(one),
      Math.trunc(growthOf(one) / RESIZED_BYTES),
    ]);
    return keyOf([sides, own, selectiveWebhooksOf(changes)]);
  };
  return {
    changes,
    signature,
    unjudged: [
      ...unknownRolesOf(clients, all),
      ...unsupported,
      ...openRemarks(accepted, modelled, versions, cluster),
      ...(unread.length > 0 ? [] : newWarnings(base.layer, head.layer, candidates)),
    ],
    unread,
    assumptions: cluster.assumptions(head.layer),
    clients,
    nodes: cluster.nodes,
    restarted: changes.filter(restarts).map(({ object }) => object),
    selectiveWebhooks: selectiveWebhooksOf(changes),
    scenarioWith: (applied, bounded = []) =>
      scenarioWithout(
        changes.filter((one) => !applied.includes(one)),
        bounded,
      ),
    effectsOf: (change) => publicEffects(change, changes, scenarioWithout),
  };
}
