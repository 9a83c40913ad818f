/** How earlier versions of controller-runtime and of Kueue differ from the latest. */

import type { OperatorValue } from '../fields/kubernetes-operators.ts';
import type { Checker } from '../reader/checker.ts';

/** The first minor versions without a default rate limit, and with the priority queue. */
const RUNTIME_SINCE = { unlimited: 21, priorities: 23 } as const;
const EARLIER_RUNTIME = { qps: 20 } as const;
/** From go.mod and config/components/manager/controller_manager_config.yaml of each release. */
const KUEUE_SINCE = { priorities: 17, higherLimits: 19 } as const;
const EARLIER_KUEUE = { qps: 50, burst: 100, queueWorkers: 1 } as const;

interface VersionDefaults {
  readonly hasFifoQueues: boolean;
  readonly qps?: number;
  readonly burst?: number;
  readonly queueWorkers?: number;
}

function minorOf(version: string | undefined, path: string, checker: Checker): number | undefined {
  if (version === undefined) return undefined;
  const minor = /^v?0\.(\d+)(\.\d+)?$/.exec(version)?.[1];
  if (minor !== undefined) return Number(minor);
  checker.at(path, 'WT1006', `${version} is not a version`, { expected: '"0.18" or "v0.18.2"' });
  return undefined;
}

export function versionDefaults(
  { preset, version, controllerRuntime }: OperatorValue,
  path: string,
  checker: Checker,
): VersionDefaults {
  const runtime = minorOf(controllerRuntime, `${path}.controllerRuntime`, checker);
  const kueue =
    minorOf(preset === 'kueue' ? version : undefined, `${path}.version`, checker) ?? Infinity;
  return {
    hasFifoQueues:
      runtime === undefined ? kueue < KUEUE_SINCE.priorities : runtime < RUNTIME_SINCE.priorities,
    ...(preset === undefined && (runtime ?? Infinity) < RUNTIME_SINCE.unlimited && EARLIER_RUNTIME),
    ...(kueue < KUEUE_SINCE.higherLimits && EARLIER_KUEUE),
  };
}
