/** Reads the manifests of both sides as they are deployed. */

import { UserError } from '../../host/user-error.ts';
import type { ChangeOmission } from '../../questions/gate/proposal/omission.ts';
import type { RepositoryChange } from '../../questions/gate/repository-change.ts';
import { printable } from '../../scenario/syntax/saved-text.ts';
import { type ChangeJob, type JobOptions, jobOptions } from '../../sources/rendering/jobs.ts';
import { render } from '../../sources/rendering/render.ts';
import { repositoryOn } from '../../sources/repository/files/disk.ts';
import type { RenderToolOptions } from '../../sources/repository/render/tools.ts';
import { InvalidScenario } from '../errors.ts';
import type { Io } from '../io.ts';
import { printNotes } from '../notes.ts';
import { sourceIo } from '../source-io.ts';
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

/** Without its renderer, a change to a chart or an overlay could never fail. */
export function requireTools(omissions: readonly ChangeOmission[]): void {
  const missing = omissions.find(({ kind }) => kind === 'render-tool');
  if (missing !== undefined)
    throw sideError(
      `${missing.file} cannot be rendered, so nothing was judged`,
      missing.file,
      `${missing.text}.`,
    );
}

/** Without manifests as the baseline, everything in `head` is added. */
export async function changeOf(
  head: ManifestSide,
  base: Side | undefined,
  flags: RepositoryFlags & JobOptions,
  io: Io,
): Promise<RepositoryChange> {
  const earlier = base?.kind === 'manifests' ? base : undefined;
  const repository = earlier?.repository ?? repositoryOn(head.paths, earlier?.paths ?? []);
  const job: ChangeJob = {
    kind: 'change',
    options: jobOptions(flags),
    head: head.paths,
    base: earlier?.ref ?? earlier?.paths ?? [],
    reports: [...reportFiles(flags).map(([path]) => path), flags.stepSummary ?? ''],
    out: flags.out,
    over: flags.over,
  };
  const change = await render(job, sourceIo(io), repository);
  if (change.errors.length > 0) {
    printNotes(change.errors, io);
    io.err(`wavetank: cannot read ${printable(head.name)}, so nothing was judged\n`);
    throw new InvalidScenario();
  }
  if (change.isEmpty && change.omissions.length + change.excluded.length === 0) {
    throw sideError(
      `${head.name} has no Kubernetes objects`,
      head.name,
      'Check the path, or the command that renders them.',
    );
  }
  return change;
}
