/**
 * Streams objects from JSON. List items are parsed one by one, so a dump of any size needs only the
 * memory of its largest object.
 */
import { Tokenizer, TokenParser, TokenType } from '@streamparser/json';
import { cutAt } from './breakages.ts';
import type { ObjectReader, ObjectSink, Place } from './documents.ts';
import { at, isMap, type Json, textOf } from './json.ts';

/** Of one object or audit event; etcd stores at most 1.5 MiB. */
const JSON_OBJECT_BYTES_MAX = 16 * 1024 * 1024;
const JSON_OBJECT_TOKENS_MAX = 2_000_000;
/** Objects and lists inside each other. */
const JSON_DEPTH_MAX = 100_000;

class LimitReached extends Error {}

export class JsonObjects implements ObjectReader {
  readonly #file: string;
  readonly #sink: ObjectSink;
  readonly #tokenizer = new Tokenizer({ separator: '' });
  readonly #lists: readonly string[];
  readonly #parser: TokenParser;
  #index = 0;
  #open = 0;
  /** Bytes, and lines, of the chunks before this one; where the last token began. */
  #bytes = 0;
  #lines = 1;
  #offset = 0;
  /** Where the last whole object ended, and the tokens since then. */
  #objectOffset = 0;
  #tokens = 0;

  /** `lists`: the fields whose items are the objects. */
  constructor(file: string, sink: ObjectSink, lists: readonly string[] = ['items']) {
    const paths = ['$', ...lists.map((name) => `$.${name}.*`)];
    this.#parser = new TokenParser({ paths, separator: '' });
    this.#lists = lists;
    this.#file = file;
    this.#sink = sink;
    this.#tokenizer.onToken = (token) => {
      this.#offset = token.offset;
      const type = token.token;
      if (type === TokenType.LEFT_BRACE || type === TokenType.LEFT_BRACKET) this.#open++;
      else if (type === TokenType.RIGHT_BRACE || type === TokenType.RIGHT_BRACKET) this.#open--;
      this.#checkLimits(type === TokenType.RIGHT_BRACE && this.#open <= 1);
      this.#parser.write(token);
    };
    this.#parser.onValue = ({ value, key, parent, stack }) => {
      // What the parser builds is JSON.
      if (stack.length > 1) {
        this.#emit(asItemOf(stack[1].value as Json, value as Json));
        // The list would hold all of them till its end.
        if (Array.isArray(parent) && typeof key === 'number') parent[key] = null;
      } else this.#whole(value as Json);
    };
  }

  push(text: string): boolean {
    // The end of a Markdown code block. No JSON has a line that begins with a backtick.
    const chunk = text.replace(/\n```\w*/g, '\n');
    try {
      this.#tokenizer.write(chunk);
    } catch (error) {
      this.#broken(chunk, error);
      return false;
    }
    for (let i = chunk.indexOf('\n'); i >= 0; i = chunk.indexOf('\n', i + 1)) this.#lines++;
    this.#bytes += byteLength(chunk);
    if (this.#bytes - this.#objectOffset <= JSON_OBJECT_BYTES_MAX + chunk.length * 3) return true;
    this.#broken('', new LimitReached('is larger than 16 MiB'));
    return false;
  }

  end(): void {
    try {
      this.#tokenizer.end();
    } catch {
      this.#cut();
      return;
    }
    if (this.#open > 0) this.#cut();
  }

  /** `isObjectEnd`: a top-level object ends, or an item of a top-level list. */
  #checkLimits(isObjectEnd: boolean): void {
    if (this.#open > JSON_DEPTH_MAX) {
      throw new LimitReached(`is nested deeper than ${JSON_DEPTH_MAX} levels`);
    }
    if (++this.#tokens > JSON_OBJECT_TOKENS_MAX) {
      throw new LimitReached(`has more than ${JSON_OBJECT_TOKENS_MAX} tokens`);
    }
    if (isObjectEnd) this.#endObject();
  }

  #endObject(): void {
    this.#objectOffset = this.#offset;
    this.#tokens = 0;
  }

  #whole(value: Json): void {
    if (Array.isArray(value)) for (const item of value) this.#emit(item);
    else if (!this.#lists.some((name) => Array.isArray(at(value, name)))) this.#emit(value);
  }

  #emit(value: Json): void {
    this.#index++;
    this.#endObject();
    this.#sink.object(value, { file: this.#file, index: this.#index, line: 0 });
  }

  #cut(): void {
    this.#sink.broken(cutAt({ file: this.#file, index: this.#index + 1, line: this.#lines }));
  }

  #broken(chunk: string, error: unknown): void {
    const place: Place = {
      file: this.#file,
      index: this.#index + 1,
      line: this.#lineOf(chunk),
    };
    if (error instanceof LimitReached) {
      const hint = 'No Kubernetes object is that large. Check that this is the right file.';
      this.#sink.broken({ place, message: `object ${place.index} ${error.message}`, hint });
      return;
    }
    const text = error instanceof Error ? error.message : String(error);
    const what = /Unexpected "?([^"]+?)"? /.exec(text)?.[1] ?? '';
    this.#sink.broken({
      place,
      message: `invalid JSON in object ${place.index}${what === '' ? '' : `: unexpected ${what}`}`,
      hint:
        'Check that the file is complete JSON. --partial imports the objects before the ' +
        'error.',
    });
  }

  /** Of the place where reading stopped: by its byte, as the reader counts. */
  #lineOf(chunk: string): number {
    let bytes = this.#bytes;
    let line = this.#lines;
    for (let i = 0; i < chunk.length && bytes < this.#offset; i++) {
      if (chunk[i] === '\n') line++;
      const code = chunk.charCodeAt(i);
      bytes += code < 0x80 ? 1 : code < 0x800 || (code >= 0xd800 && code <= 0xdfff) ? 2 : 3;
    }
    return line;
  }
}

/** The API, and so `kubectl cluster-info dump`, says kind and version once: NodeList, PodList. */
function asItemOf(list: Json, item: Json): Json {
  if (!isMap(item) || item.kind !== undefined) return item;
  const kind = /^(\w+)List$/.exec(textOf(at(list, 'kind')))?.[1];
  return kind === undefined ? item : { kind, apiVersion: at(list, 'apiVersion'), ...item };
}

function byteLength(text: string): number {
  let bytes = text.length;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code > 0x7f) bytes += code > 0x7ff && (code < 0xd800 || code > 0xdfff) ? 2 : 1;
  }
  return bytes;
}
