/** Notes a disk that is slower than etcd's guidance, which `calibrate` reports too. */

import { quantile } from '../../../engine/dist/index.ts';
import type { DiskScenario, Scenario } from '../../../spec/scenario/index.ts';
import { isSlowWithoutStalls, WAL_FSYNC_P99_NS } from '../../scenario/reader/profile.ts';
import { memberDisks } from '../../scenario/resolve/disks.ts';
import type { DiskProfile } from '../../scenario/schema/value-types.ts';
import type { Finding } from './note.ts';

const inMs = (ns: number): string => `${Number((ns / 1e6).toPrecision(3))} ms`;

/** A measured disk has a note of its own on stalls. */
function slowHint(disk: DiskScenario): string {
  return disk.fsyncKind !== 'response' && isSlowWithoutStalls(disk)
    ? 'A real disk that is so slow also stalls. This one does not, so it causes fewer elections.'
    : 'The guidance is for any cluster; this answer is for the simulated load.';
}

/** A screen has room for one note, so this one also says how the measurement was read. */
export function guidanceFindings(
  point: number,
  scenario: Scenario,
  profiles: readonly DiskProfile[],
): Finding[] {
  return memberDisks(scenario, 'walDisk').flatMap((disk) => {
    const { fsync, fsyncKind, profile } = disk;
    const body = fsync.kind === 'mixture' ? fsync.body : fsync;
    // A constant is a what-if, and no disk that somebody has.
    const isReal = fsyncKind === 'response' || body.kind !== 'constant';
    const p99Ns = quantile(body, 0.99);
    const isSlow = isReal && p99Ns > WAL_FSYNC_P99_NS;
    const { cautions = [] } = profiles.find(({ name }) => name === profile) ?? {};
    // A stored scenario has the numbers of its disk, and no notes on their file.
    const isNoted = cautions.every((one) =>
      scenario.fieldNotes?.some(({ text }) => text.includes(one)),
    );
    if (!isSlow && isNoted) return [];
    const above = `its fsync p99 of ${inMs(p99Ns)} is above etcd's guidance of 10 ms`;
    const facts = [...(isSlow ? [above] : []), ...cautions].join('; ');
    return {
      code: 'measured-disk',
      subject: '',
      message: `etcd's disk${profile === '' ? '' : ` (${profile})`}: ${facts}.`,
      hint: isSlow ? slowHint(disk) : '',
      point,
      weight: p99Ns,
    };
  });
}
