/** Converts a cluster's dumps and manifests to a scenario and a report of what was read. */

import { type CaptureGap, printable } from '../../scenario/index.ts';
import type { Diagnostic } from '../diagnostics.ts';
import type { KindGrowth } from '../growth/trend.ts';
import { Collector } from './collector.ts';
import { type ImportInput, readObjects } from './documents.ts';
import type { Json } from './json.ts';
import { recordOmissions } from './omissions.ts';
import { type ScenarioOptions, scenarioOf } from './scenario.ts';
import type { KindCount } from './tally.ts';

export type { ImportInput } from './documents.ts';
export type { KindCount } from './tally.ts';

export interface ClusterImport {
  /** The scenario as YAML, or null if the import failed. */
  readonly yaml: string | null;
  /** The same scenario as data. */
  readonly value: Json;
  readonly kinds: readonly KindCount[];
  readonly customKinds: ReadonlySet<string>;
  /** Whether the dump has control-plane nodes or a kube-apiserver. */
  readonly hasOwnControlPlane?: boolean;
  /** What the creation times show. `ClusterDraft` adds it to the scenario. */
  readonly growth?: readonly KindGrowth[];
  readonly notes: readonly Diagnostic[];
  readonly gaps: readonly CaptureGap[];
  /** The comments of the assumed values, by path. */
  readonly assumptions: ReadonlyMap<string, string>;
}

export interface ClusterImportOptions extends ScenarioOptions {
  /** If a dump is truncated or invalid, use the objects before the error. */
  readonly partial: boolean;
}

export function importCluster(
  inputs: Iterable<ImportInput>,
  options: ClusterImportOptions,
): ClusterImport {
  const collector = new Collector();
  for (const input of inputs) readObjects(input, collector, options.partial);
  const broke = collector.broke && !options.partial;
  const { yaml = null, value = null } = scenarioOf(collector, options) ?? {};
  const growth = collector.creationTimes.finish();
  recordOmissions(collector.tally, growth);
  const { kinds, customKinds, list: notes, gaps, assumptions } = collector.tally;
  const used = kinds.some((kind) => kind.used > 0);
  const { hasOwnControlPlane } = collector.provider;
  return {
    yaml: broke || !used ? null : yaml,
    value,
    kinds,
    customKinds,
    hasOwnControlPlane,
    growth,
    notes,
    gaps,
    assumptions,
  };
}

/** Maximum summary rows for custom kinds. A cluster with a few operators has hundreds of kinds. */
const CUSTOM_ROWS_MAX = 10;

/** Returns the summary rows. Small custom kinds without skipped objects are merged into one. */
function rowsOf({ kinds, customKinds }: ClusterImport): readonly KindCount[] {
  const small = kinds
    .filter(({ kind, skipped }) => customKinds.has(kind) && skipped.length === 0)
    .sort((a, b) => b.bytes - a.bytes)
    .slice(CUSTOM_ROWS_MAX);
  if (small.length < 2) return kinds;
  const sum = (of: 'read' | 'used' | 'bytes') => small.reduce((all, kind) => all + kind[of], 0);
  const kind = `${small.length} smaller custom kinds`;
  const rest = { kind, read: sum('read'), used: sum('used'), bytes: sum('bytes'), skipped: [] };
  const merged = new Set(small);
  return [...kinds.filter((one) => !merged.has(one)), rest];
}

/** Formats the import summary: objects read, used and skipped per kind, then the warnings. */
export function clusterImportText(imported: ClusterImport): string {
  const kinds = rowsOf(imported);
  const lines: string[] = [];
  const sum = (of: (kind: KindCount) => number) => kinds.reduce((all, kind) => all + of(kind), 0);
  const skippedOf = (kind: KindCount) => kind.skipped.reduce((all, { count }) => all + count, 0);
  const read = sum((kind) => kind.read);
  lines.push(
    `${read} object${read === 1 ? '' : 's'} read, ${sum((kind) => kind.used)} used, ` +
      `${sum(skippedOf)} skipped`,
    '',
  );
  const width = Math.max(4, ...kinds.map(({ kind }) => kind.length));
  const cell = (value: number | string) => String(value).padStart(9);
  lines.push(
    `${'kind'.padEnd(width)}${cell('read')}${cell('used')}${cell('skipped')}${cell('KB')}`,
  );
  for (const kind of kinds) {
    const kilobytes = Math.round(kind.bytes / 100) / 10;
    lines.push(
      `${kind.kind.padEnd(width)}${cell(kind.read)}${cell(kind.used)}${cell(skippedOf(kind))}${cell(kilobytes)}`,
    );
    for (const { reason, count } of kind.skipped) lines.push(`  ${count} skipped: ${reason}`);
  }
  if (kinds.length < imported.kinds.length) lines.push('  --output json lists all of them');
  for (const { level, file, where = '', message, hint } of imported.notes) {
    const place = [file, where].filter((text) => text !== '').join(': ');
    lines.push('', `${level}: ${place === '' ? '' : `${place}: `}${message}`);
    if (hint !== '') lines.push(`  ${hint}`);
  }
  return printable(`${lines.join('\n')}\n`);
}
