/** Finds the files that Helm or Kustomize must render before they are manifests. */
import { basename, dirname, sep } from 'node:path';
import { UserError } from '../../host/index.ts';
import type { ManifestFile } from '../../import/index.ts';
import { printable } from '../../scenario/index.ts';
import { quoteWord } from '../errors.ts';
import type { ManifestSide } from './sides.ts';

interface Source {
  readonly directory: string;
  /** The directory within its side, with a final slash; '' for the side itself. */
  readonly prefix: string;
  readonly tool: 'Helm chart' | 'Kustomize overlay';
}

/** A kustomization with no other keys only lists files, which can be read as they are. */
const PLAIN_KEYS = /^(apiVersion|kind|resources|metadata):/;

function sourceOf({ name, path, text }: ManifestFile): Source[] {
  const place = { directory: dirname(name), prefix: path.replace(/[^/]*$/, '') };
  if (basename(path) === 'Chart.yaml') return [{ ...place, tool: 'Helm chart' }];
  if (!/^kustomization\.ya?ml$/.test(basename(path))) return [];
  const transforms = text.split('\n').some((line) => /^\w+:/.test(line) && !PLAIN_KEYS.test(line));
  const reachesOut = /^[^#\n]*(\.\.\/|:\/\/|github\.com\/)/m.test(text);
  return transforms || reachesOut ? [{ ...place, tool: 'Kustomize overlay' }] : [];
}

function notRendered({ directory, tool }: Source): UserError {
  const path = quoteWord(
    directory.endsWith(sep) || directory === '.' ? directory : `${directory}/`,
  );
  const render =
    tool === 'Helm chart' ? `helm template --include-crds ${path}` : `kubectl kustomize ${path}`;
  return new UserError({
    code: 'WT8092',
    message: printable(`'${directory}' is a ${tool} that is not rendered`),
    path: directory,
    hint: printable(
      `Render the base branch to base.yaml, and then: ${render} | wavetank gate - --baseline base.yaml`,
    ),
  });
}

/**
 * Drops the unrendered files of both sides. That is an error if they can be part of the change: an
 * overlay may patch any other file.
 */
export function withoutUnrendered(base: ManifestSide, head: ManifestSide): ManifestSide[] {
  const sources = [head, base].flatMap(({ files }) => files.flatMap(sourceOf));
  const isIn = ({ prefix }: Source, { path }: ManifestFile): boolean => path.startsWith(prefix);
  const contents = ({ files }: ManifestSide, source: Source): string =>
    JSON.stringify(
      files
        .filter((file) => source.tool === 'Kustomize overlay' || isIn(source, file))
        .map(({ path, text }) => [path, text]),
    );
  const changed = sources.find(
    (source) => source.prefix === '' || contents(base, source) !== contents(head, source),
  );
  if (changed !== undefined) throw notRendered(changed);
  return [base, head].map((side) => ({
    ...side,
    files: side.files.filter((file) => !sources.some((source) => isIn(source, file))),
  }));
}
