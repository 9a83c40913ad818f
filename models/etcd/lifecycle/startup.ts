/**
 * Models a member's startup. It reads the database file and the WAL, then rebuilds the key index
 * from every revision in the file (etcd mvcc/kvstore.go `restore`). It listens only after that, so
 * a probe that gives up earlier kills it.
 *
 * The page cache is assumed to be cold, as after a reboot. With a warm cache a real start is
 * faster.
 */

import type { EtcdMember } from '../member.ts';
import type { EtcdShared } from '../shared.ts';

/** Files are read in chunks, so that other I/O interleaves and a kill stops the reading. */
const READ_BYTES = 16 * 1024 * 1024;
/** `etcd.bootNs` was measured with a small store and includes this much work on the index. */
const INDEX_NS_IN_BOOT = 50e6;

const Step = { opened: 0, read: 1, indexed: 2 } as const;

/** The CPU time to build the key index of a store. */
export function indexBuildNs(
  constants: EtcdShared['constants'],
  keys: { readonly revisions: number; readonly liveKeys: number },
): number {
  return (
    keys.revisions * constants.get('etcd.bootRevisionNs') +
    keys.liveKeys * constants.get('etcd.bootKeyNs')
  );
}

export class Startup {
  readonly #shared: EtcdShared;
  readonly #member: EtcdMember;
  readonly #onStarted: () => void;
  readonly #stepType: number;
  #unreadBytes = 0;
  /** Number of unfinished start-up steps. Opening the store and reading it run in parallel. */
  #waitsFor = 0;

  constructor(shared: EtcdShared, member: EtcdMember, onStarted: () => void) {
    this.#shared = shared;
    this.#member = member;
    this.#onStarted = onStarted;
    this.#stepType = shared.sim.eventType(`${member.name}/boot`, (step, incarnation) => {
      if (member.process.isCurrent(incarnation)) this.#onStep(step);
    });
  }

  begin(): void {
    const { constants, sim } = this.#shared;
    const { backend, backendDisk, process, raft } = this.#member;
    const mapNs = (backend.fileBytes * 1e9) / constants.get('etcd.bootReadBytesPerSecond');
    const openNs = Math.round(constants.get('etcd.bootNs') + mapNs);
    sim.schedule(openNs, this.#stepType, Step.opened, process.incarnation);
    this.#waitsFor = 1;
    if (backendDisk.options.bandwidthBytesPerSecond === Infinity) return;
    this.#waitsFor = 2;
    const { log } = raft;
    const walBytes = log.bytes(Math.max(log.offset, log.snapshotIndex) + 1, log.lastIndex);
    this.#unreadBytes = Math.ceil(backend.fileBytes + walBytes);
    this.#read();
  }

  #onStep(step: number): void {
    if (step === Step.indexed) this.#onStarted();
    else if (step === Step.read && this.#unreadBytes > 0) this.#read();
    else if (--this.#waitsFor === 0) this.#rebuildIndex();
  }

  #read(): void {
    const { backendDisk, process } = this.#member;
    const bytes = Math.min(READ_BYTES, this.#unreadBytes);
    this.#unreadBytes -= bytes;
    backendDisk.read(bytes, this.#stepType, Step.read, process.incarnation);
  }

  #rebuildIndex(): void {
    const { constants, features, keys } = this.#shared;
    const { backend, process } = this.#member;
    const allNs = indexBuildNs(constants, keys);
    const workNs = features.indexBuilds * allNs * backend.storedShare - INDEX_NS_IN_BOOT;
    if (workNs > 0) process.execute(workNs, this.#stepType, Step.indexed, process.incarnation);
    else this.#onStarted();
  }
}
