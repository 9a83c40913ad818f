/** Maps the version of a real component to the nearest one that is modelled. */
import { MODELLED_MINORS } from '../../../spec/limits/index.ts';
import { etcdVersions } from '../../scenario/components/etcd-flags.ts';

const etcdMinors = etcdVersions.map((version) => Number(version.split('.')[1]));
const MINORS = {
  Kubernetes: [1, MODELLED_MINORS.first, MODELLED_MINORS.last],
  etcd: [3, etcdMinors[0], Math.max(...etcdMinors)],
} as const;

export interface NearestVersion {
  /** The version as given, up to its build information. */
  readonly real: string;
  /** The value of the field. etcd's models differ by patch, so it has one: '1.28', '3.5.9'. */
  readonly modelled: string;
  /** The comment of the field, or '' if the real version is modelled. */
  readonly assumed: string;
  /** The sentence of the gap, or ''. */
  readonly gap: string;
}

/** Null if the text is no version. */
export function nearestVersion(of: keyof typeof MINORS, full: string): NearestVersion | null {
  const match = /^v?(\d{1,3})\.(\d{1,3})(?:\.\d{1,3})?/.exec(full);
  if (match === null) return null;
  const [real] = match;
  const [major, first, last] = MINORS[of];
  const given = +match[1] === major ? +match[2] : (+match[1] - major) * Infinity;
  const used = Math.min(last, Math.max(first, given));
  const minor = `${major}.${used}`;
  const modelled = of === 'etcd' ? real.replace(/^v/, '') : minor;
  if (used === given) return { real, modelled, assumed: '', gap: '' };
  return {
    real,
    modelled: minor,
    assumed: `Assumed: the cluster runs ${real}, and this is the nearest supported version.`,
    gap: `The cluster runs ${of} ${match[1]}.${match[2]}, which is simulated as ${minor}.`,
  };
}
