/** Makes seeded, reproducible random choices. */
import seedrandom from 'seedrandom';

export class Draw {
  readonly #uniform: () => number;

  constructor(seed: string) {
    this.#uniform = seedrandom(seed);
  }

  chance(probability: number): boolean {
    return this.#uniform() < probability;
  }

  of<T>(...choices: readonly T[]): T {
    return choices[Math.floor(this.#uniform() * choices.length)];
  }

  maybe<T>(probability: number, make: () => T): T | undefined {
    return this.chance(probability) ? make() : undefined;
  }

  some<T>(least: number, most: number, make: (index: number) => T): T[] {
    const length = least + Math.floor(this.#uniform() * (most - least + 1));
    return Array.from({ length }, (_, i) => make(i));
  }
}
