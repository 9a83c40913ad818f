/** Booleans as kubectl reads them: those of YAML 1.1 (sigs.k8s.io/yaml, on go-yaml v2). */

export const MANIFEST_BOOLEAN =
  /^(?:[yYnN]|[Yy]es|YES|[Nn]o|NO|[Oo]n|ON|[Oo]ff|OFF|[Tt]rue|TRUE|[Ff]alse|FALSE)$/;

/** `text` must match MANIFEST_BOOLEAN. */
export function isManifestTrue(text: string): boolean {
  return /^(y|t|on)/i.test(text);
}
