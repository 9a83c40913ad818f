/**
 * Streams objects from YAML. Documents end at lines of three dashes. List items are split at the
 * dashes under `items:`, which is unambiguous because an item's contents are indented further.
 */
import { parseDocument, type ScalarTag, type Tags } from 'yaml';
import { isManifestTrue, MANIFEST_BOOLEAN, plainYaml } from '../../scenario/index.ts';
import { cutAt, RENDER_HINT } from './breakages.ts';
import type { ObjectReader, ObjectSink } from './documents.ts';
import { isMap, type Json } from './json.ts';

/** One object: etcd takes 1.5 MiB; a List whose items stand in brackets may have more. */
const YAML_OBJECT_CHARS_MAX = 64 * 1024 * 1024;
const BOOLEAN: ScalarTag = {
  tag: 'tag:yaml.org,2002:bool',
  default: true,
  test: MANIFEST_BOOLEAN,
  resolve: isManifestTrue,
};
/** As kubectl reads it: `<<` merges. Errors without their line, which is that of a piece. */
export const MANIFEST_OPTIONS = {
  merge: true,
  customTags: (tags: Tags) => [BOOLEAN, ...tags],
  uniqueKeys: false,
  prettyErrors: false,
  logLevel: 'error',
} as const;
const HINT =
  'Check that the file is complete YAML. --partial imports the objects before the error.';

export class YamlObjects implements ObjectReader {
  readonly #file: string;
  readonly #sink: ObjectSink;
  #rest = '';
  #line = 0;
  #index = 0;
  /** Lines of the document or item, and where it began. */
  #lines: string[] = [];
  #length = 0;
  #from = 1;
  /** Columns before the dashes of items; -1: outside of a list, -2: before its first dash. */
  #indent = -1;
  /** Of a List: kubectl prints its `kind` behind the items, so one without is cut off. */
  #hasKind = false;
  #broken = false;
  #isAfterReturn = false;
  /** In the notes that Helm prints below the manifests of a release. */
  #isInNotes = false;

  constructor(file: string, sink: ObjectSink) {
    this.#file = file;
    this.#sink = sink;
  }

  push(chunk: string): boolean {
    const lines = chunk.slice(this.#isAfterReturn && chunk[0] === '\n' ? 1 : 0).split(/\r\n?|\n/);
    if (chunk !== '') this.#isAfterReturn = chunk.endsWith('\r');
    lines[0] = this.#rest + lines[0];
    this.#rest = lines.pop() ?? '';
    for (const line of lines) {
      this.#take(line);
      if (this.#broken) return false;
    }
    if (this.#rest.length > YAML_OBJECT_CHARS_MAX) this.#failTooLarge();
    return !this.#broken;
  }

  end(): void {
    if (this.#rest !== '') this.#take(this.#rest);
    this.#finishDocument();
  }

  #take(written: string): void {
    this.#line++;
    if (written === 'NOTES:') this.#isInNotes = true;
    else if (written === 'MANIFEST:' || /^(apiVersion|kind): /.test(written)) this.#endNotes();
    if (this.#isInNotes || written === 'MANIFEST:') return;
    const line = /^[`\uFEFF]|\u00a0/.test(written)
      ? plainYaml(written.replace(/^\uFEFF/, ''))
      : written;
    if (/^(---|\.\.\.)(\s|$)/.test(line)) {
      this.#finishDocument();
      this.#from = this.#line + 1;
      // A document may begin on the line of its dashes.
      if (!/^--- +[^#\s]/.test(line)) return;
    }
    if (/^["']?kind\b/.test(line)) this.#hasKind = true;
    if (this.#indent === -1) {
      if (/^items:\s*$/.test(line)) {
        // What stood before is the List's own head.
        this.#clear();
        this.#indent = -2;
        return;
      }
    } else if (this.#inList(line)) return;
    if (this.#lines.length === 0) this.#from = this.#line;
    this.#lines.push(line);
    this.#length += line.length + 1;
    if (this.#length > YAML_OBJECT_CHARS_MAX) this.#failTooLarge();
  }

  /** Manifests follow the notes where the output of several releases is in one file. */
  #endNotes(): void {
    if (this.#isInNotes) this.#finishDocument();
    this.#isInNotes = false;
  }

  /** True where the line was dealt with. */
  #inList(line: string): boolean {
    const first = line.search(/\S/);
    if (first < 0 || line[first] === '#') return this.#indent === -2;
    const dash = /^( *)-(\s+|$)/.exec(line);
    if (dash !== null && (this.#indent === -2 || dash[1].length === this.#indent)) {
      this.#finishPiece();
      this.#indent = dash[1].length;
      this.#from = this.#line;
      this.#lines = [' '.repeat(dash[0].length) + line.slice(dash[0].length)];
      this.#length = line.length;
      return true;
    }
    if (first > this.#indent && this.#indent >= 0) return false;
    // A key of the List after its items: kind, metadata.
    this.#finishPiece();
    this.#indent = -3;
    return true;
  }

  #clear(): void {
    this.#lines = [];
    this.#length = 0;
  }

  #finishDocument(): void {
    if (this.#indent >= 0 && !this.#hasKind) {
      this.#broken = true;
      this.#sink.broken(cutAt({ file: this.#file, index: this.#index + 1, line: this.#line }));
    } else this.#finishPiece();
    this.#indent = -1;
    this.#hasKind = false;
  }

  #finishPiece(): void {
    const text = this.#lines.join('\n');
    this.#clear();
    if (!/^\s*[^#\s]/m.test(text)) return;
    if (/[[{]{1000}/.test(text.replace(/[^[\]{}]+/g, ''))) {
      this.#fail('it is nested deeper than 1000 levels', this.#from);
      return;
    }
    let value: Json;
    try {
      const document = parseDocument(text, MANIFEST_OPTIONS);
      const [error] = document.errors;
      if (error !== undefined) {
        const line = text.slice(0, error.pos[0]).split('\n').length - 1;
        const isTemplate = text.split('\n', line + 1).some((one) => /^[^"'#]*\{\{/.test(one));
        this.#fail(error.message, this.#from + line, isTemplate ? RENDER_HINT : HINT);
        return;
      }
      // What YAML without tags gives is JSON.
      value = document.toJS() as Json;
    } catch (error) {
      this.#fail(error instanceof Error ? error.message : String(error), this.#from);
      return;
    }
    if (value === null) return;
    const items = isMap(value) ? value.items : undefined;
    const all = isMap(value) && Array.isArray(items) ? (items as readonly Json[]) : [value];
    for (const item of all) {
      this.#index++;
      this.#sink.object(item, { file: this.#file, index: this.#index, line: this.#from });
    }
  }

  #failTooLarge(): void {
    this.#fail('an object of more than 64 MiB', this.#from, 'Pass a large List as JSON.');
  }

  #fail(message: string, line: number, hint = HINT): void {
    this.#broken = true;
    this.#sink.broken({
      place: { file: this.#file, index: this.#index + 1, line },
      message: `invalid YAML in object ${this.#index + 1}: ${message}`,
      hint,
    });
  }
}
