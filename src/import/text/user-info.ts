/** Removes credentials from URLs, before a URL reaches a message or a file. */

/** From a scheme to the last '@' of the URL. People paste passwords with a raw '@', '/' or '#'. */
const AFTER_SCHEME = /:\/\/(?:(?!:\/\/)\S)*@/g;
/** A word without the quote, bracket or `name=` before it. */
const WORD = /(?<=^|\s)((?:[\w.-]+=)?['"`(]*)(\S+)/g;

/** Removes the user information of every URL in a text, also of `user:password@host`. */
export function withoutUserInfo(text: string): string {
  if (!text.includes('@')) return text;
  return text.replace(AFTER_SCHEME, '://').replace(WORD, (all, before: string, word: string) => {
    // The digest of an image also follows an '@'.
    const at = word.replace(/@sha\d+:\w*\W*$/, '').lastIndexOf('@');
    return at > 0 && word.lastIndexOf(':', at) >= 0 ? before + word.slice(at + 1) : all;
  });
}

/**
 * Returns one URL without its user information, query and fragment, which can all hold tokens. The
 * URL may be invalid, lack its scheme or contain spaces.
 */
export function publicUrl(url: string): string {
  const scheme = /^[a-z][\w+.-]*:\/\//i.exec(url)?.[0] ?? '';
  const rest = url.slice(scheme.length);
  const at = rest.lastIndexOf('@');
  // An '@' in a query does not end user information, and what follows it can be part of a token.
  const query = /^[^@]*\/[^@]*\?[\w.-]+=/.test(rest);
  return scheme + (query ? rest : rest.slice(at + 1)).replace(/[?#].*/s, '');
}
