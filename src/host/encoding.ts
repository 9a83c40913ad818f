/** Turns bytes into text: UTF-8, or UTF-16 with a byte order mark. Other bytes become U+FFFD. */
import { getBOMEncoding, legacyHookDecode, TextDecoder } from '@exodus/bytes/encoding-lite.js';

export function decodeText(bytes: Uint8Array): string {
  return legacyHookDecode(bytes, 'utf-8');
}

/** The same for a file that is too large for one string. */
export function* decodeChunks(chunks: Iterable<Uint8Array>): Generator<string, void, void> {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  for (const bytes of chunks) {
    decoder ??= new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8');
    yield decoder.decode(bytes, { stream: true });
  }
  yield decoder?.decode() ?? '';
}
