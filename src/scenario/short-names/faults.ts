/** The short names for faults: something is lost or down, or a clock is wrong. */

import { NS_PER_S } from '../../../engine/core/index.ts';
import { ALL_HOSTS } from '../../../spec/objects/index.ts';
import { formatUnit, valueOfUnit } from '../../../spec/units/index.ts';
import type { MapNode } from '../syntax/document.ts';
import { itemsAt, textAt, textOf } from '../syntax/nodes.ts';
import { HOST_WORDS, memberHosts, planeHosts } from './hosts.ts';
import {
  type Expansion,
  hasKubernetes,
  ifReadable,
  type ShortName,
  type ShortNameContext,
  ShortValueError,
} from './short-name.ts';
import { countOf, quantityOf, readParts, required, spellings } from './value-parts.ts';

export const REJECTED_CALLS = 'apiserver_request_total{code="401"}';
export const SKEW_NAME = 'wavetank-skew';
export const OUTAGE_NAME = 'outage';
const NODE_WORDS = 'nodes worker workers workerNode';
const LOSSES = spellings({
  host: HOST_WORDS.join(' '),
  site: 'sites zone az datacenter dc',
  leader: 'etcdLeader',
  node: NODE_WORDS,
});
const CLOCKS = spellings({ host: 'master', node: 'worker', all: 'allHosts' });
const FOREVER = spellings({ forever: 'forForever' });
const DIRECTIONS = spellings({ ahead: 'forward fast', behind: 'back backward backwards slow' });

function hostsOf(tree: MapNode): string[] {
  return hasKubernetes(tree) ? planeHosts(tree) : [...new Set(memberHosts(tree))];
}

function firstNode(tree: MapNode): string {
  const [group] = itemsAt(tree, 'kubernetes.nodeGroups');
  if (group === undefined) throw new ShortValueError('the cluster has no nodes');
  return textOf(itemsAt(group, 'names')[0]) || `${textAt(group, 'name') || 'node'}-0`;
}

/** The first host has the leaders, so the first site is the one that costs most. */
function firstSite(tree: MapNode): string {
  const own = itemsAt(tree, 'hosts').find((host) => textAt(host, 'name') === hostsOf(tree)[0]);
  const [zone] = itemsAt(tree, 'kubernetes.controlPlane.zones');
  return textAt(own, 'zone') || textOf(zone) || 'a';
}

interface Loss {
  readonly targets: readonly string[];
  readonly lasts?: string;
}

