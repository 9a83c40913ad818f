/** Tells which values of a link the page cannot show. */

/** `used` has what the view read from `hash`. A value can be a list with commas. */
export function linkNotice(hash: string, used: Readonly<Record<string, string | number>>): string {
  const unused = [...new URLSearchParams(hash.slice(1))].filter(
    ([name, value]) =>
      Object.hasOwn(used, name) &&
      value.split(',').some((one) => !`${used[name]}`.split(',').includes(one)),
  );
  if (unused.length === 0) return '';
  const given = unused.map(([name, value]) => `${name}=${value}`).join(', ');
  const shown = unused.map(([name]) => `${name}=${used[name] || 'none'}`).join(', ');
  return `The link has ${given}, which this page does not offer. It shows ${shown} instead.`;
}
