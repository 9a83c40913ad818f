/** Builds storage results and maps etcd outcomes to them (pkg/storage/etcd3/errors). */

import type { KubeObject } from '../../../spec/objects/index.ts';
import { Outcome, type OutcomeCode, outcomeNames } from '../../etcd/index.ts';
import type { StoreCode, StoreResult } from './types.ts';

export function storeResult(code: StoreCode, fields: Partial<StoreResult> = {}): StoreResult {
  return {
    code,
    reason: fields.reason ?? '',
    object: fields.object ?? null,
    items: fields.items ?? null,
    count: fields.count ?? 0,
    examined: fields.examined ?? 0,
    bytes: fields.bytes ?? 0,
    continueAt: fields.continueAt ?? 0,
    resourceVersion: fields.resourceVersion ?? 0,
    fromCache: fields.fromCache ?? false,
    unchanged: fields.unchanged ?? false,
    conflicts: fields.conflicts ?? 0,
    retryAfterS: fields.retryAfterS ?? 0,
    etcdNs: fields.etcdNs ?? 0,
  };
}

/** Builds the result of a successful single-object operation. */
export function objectResult(
  object: KubeObject,
  resourceVersion: number,
  conflicts: number,
  etcdNs: number,
  fromCache: boolean,
  unchanged: boolean,
): StoreResult {
  return {
    code: 'ok',
    reason: '',
    object,
    items: null,
    count: 1,
    examined: 1,
    bytes: object.bytes,
    continueAt: 0,
    resourceVersion,
    fromCache,
    unchanged,
    conflicts,
    retryAfterS: 0,
    etcdNs,
  };
}

/** Maps an etcd error to a storage error. */
function codeOf(outcome: OutcomeCode): StoreCode {
  switch (outcome) {
    case Outcome.timeout:
      return 'timeout';
    case Outcome.tooLarge:
      return 'tooLarge';
    default:
      return 'internal';
  }
}

export function failure(outcome: OutcomeCode, conflicts: number, etcdNs: number): StoreResult {
  return storeResult(codeOf(outcome), { reason: outcomeNames[outcome], conflicts, etcdNs });
}
