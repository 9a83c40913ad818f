/**
 * Names of custom resources. A custom kind's resource is the name of its CRD: `PLURAL.GROUP`.
 *
 * `customresources` holds the objects of no particular kind, and stands for all custom kinds in
 * rules and thresholds. A kind that is told apart but not declared has the resource
 * `NAME.customresources`. It has its own storage and watch cache, and its metrics are part of those
 * of `customresources`.
 */

export type CustomResourceName = `${string}.${string}`;

export interface CustomKind {
  readonly resource: CustomResourceName;
  /** 'CustomResource' if only the resource is known. */
  readonly kind: string;
  readonly namespaced: boolean;
}

const ANY = 'customresources';
const UNDECLARED = `.${ANY}`;
const LABEL = '[a-z0-9]([-a-z0-9]*[a-z0-9])?';
const CRD_NAME = new RegExp(`^${LABEL}(\\.${LABEL})+$`);
const PATTERN = new RegExp(`^(\\*(\\.${LABEL})+|${LABEL}\\.\\*)$`);

export function isCustomResource(resource: string): boolean {
  return resource === ANY || resource.includes('.');
}

export function isCrdName(text: string): text is CustomResourceName {
  return CRD_NAME.test(text);
}

/** Whether this is `PLURAL.GROUP`, `*.GROUP` or `PLURAL.*`. */
export function isKindPattern(text: string): text is CustomResourceName {
  return isCrdName(text) || PATTERN.test(text);
}

export function undeclaredKind(name: string): CustomResourceName {
  return `${name}${UNDECLARED}`;
}

export function isUndeclared(resource: string): resource is `${string}.customresources` {
  return resource.endsWith(UNDECLARED);
}

/** The value of a metric's `resource` label. */
export function reportedAs(resource: string): string {
  return isUndeclared(resource) ? ANY : resource;
}

/** The group is '' if it is not known. */
export function pluralAndGroup(resource: string): readonly [plural: string, group: string] {
  const name = isUndeclared(resource) ? resource.slice(0, -UNDECLARED.length) : resource;
  const [plural, ...group] = name.split('.');
  return [plural, group.join('.')];
}

/** Whether an entry of a rule matches a resource. An unknown group matches by the plural alone. */
export function namesResource(entry: string, resource: string): boolean {
  if (entry === '*' || entry === resource) return true;
  if (!resource.includes('.')) return false;
  if (!entry.includes('.')) return entry === ANY;
  const [wantedPlural, wantedGroup] = pluralAndGroup(entry);
  const [plural, group] = pluralAndGroup(resource);
  if (wantedPlural === '*') return wantedGroup === group;
  return wantedPlural === plural && (wantedGroup === '*' || group === '' || wantedGroup === group);
}

/** The plural of a kind whose CRD is not known (apimachinery `UnsafeGuessKindToResource`). */
export function guessedPlural(kind: string): string {
  const singular = kind.toLowerCase();
  if (/(s|x|ch|sh)$/.test(singular)) return `${singular}es`;
  return /[^aeiou]y$/.test(singular) ? `${singular.slice(0, -1)}ies` : `${singular}s`;
}

/** Finds a kind by its name, its plural or its resource, in any case, as kubectl does. */
export function findKind(kinds: readonly CustomKind[], word: string): CustomKind | undefined {
  const wanted = word.toLowerCase();
  return kinds.find(({ resource, kind }) => {
    const [plural, group] = pluralAndGroup(resource);
    const singular = kind.toLowerCase();
    return [resource, plural, singular, `${singular}.${group}`].includes(wanted);
  });
}
