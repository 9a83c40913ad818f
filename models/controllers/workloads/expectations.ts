/**
 * Implements ControllerExpectations of kubernetes/pkg/controller/controller_utils.go: changes that
 * a controller has requested but not yet seen in its cache. It does not act on a key with pending
 * expectations, so a stale watch stalls the controller instead of causing duplicates.
 */

/** Unfulfilled expectations expire after this time (`ExpectationsTimeout`). */
const EXPECTATIONS_TIMEOUT_NS = 300e9;

interface Expected {
  adds: number;
  /** Uids (UIDTrackingControllerExpectations) of objects whose deletion is awaited. */
  readonly deletions: Set<number>;
  sinceNs: number;
}

export class Expectations {
  readonly #byKey = new Map<string, Expected>();

  /** True if the expectations are met, expired or absent (`SatisfiedExpectations`). */
  satisfied(key: string, nowNs: number): boolean {
    const expected = this.#byKey.get(key);
    if (expected === undefined) return true;
    if (expected.adds <= 0 && expected.deletions.size === 0) return true;
    return nowNs - expected.sinceNs > EXPECTATIONS_TIMEOUT_NS;
  }

  expectCreations(key: string, count: number, nowNs: number): void {
    this.#byKey.set(key, { adds: count, deletions: new Set(), sinceNs: nowNs });
  }

  expectDeletions(key: string, uids: Iterable<number>, nowNs: number): void {
    this.#byKey.set(key, { adds: 0, deletions: new Set(uids), sinceNs: nowNs });
  }

  /** Expects both creations and deletions. */
  expect(key: string, creations: number, uids: Iterable<number>, nowNs: number): void {
    this.#byKey.set(key, { adds: creations, deletions: new Set(uids), sinceNs: nowNs });
  }

  creationObserved(key: string): void {
    const expected = this.#byKey.get(key);
    if (expected !== undefined) expected.adds--;
  }

  deletionObserved(key: string, uid: number): void {
    this.#byKey.get(key)?.deletions.delete(uid);
  }

  forget(key: string): void {
    this.#byKey.delete(key);
  }
}
