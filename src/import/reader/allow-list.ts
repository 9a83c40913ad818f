/**
 * The allow list of flags and environment variables. Any other value can be a credential, so it
 * reaches no scenario, message or saved capture.
 */

import { expectedFlagValue, flagRule } from '../../../spec/limits/index.ts';
import { parseGoDuration } from '../../../spec/units/index.ts';
import { etcdFlagType } from '../../scenario/components/etcd-flags.ts';
import { isKubernetesFlag } from '../../scenario/components/kubernetes-flags.ts';
import { AUDIT_MODES } from '../../scenario/components/real-flags.ts';
import { withoutUserInfo } from '../text/user-info.ts';

const words = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/));

const NUMBER_OR_BOOLEAN = /^(true|false|t|f|[-+]?[\d.]+(e\d+)?)$/i;
export const isDuration = (text: string): boolean => !Number.isNaN(parseGoDuration(text));
const SCALAR = { test: (text: string) => NUMBER_OR_BOOLEAN.test(text) || isDuration(text) };
/** Known Kubernetes flags with such a name take a scalar, even if they have no `flagRule`. */
const SCALAR_NAME =
  /^v$|^(concurrent|max|enable|disable|mirroring|shutdown)-|-(burst|deadline|delay|duration|enabled?|interval|period|qps|rate|seconds|size|threshold|timeout|ttl|wait|workers|max(age|backup|size))$/;

const oneOf = (values: string): RegExp => new RegExp(`^(${values})$`);
const listOf = (item: string): RegExp => new RegExp(`^[ ,]*((${item})( *,[ ,]*| *$))*$`);
const choicesOf = (flag: string): Pick<RegExp, 'test'> => ({
  test: (text) => text !== '' && expectedFlagValue(flag, text) === undefined,
});
const PLUGINS = listOf('[A-Z][A-Za-z]*[a-z]');
const AUDIT_MODE = oneOf(AUDIT_MODES.join('|'));
const MEDIA_TYPE = oneOf('application/(json|yaml|cbor|vnd\\.kubernetes\\.protobuf)');

/** The other allowed flags, each with the form of its value. */
const FORMS: ReadonlyMap<string, Pick<RegExp, 'test'>> = new Map([
  ['audit-log-format', oneOf('json|legacy')],
  ['audit-log-mode', AUDIT_MODE],
  ['audit-webhook-mode', AUDIT_MODE],
  ['auto-compaction-mode', oneOf('periodic|revision')],
  ['auto-compaction-retention', SCALAR],
  ['backend-bbolt-freelist-type', oneOf('array|map')],
  ['cloud-provider', oneOf('|external|aws|azure|gce|openstack|vsphere')],
  ['controllers', listOf('\\*|[-+]?[a-z][a-z-]*')],
  ['disable-admission-plugins', PLUGINS],
  ['emulated-version', listOf('(kube=)?\\d\\.\\d+')],
  ['enable-admission-plugins', PLUGINS],
  ['endpoint-reconciler-type', choicesOf('endpoint-reconciler-type')],
  ['experimental-backend-bbolt-freelist-type', oneOf('array|map')],
  ['feature-gates', listOf('(kube:)?[A-Z][A-Za-z\\d]* *= *([tT]rue|[fF]alse|TRUE|FALSE)')],
  ['kube-api-content-type', MEDIA_TYPE],
  ['log-level', oneOf('debug|info|warn|error|panic|fatal')],
  ['logging-format', choicesOf('logging-format')],
  ['metrics', oneOf('basic|extensive')],
  ['service-node-port-range', /^\d{1,5}([-+]\d{1,5})?$/],
  ['storage-backend', oneOf('etcd[23]')],
  ['storage-media-type', MEDIA_TYPE],
  ['tls-min-version', oneOf('VersionTLS1\\d|TLS1\\.\\d')],
  ['watch-cache-sizes', listOf('[a-z][a-z\\d.-]*#\\d+')],
]);

/** Harmless flags that describe only the site: its certificates, networks, logs and identities. */
const OF_THE_SITE =
  /cert|cidr|^initial-|-initial-corrupt|authentication|signing|discovery|(node|secure)-port$|privileged|log-flush|token-expiration/;

/** Flags that name a file. Only their presence is imported. */
const FILE_FLAGS = words(`audit-log-path audit-policy-file audit-webhook-config-file config
  config-file encryption-provider-config`);

/** Flags whose URLs show the number of etcd members and whether they use TLS. */
export const ETCD_URLS =
  /^(etcd-servers|initial-cluster|(listen|advertise)-client-urls|(listen|initial-advertise)-peer-urls)$/;

const GO_VARIABLES: Readonly<Record<string, RegExp>> = {
  GOGC: /^(-?\d{1,9}|off)$/,
  GOMEMLIMIT: /^(\d{1,19}(B|[KMGT]iB)?|off)$/,
};

function takesScalar(name: string): boolean {
  const type = flagRule(name)?.type;
  return type === undefined ? SCALAR_NAME.test(name) : type !== 'choice' && type !== 'ports';
}

/** Whether a scenario keeps the flag, given a value of the right form. */
export function isSetting(name: string): boolean {
  if (FORMS.has(name)) return true;
  if (OF_THE_SITE.test(name)) return false;
  if (isKubernetesFlag(name) && takesScalar(name)) return true;
  return (etcdFlagType(name) ?? 'string') !== 'string';
}

/**
 * Returns as much of a flag's value as the import needs, or null to drop the flag. A setting keeps
 * its value, URLs keep their number and schemes, and a path becomes a placeholder.
 */
export function harmlessFlag(name: string, value: string): string | null {
  if (isSetting(name)) return (FORMS.get(name) ?? SCALAR).test(value) ? value : null;
  if (value === '') return null;
  if (FILE_FLAGS.has(name)) return 'file';
  const items = withoutUserInfo(value).split(',');
  if (name === 'etcd-servers-overrides') {
    return items.flatMap((item) => /^[\w.-]*\/[\w-]+#/.exec(item)?.[0].concat('host') ?? []).join();
  }
  if (!ETCD_URLS.test(name)) return null;
  // In --initial-cluster, each URL follows the name of its member, and a member can have several.
  const members = items.map((item) => /^[^=/]+=/.exec(item)?.[0]);
  const distinct = [...new Set(members)];
  const urls = items.map((item, i) => {
    const member = members[i] === undefined ? '' : `member-${distinct.indexOf(members[i])}=`;
    return `${member}${/https?:\/\//.exec(item)?.[0] ?? ''}host`;
  });
  return urls.join(',');
}

/** Whether any component of the control plane has the flag. */
export function isKnownFlag(name: string): boolean {
  return isKubernetesFlag(name) || etcdFlagType(name) !== undefined;
}

/** The flag that an ETCD_* variable sets, or null. */
export function flagOfVariable(variable: string): string | null {
  if (!variable.startsWith('ETCD_') || variable === 'ETCD_VERSION') return null;
  const flag = variable.slice('ETCD_'.length).toLowerCase().replaceAll('_', '-');
  return etcdFlagType(flag) === undefined ? null : flag;
}

export function isGoVariable(name: string): boolean {
  return Object.hasOwn(GO_VARIABLES, name);
}

/** Returns as much of an environment variable's value as the import needs, or null to drop it. */
export function harmlessVariable(name: string, value: string): string | null {
  if (isGoVariable(name)) return GO_VARIABLES[name].test(value) ? value : null;
  const flag = flagOfVariable(name);
  return flag === null ? null : harmlessFlag(flag, value);
}
