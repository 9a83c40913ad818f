/** Compares two sides, and sorts their differences by what the models can say about them. */
import { printable } from '../../scenario/index.ts';
import { at, type JsonMap, jsonBytes, keyOf, listOf, textOf } from '../kubernetes/json.ts';
import { maySkipMore } from '../kubernetes/webhooks.ts';
import { listed } from '../listed.ts';
import { type Client, clientsOf } from './clients.ts';
import { Cluster, type ClusterChoice } from './cluster.ts';
import { effectsBetween, signatureOf } from './effects.ts';
import { type Layer, layerOf } from './layer.ts';
import { layered } from './layers.ts';
import { type Difference, differences, type Manifests, ROLLING, undone } from './manifests.ts';
import type { Change, Proposal, Remark } from './types.ts';

const NOTHING: Omit<Proposal, 'nodes' | 'scenarioWith'> = {
  changes: [],
  unjudged: [],
  unread: [],
  assumptions: [],
  clients: [],
  restarted: [],
  selectiveWebhooks: [],
  effectsOf: () => [],
};
/** An object that only grows or shrinks counts as changed from this many bytes. */
const RESIZED_BYTES = 10_000;
/** A valid object of these kinds can be beyond the models. */
const OFTEN_UNSUPPORTED = ['HorizontalPodAutoscaler', 'PodDisruptionBudget'];

/** Two whole scenarios. Their difference is one change. */
export function scenarioProposal(before: JsonMap, after: JsonMap, file: string): Proposal {
  const change: Change = {
    key: file,
    object: '',
    file: printable(file),
    line: 0,
    names: [],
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
  readonly #head: Manifests;
  readonly #known = new Map<string, { layer: Layer; clients: readonly Client[] }>();

  constructor(head: Manifests, all: readonly Difference[]) {
    this.#head = head;
    this.all = all;
  }

  without(reverted: readonly Difference[]): { layer: Layer; clients: readonly Client[] } {
    const key = keyOf(reverted.map((one) => one.key));
    const known = this.#known.get(key);
    if (known !== undefined) return known;
    const objects = undone(this.#head, reverted);
    const version = { layer: layerOf(objects), clients: clientsOf(objects) };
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

function modelledOf(versions: Versions, signature: (of: readonly Difference[]) => string) {
  const { all } = versions;
  const used = [[], all].flatMap((reverted) => versions.without(reverted).layer.usedKinds);
  const isCertain = (one: Difference): boolean => {
    const { before, after } = one;
    const growth = jsonBytes(after?.value ?? null) - jsonBytes(before?.value ?? null);
    const isResized = one.action !== 'changed' || Math.abs(growth) > RESIZED_BYTES;
    return restarts(one) || (isResized && used.includes((after ?? before)?.kind ?? ''));
  };
  const open = all.filter((one) => !isCertain(one));
  const proposed = signature([]);
  const found = effective(open, (reverted) => signature(reverted) !== proposed);
  return all.filter((one) => isCertain(one) || found.includes(one));
}

function unreadOf({ all }: Versions, base: Layer, head: Layer): Remark[] {
  const earlier = new Set(base.rejections.map((one) => keyOf({ ...one })));
  const rejected = head.rejections
    .filter((one) => !earlier.has(keyOf({ ...one })) && !OFTEN_UNSUPPORTED.includes(one.kind))
    .map(({ what, reason }) => ({
      change: all.find(({ object }) => object === what) ?? (all.length === 1 ? all[0] : undefined),
      text: printable(`${what} cannot be imported: ${reason}`),
    }));
  const repeated = all
    .filter(({ after }) => after?.isRepeat)
    .map((change) => ({ change, text: `${change.object} is defined twice, and one is skipped` }));
  return [...rejected, ...repeated];
}

/** The import's warnings about the files of these changes that the baseline does not have. */
function newWarnings(base: Layer, head: Layer, changes: readonly Change[]): Remark[] {
  const earlier = new Set(base.notes.map(({ message }) => message));
  const files = new Set(changes.flatMap(({ file }) => [file, '']));
  return head.notes
    .filter(({ level, file }) => level === 'warning' && files.has(printable(file)))
    .filter(({ message }) => !earlier.has(message))
    .map(({ file, message }) => ({ text: printable(file ? `${file}: ${message}` : message) }));
}

function unjudgedOf(change: Difference): Remark {
  const skipped = (change.after ?? change.before)?.skipped;
  if (skipped !== undefined) return { change, text: skipped.message };
  if (change.object === '') return { change, text: 'not a Kubernetes object' };
  const text = change.action === 'changed' ? 'no modelled field changed' : 'not modelled';
  return { change, text };
}

function selectiveWebhooksOf(changes: readonly Difference[]): string[] {
  return changes
    .flatMap(({ after }) => listOf(at(after?.value, 'webhooks')))
    .filter(maySkipMore)
    .map((webhook) => textOf(at(webhook, 'name')));
}

const agentsKey = (clients: readonly Client[], object: string): string =>
  keyOf(clients.find((one) => one.object === object)?.agent);

export function manifestProposal(
  baseline: Manifests,
  proposed: Manifests,
  choice: ClusterChoice,
): Proposal {
  const versions = new Versions(proposed, differences(baseline, proposed));
  const { all } = versions;
  const [base, head] = [versions.without(all), versions.without([])];
  const cluster = new Cluster(choice, base.layer, head.layer);
  const isChanged = ({ object }: Client): boolean =>
    agentsKey(base.clients, object) !== agentsKey(head.clients, object);
  const scenarioWithout = (
    reverted: readonly Difference[],
    bounded?: readonly Client[],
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
  const changes = modelledOf(versions, (reverted) => signatureOf(scenarioWithout(reverted)));
  const unread = unreadOf(versions, base.layer, head.layer);
  const clients = head.clients.filter(isChanged);
  const isUnread = (one: Difference): boolean => unread.some(({ change }) => change === one);
  const roles = clients
    .filter(({ unknownRoles }) => unknownRoles.length > 0)
    .map(({ object, unknownRoles }) => ({
      text: printable(`${object}: the rules of ${listed(unknownRoles)} are not in the manifests`),
    }));
  return {
    changes,
    unjudged: [
      ...roles,
      ...all.filter((one) => !changes.includes(one) && !isUnread(one)).map(unjudgedOf),
      ...newWarnings(
        base.layer,
        head.layer,
        changes.filter((one) => !isUnread(one)),
      ),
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
    effectsOf: (change) =>
      effectsBetween(scenarioWithout(changes.filter((one) => one === change)), scenarioWithout([])),
  };
}
