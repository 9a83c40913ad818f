/** Lists the export formats besides CSV. Keep it small: every command loads it. */
export const EXPORT_KINDS = ['report', 'svg', 'png', 'parquet', 'openmetrics', 'perfetto'] as const;
export type ExportKind = (typeof EXPORT_KINDS)[number];

/** Those that hold many settings; the others hold one run. */
export const STUDY_KINDS: readonly ExportKind[] = ['report', 'svg', 'png', 'parquet'];

export interface Export {
  readonly kind: ExportKind;
  /** '' where none was given: a name in the folder of the results. */
  readonly path: string;
}

/** What a command that simulates shows on top of its own output. */
export interface AlsoWanted {
  readonly exports?: readonly Export[];
  readonly plot?: boolean;
}

export function wantsMore({ exports = [], plot = false }: AlsoWanted): boolean {
  return exports.length > 0 || plot;
}

/** KIND or KIND=PATH; null where it is neither. */
export function exportOf(text: string): Export | null {
  const [name, ...path] = text.split('=');
  const kind = EXPORT_KINDS.find((known) => known === name);
  return kind === undefined ? null : { kind, path: path.join('=') };
}

/** When a run began, for formats with real times: 2025-01-01T00:00:00Z. */
export const START_DEFAULT_S = 1_735_689_600;
