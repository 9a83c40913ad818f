/**
 * Tracks the backlog of a fixed-rate device by request size. Small requests interleave with a large
 * one and so overtake most of it, but they do not overtake each other.
 */
export class Backlog {
  /** Backlog per size class. The index is the bit length of the request size. */
  private readonly amounts = new Float64Array(32);
  /** Bitmap of the size classes that have a backlog. */
  private filled = 0;
  private total = 0;

  /** Reduces the backlog to `total`, draining the smallest requests first. */
  settle(total: number): void {
    let gone = this.total - total;
    while (gone > 0 && this.filled !== 0) {
      const smallest = 31 - Math.clz32(this.filled & -this.filled);
      const amount = this.amounts[smallest];
      if (amount > gone) {
        this.amounts[smallest] = amount - gone;
        break;
      }
      gone -= amount;
      this.amounts[smallest] = 0;
      this.filled &= this.filled - 1;
    }
    this.total = total;
  }

  add(size: number, amount: number): void {
    const bits = bitsOf(size);
    this.amounts[bits] += amount;
    this.filled |= 1 << bits;
    this.total += amount;
  }

  /** Returns the backlog of requests up to this size, rounded up to a power of two. */
  ofUpTo(size: number): number {
    let sum = 0;
    for (let bits = bitsOf(size); bits >= 0; bits--) sum += this.amounts[bits];
    return sum;
  }
}

function bitsOf(size: number): number {
  return 32 - Math.clz32(Math.min(size, 2 ** 31 - 1));
}
