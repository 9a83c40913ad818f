/** Builds results that the client produces without a server response. */
import type { ApiResult } from '../../../spec/objects/index.ts';
import type { NotConnected } from './dialer.ts';

export type NoResponseReason = NotConnected | 'Reset' | 'ClientTimeout';

const CARRIED = 'Carried';

export function noResponse(reason: NoResponseReason): ApiResult {
  return localResult(0, reason, 0);
}

/** The result of a call that another call carries (call-groups.ts). It has no object. */
export function carriedResult(code: number, bytes: number): ApiResult {
  return localResult(code, CARRIED, bytes);
}

export function wasCarried({ reason }: ApiResult): boolean {
  return reason === CARRIED;
}

function localResult(code: number, reason: string, bytes: number): ApiResult {
  return {
    code,
    reason,
    object: null,
    items: null,
    count: 0,
    continueAt: 0,
    resourceVersion: 0,
    retryAfterS: 0,
    bytes,
  };
}

/** Whether an API call succeeded. */
export function isSuccess(result: Pick<ApiResult, 'code'>): boolean {
  return result.code >= 200 && result.code < 300;
}
