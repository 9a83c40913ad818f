/** Resolves --enable-admission-plugins and --disable-admission-plugins. */
import type { FlagReader } from './flags.ts';

/** Default admission plugins that affect cost or outcome (pkg/kubeapiserver/options/plugins.go). */
export const DEFAULT_PLUGINS = [
  'NamespaceLifecycle',
  'LimitRanger',
  'ServiceAccount',
  'TaintNodesByCondition',
  'PodSecurity',
  'Priority',
  'DefaultTolerationSeconds',
  'DefaultStorageClass',
  'StorageObjectInUseProtection',
  'PersistentVolumeClaimResize',
  'RuntimeClass',
  'CertificateApproval',
  'MutatingAdmissionWebhook',
  'ValidatingAdmissionPolicy',
  'ValidatingAdmissionWebhook',
  'ResourceQuota',
];

/** The plugins that the model can turn off. */
const SWITCHABLE = [
  'DefaultTolerationSeconds',
  'MutatingAdmissionWebhook',
  'ValidatingAdmissionWebhook',
  'ResourceQuota',
];

/** Returns the plugins that are on, and lists the changes that no model follows. */
export function admissionPluginsOf(flags: FlagReader): string[] {
  const namesOf = (flag: string, followed: readonly string[]): string[] => {
    const names = flags.text(flag, '').split(',').filter(Boolean);
    const ignored = names.filter((name) => !followed.includes(name));
    if (ignored.length > 0)
      flags.withoutEffect.push(`${flags.component} ${flag}=${ignored.join()}`);
    return names;
  };
  const off = namesOf('disable-admission-plugins', SWITCHABLE);
  const more = namesOf('enable-admission-plugins', DEFAULT_PLUGINS);
  return [...DEFAULT_PLUGINS, ...more].filter((name) => !off.includes(name));
}
