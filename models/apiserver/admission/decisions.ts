/** Counts what each ResourceQuota and PodDisruptionBudget decided, over all API servers. */

export interface ObjectDecisions {
  /** A quota decides on new pods, and a budget on evictions. */
  readonly kind: 'ResourceQuota' | 'PodDisruptionBudget';
  /** Its namespace and name. */
  readonly path: string;
  readonly allowed: number;
  readonly refused: number;
  /** The first refusal after the last allowed request; null if the last request was allowed. */
  readonly refusingSinceNs: number | null;
}

type Counts = { -readonly [Key in keyof ObjectDecisions]: ObjectDecisions[Key] };

export class Decisions {
  readonly #kind: ObjectDecisions['kind'];
  readonly #clock: { readonly nowNs: number };
  readonly #counts = new Map<string, Counts>();

  constructor(kind: ObjectDecisions['kind'], clock: { readonly nowNs: number }) {
    this.#kind = kind;
    this.#clock = clock;
  }

  allow(path: string, requests = 1): void {
    const counts = this.#of(path);
    counts.allowed += requests;
    counts.refusingSinceNs = null;
  }

  refuse(path: string): void {
    const counts = this.#of(path);
    counts.refused++;
    counts.refusingSinceNs ??= this.#clock.nowNs;
  }

  report(): ObjectDecisions[] {
    return [...this.#counts.values()];
  }

  #of(path: string): Counts {
    let counts = this.#counts.get(path);
    if (counts === undefined) {
      counts = { kind: this.#kind, path, allowed: 0, refused: 0, refusingSinceNs: null };
      this.#counts.set(path, counts);
    }
    return counts;
  }
}
