/**
 * Imports the etcd settings that are not flags: ETCD_* variables, the configuration file and the
 * member list. https://etcd.io/docs/v3.6/op-guide/configuration/
 */
import { isEtcdFlag } from '../../scenario/index.ts';
import { at, type Json, type JsonMap, listOf, textOf, textsOf } from './json.ts';
import type { Note } from './tally.ts';

/** Kinds under which the summary counts inputs that are not Kubernetes objects. */
export const ETCD_SETTINGS = 'etcd settings';
export const ETCD_MEMBERS = 'etcd member list';

/** The flag that a variable sets; null for others, which may hold secrets. */
function flagOf(variable: string): string | null {
  if (!variable.startsWith('ETCD_') || variable === 'ETCD_VERSION') return null;
  const flag = variable.slice('ETCD_'.length).toLowerCase().replaceAll('_', '-');
  return isEtcdFlag(flag) ? flag : null;
}

/** Flags from the `env` of a container, or from kubeadm's `extraEnvs`. */
export function flagsOfEnv(env: Json | undefined, note: Note): Record<string, string> {
  const flags: Record<string, string> = {};
  for (const entry of listOf(env)) {
    const name = textOf(at(entry, 'name'));
    const flag = flagOf(name);
    const value = textOf(at(entry, 'value'));
    if (flag === null) continue;
    if (at(entry, 'valueFrom') !== undefined || value.includes('$(')) {
      note('an etcd variable uses valueFrom and is not read', name);
    } else if (value !== '') flags[flag] = value;
  }
  return flags;
}

/** Members in --initial-cluster: 'a=https://..,b=https://..'. One member may have several URLs. */
export function membersOfInitialCluster(text: string): number {
  return new Set(text.match(/[^,=\s]+(?==)/g)).size;
}

const ASSIGNMENT = /(?:^|[\s"'=])(ETCD_[A-Z\d_]+)=("[^"\n]*"|'[^'\n]*'|[^\s"']*)/g;
const VARIABLE_LINE = /^[ \t]*(export +|Environment=["']?)?ETCD_[A-Z\d_]+=/m;
const MEMBER_LINE = /^[| ]*[\da-f]{8,16} *[,|] *(un)?started *[,|].*$/gm;

/**
 * An environment file, a systemd unit or the text of `etcdctl member list`, as an object for the
 * collector; null where the text is none of them.
 */
export function etcdObjectOfText(text: string): JsonMap | null {
  if (/^[-\s{[]{0,99}"?(apiVersion|kind|items)"?:/m.test(text)) return null;
  const lines = text.match(MEMBER_LINE);
  if (lines !== null) {
    const members = lines.map((line) => ({ isLearner: /[,|] *true[ |\r]*$/.test(line) }));
    return { kind: ETCD_MEMBERS, members };
  }
  if (!VARIABLE_LINE.test(text)) return null;
  const active = text.replace(/^[ \t]*[#;].*/gm, '').replace(/\\\r?\n/g, ' ');
  const flags: Record<string, string> = {};
  for (const [, name, value] of active.matchAll(ASSIGNMENT)) {
    const flag = flagOf(name);
    if (flag !== null && unquoted(value) !== '') flags[flag] = unquoted(value);
  }
  const command = /^ExecStart=.*/m.exec(active)?.[0] ?? '';
  for (const [, flag, value] of command.matchAll(/ --([\w-]+)(?:[= ]+([^\s-]\S*))?/g)) {
    if (isEtcdFlag(flag) && !value?.startsWith('$')) flags[flag] = unquoted(value ?? 'true');
  }
  return { kind: ETCD_SETTINGS, flags };
}

function unquoted(value: string): string {
  return value.replace(/^(["'])(.*)\1$/, '$2');
}

/** The same for a mapping without a kind: `etcdctl member list -w json`, or etcd's config file. */
export function etcdObjectOfMap(value: JsonMap): JsonMap | null {
  if (at(listOf(value.members)[0], 'peerURLs') !== undefined) {
    return { kind: ETCD_MEMBERS, members: value.members };
  }
  const flags = Object.entries(textsOf(value)).filter(
    ([name, text]) => isEtcdFlag(name) && name !== 'version' && text !== '',
  );
  if (!flags.some(([name]) => name.includes('-'))) return null;
  // The sample file of etcd writes 0 for "use the default".
  return { kind: ETCD_SETTINGS, flags: Object.fromEntries(flags.filter(([, t]) => t !== '0')) };
}
