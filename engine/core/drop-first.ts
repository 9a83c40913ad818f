/**
 * Removes the first `count` elements in place, without allocating. `splice` returns a new array,
 * and setting the length to 0 frees memory that the next push allocates again.
 */
export function dropFirst(values: unknown[], count: number): void {
  const left = values.length - count;
  for (let i = 0; i < left; i++) values[i] = values[i + count];
  while (values.length > left) values.pop();
}
