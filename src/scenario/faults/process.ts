/** Fault verbs for processes and machines: kill, restart, pause. */
import type { ProcessAction } from '../../../spec/scenario/index.ts';
import { formatUnit } from '../../../spec/units/index.ts';
import { type CheckContext, PROCESS_TARGETS, partOf, type VerbSpecs } from './verb.ts';

export const processSpecs: VerbSpecs<ProcessAction> = {
  kill: {
    targets: PROCESS_TARGETS,
    read: (fault) => ({
      kind: 'kill',
      target: fault.kill ?? '',
      restartAfterNs: fault.restartAfter ?? Number.NaN,
      loseData: fault.loseData,
      ...partOf(fault),
    }),
    check: (_, { keys, path, checker }) => {
      if (!keys.includes('for') || !keys.includes('restartAfter')) return;
      checker.at(`${path}.restartAfter`, 'WT1009', 'for and restartAfter cannot be combined');
    },
    print: ({ restartAfterNs: after, loseData }) => ({
      ...(Number.isNaN(after) ? {} : { restartAfter: formatUnit('duration', after) }),
      loseData,
    }),
  },
  restart: {
    targets: PROCESS_TARGETS,
    read: (fault) => ({
      kind: 'restart',
      target: fault.restart ?? '',
      graceful: fault.graceful,
      ...(fault.rolling ? { rolling: true } : {}),
      ...(fault.strategy && { strategy: fault.strategy }),
      ...(fault.strategy === 'replace' && {
        deleteAfterNs: fault.deleteAfter,
        maxSurge: fault.maxSurge,
      }),
      ...partOf(fault),
    }),
    check: checkStrategy,
    print: ({ graceful, rolling, strategy, deleteAfterNs, maxSurge }) => ({
      graceful,
      ...(rolling ? { rolling } : {}),
      ...(strategy && { strategy }),
      ...(maxSurge !== undefined && { maxSurge }),
      ...(deleteAfterNs !== undefined && { deleteAfter: formatUnit('duration', deleteAfterNs) }),
    }),
  },
  pause: {
    targets: PROCESS_TARGETS,
    read: (fault) => ({ kind: 'pause', target: fault.pause ?? '', ...partOf(fault) }),
  },
};

function checkStrategy(
  { target, strategy, maxSurge }: Extract<ProcessAction, { kind: 'restart' }>,
  { names, keys, path, checker }: CheckContext,
): void {
  for (const key of ['deleteAfter', 'maxSurge']) {
    if (strategy !== 'replace' && keys.includes(key))
      checker.at(`${path}.${key}`, 'WT1018', `${key} needs strategy: replace`);
  }
  if (strategy === undefined) return;
  const { members } = names.etcd;
  const isOnPlane = (name: string): boolean => /^control-plane\/(\d+|all)$/.test(name);
  if (names.kubernetes === null || !isOnPlane(target)) {
    checker.at(`${path}.strategy`, 'WT1109', `${target} is no control-plane host`, {
      hint: 'use restart: control-plane/all, or remove strategy',
    });
  } else if (
    maxSurge === 0 &&
    isOnPlane(members[0]?.host ?? '') &&
    new Set(members.map(({ host }) => host)).size < 3
  ) {
    checker.at(`${path}.maxSurge`, 'WT1109', 'maxSurge: 0 needs etcd members on three hosts', {
      hint: 'set controlPlane.replicas: 3, or remove maxSurge',
    });
  }
}
