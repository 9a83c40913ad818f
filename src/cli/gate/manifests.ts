/** Reads the manifests of both sides as they are deployed. */
import { resolve } from 'node:path';
import { UserError } from '../../host/index.ts';
import {
  isInside,
  type RenderToolOptions,
  type RepositoryChange,
  type RepositoryReadOptions,
  readChange,
  repositoryOn,
} from '../../repository/index.ts';
import { printable } from '../../scenario/index.ts';
import type { Io } from '../io.ts';
import { printNotes } from '../notes.ts';
import { InvalidScenario } from '../workbench/study.ts';
import { type ReportFlags, reportFiles } from './reports.ts';
import type { ManifestSide, Side } from './sides.ts';

export interface RepositoryFlags extends RenderToolOptions, ReportFlags {
  readonly exclude: readonly string[];
  readonly out?: string;
  readonly over: readonly string[];
}

export function sideError(message: string, path: string, hint: string): UserError {
  return new UserError({
    code: 'WT8091',
    message: printable(message),
    path,
    hint: printable(hint),
  });
}

/** Without manifests as the baseline, everything in `head` is added. */
export function changeOf(
  head: ManifestSide,
  base: Side | undefined,
  flags: RepositoryFlags & RepositoryReadOptions,
  io: Io,
): RepositoryChange {
  const earlier = base?.kind === 'manifests' ? base : undefined;
  const repository = earlier?.repository ?? repositoryOn(head.paths, earlier?.paths ?? []);
  const { chartCache, fetchCharts, out, over, stepSummary = '' } = flags;
  // An edit of a committed layer applies to both sides, so it is reported as not judged.
  const layers = over.filter(
    (path) =>
      ![...repository.base.files.values()].some(({ name }) => resolve(name) === resolve(path)),
  );
  const own = new Set(
    [...reportFiles(flags).map(([path]) => path), ...layers, stepSummary].map((path) =>
      resolve(path),
    ),
  );
  const isForeign = (name: string): boolean =>
    own.has(resolve(name)) ||
    (!!out && isInside(out, name) && /\.(xml|md|csv|log)$/.test(name)) ||
    (!!fetchCharts && !!chartCache && isInside(chartCache, name));
  const change = readChange(repository, { ...flags, isForeign });
  if (change.errors.length > 0) {
    printNotes(change.errors, io);
    io.err(`wavetank: cannot read ${printable(head.name)}, so nothing was judged\n`);
    throw new InvalidScenario();
  }
  if (change.isEmpty && change.remarks.length + change.excluded.length === 0) {
    throw sideError(
      `${head.name} has no Kubernetes objects`,
      head.name,
      'Check the path, or the command that renders them.',
    );
  }
  return change;
}
