/** Something that has begun to run out, and whose end a run that stops now does not show. */
export interface Countdown {
  /** `burst`: a client's rate limit allowance. `probes`: the failures that a container may have. */
  readonly kind: 'burst' | 'probes';
  readonly name: string;
  readonly leftNs: number;
}

export interface CountdownSource {
  /** Undefined if nothing is running out. */
  countdown(nowNs: number): Countdown | undefined;
}
