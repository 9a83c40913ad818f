/**
 * Implements shuffle sharding, which picks the queues that a flow may use (kubernetes/apiserver
 * pkg/util/shufflesharding dealer.go). The flow's 64-bit hash is read as a mixed-radix number,
 * whose digits deal a hand of distinct cards from a deck.
 */
import { hashText } from '../../../engine/core/index.ts';

const TWO_32 = 2 ** 32;

/** Returns a flow's queues in dealing order. `deckSize` must be below 2^21. */
export function dealHand(flow: string, deckSize: number, handSize: number): number[] {
  const hash = hashText(flow);
  // Long division with 32-bit digits, because BigInt is several times slower.
  let high = Number.parseInt(hash.slice(0, 8), 16);
  let low = Number.parseInt(hash.slice(8, 16), 16);
  const hand: number[] = [];
  const remainders = new Int32Array(handSize);
  for (let i = 0; i < handSize; i++) {
    const radix = deckSize - i;
    const rest = (high % radix) * TWO_32 + low;
    remainders[i] = rest % radix;
    high = Math.floor(high / radix);
    low = Math.floor(rest / radix);
  }
  for (let i = 0; i < handSize; i++) {
    let card = remainders[i];
    for (let j = i; j > 0; j--) if (card >= remainders[j - 1]) card++;
    hand.push(card);
  }
  return hand;
}