/** One thing, such as `site`, `2 hosts`, `node for 10m` or any target of a fault. */
function lossOf(text: string, tree: MapNode): Loss {
  if (text.includes('/')) return { targets: [text.replace(/^site\//, 'zone/')] };
  const { kind, count, isAll, lasts } = readParts(
    text.replace(/^(the|an?|one)\s/i, ''),
    (parts) => ({
      lasts: parts.labelled(['for'], 'duration') ?? parts.one('duration', 'the time'),
      kind: parts.choice(LOSSES, 'what is lost'),
      count: parts.one('number', 'the count'),
      isAll: parts.choice(spellings({ all: '' }), 'the count') !== undefined,
    }),
  );
  required(kind ?? count ?? (isAll || undefined), 'what is lost');
  if (isAll && count !== undefined)
    throw new ShortValueError(`\`all\` and \`${count}\` both give the count`);
  const hosts = hostsOf(tree);
  const lost = isAll ? hosts.length : countOf(count ?? '1');
  if (kind === undefined || kind === 'host') {
    if (lost <= hosts.length) return { targets: hosts.slice(0, lost), lasts };
    throw new ShortValueError(`the cluster has fewer than ${lost} hosts`);
  }
  if (isAll || lost > 1) {
    const hint = 'name each one, as in node/worker-0+node/worker-1 or site/a+site/b';
    throw new ShortValueError('only hosts can be counted', { hint });
  }
  if (kind === 'leader') return { targets: ['etcd/leader'], lasts };
  return {
    targets: [kind === 'site' ? `zone/${firstSite(tree)}` : `node/${firstNode(tree)}`],
    lasts,
  };
}

function downFor(text: string): string {
  return text === 'forever' ? text : quantityOf(text, 'duration', 'for');
}

function outage(
  lost: string,
  down: string | undefined,
  { tree, start }: ShortNameContext,
): Expansion {
  const losses = lost.split('+').map((one) => lossOf(one.trim(), tree));
  const targets = losses.flatMap((loss) => loss.targets);
  if (new Set(targets).size < targets.length)
    throw new ShortValueError('the same thing is lost twice');
  const [lasts = null, other] = [
    ...losses.flatMap((loss) => loss.lasts ?? []),
    ...(down ? [down] : []),
  ];
  if (other !== undefined)
    throw new ShortValueError(`\`${lasts}\` and \`${other}\` both give the time`);
  const settings = targets.flatMap((target, i) => {
    const fault = `faults.+${OUTAGE_NAME}${targets.length > 1 ? `-${i + 1}` : ''}`;
    const fields = { at: start, kill: target, for: lasts };
    return Object.entries(fields).map(([key, value]) => [`${fault}.${key}`, value]);
  });
  return Object.fromEntries(settings);
}

export const LOSE: ShortName = {
  name: 'lose',
  examples: ['host', '2', 'all', 'site', 'site/c', 'leader', 'node', 'host+node'],
  description: "crashes one or more hosts, a site, etcd's leader or a node",
  guesses: ['kill', 'crash', 'fail', 'lost', 'failure'],
  isOfRun: true,
  expand(text, context) {
    const down = context.given('down');
    return outage(text, down && ifReadable(() => downFor(down)), context);
  },
};

export const DOWN: ShortName = {
  name: 'down',
  examples: ['10m'],
  description: 'how long that stays down; without `lose`, the first host',
  guesses: ['downtime', 'outage', 'downFor'],
  units: [
    ['s', 1, 1e4],
    ['m', 0, 240],
  ],
  isOfRun: true,
  expand(text, context) {
    const lasts = downFor(text);
    return context.given('lose') === undefined ? outage('host', lasts, context) : {};
  },
};

/** A settled cluster uses no new token, so clients that start after the step test the clock. */
function tokenClients({ tree, start }: ShortNameContext): Expansion {
  const agent = `kubernetes.agents.+${SKEW_NAME}`;
  const thresholds = itemsAt(tree, 'thresholds');
  const isJudged = thresholds.some((one) => textAt(one, 'metric') === REJECTED_CALLS);
  const threshold = { metric: REJECTED_CALLS, expect: 'count <= 0' };
  return {
    [`${agent}.kind`]: 'deployment',
    [`${agent}.count`]: 9,
    [`${agent}.start`]: formatUnit('duration', valueOfUnit('duration', start) + NS_PER_S),
    [`${agent}.lists[0]`]: 'storageclasses',
    [`${agent}.watches`]: 'false',
    [`${agent}.relist`]: '2s',
    ...(!isJudged && { [`thresholds[${thresholds.length}]`]: threshold }),
  };
}

function expandSkew(text: string, context: ShortNameContext): Expansion {
  const { tree, start } = context;
  const { lasts, where, direction, size } = readParts(text, (parts) => {
    parts.skip('on');
    return {
      lasts: parts.labelled(['for'], 'duration') ?? parts.choice(FOREVER, 'the time'),
      where: parts.choice(CLOCKS, 'the clock'),
      direction: parts.choice(DIRECTIONS, 'the direction'),
      size: parts.one('duration', 'the step'),
    };
  });
  const step = required(size, 'a step, such as 90s');
  if (direction !== undefined && /^[+-]/.test(step))
    throw new ShortValueError(`the sign of \`${step}\` and a word both give the direction`);
  const fault = `faults.+${SKEW_NAME}`;
  const [first, all] = hasKubernetes(tree)
    ? [planeHosts(tree)[0], ALL_HOSTS]
    : ['etcd/0', 'etcd/all'];
  return {
    [`${fault}.at`]: start,
    [`${fault}.clockStep`]:
      where === 'node' ? `node/${firstNode(tree)}` : where === 'all' ? all : first,
    [`${fault}.by`]: direction === 'behind' ? `-${step}` : step,
    [`${fault}.for`]: lasts ?? null,
    ...(hasKubernetes(tree) && tokenClients(context)),
  };
}

export const SKEW: ShortName = {
  name: 'skew',
  examples: ['90s', '-90s', '-45m:node', '2h:all:for:2m'],
  description: 'steps the clock of the first host, of all or of a node, for good or for a time',
  guesses: ['clock', 'drift', 'offset', 'ntp'],
  qualifiers: ['time'],
  units: [
    ['ms', 100, 1e5],
    ['s', 0, 1e5],
    ['m', 0, 60],
  ],
  isOfRun: true,
  expand: expandSkew,
};
