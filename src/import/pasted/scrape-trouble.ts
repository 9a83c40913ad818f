/** Finds the trouble that etcd's own metrics show: no leader, an alarm, or a full quota. */

import type { Line, LineAccount } from '../text/account.ts';
import { parsePrometheus } from '../text/prometheus-text.ts';
import { NO_LEADER, noteEtcdTrouble, noteFullQuota } from './common-lines.ts';

const HAS_LEADER = 'etcd_server_has_leader';
const ALARMS = 'etcd_debugging_server_alarms';
const DATABASE = 'etcd_mvcc_db_total_size_in_bytes';
const QUOTA = 'etcd_server_quota_backend_bytes';
const NAMES = [HAS_LEADER, ALARMS, DATABASE, QUOTA];

export class ScrapeTrouble {
  readonly #account: LineAccount;
  /** The size and the quota of each member, until both are known. */
  readonly #members = new Map<string, Map<string, number>>();

  constructor(account: LineAccount) {
    this.#account = account;
  }

  read(line: Line): void {
    const [sample] = parsePrometheus(line.text, (name) => NAMES.includes(name));
    if (sample === undefined) return;
    const { name, labels, value } = sample;
    if (name === HAS_LEADER) {
      if (value === 0) this.#account.trouble(line, 'no-leader', NO_LEADER);
    } else if (name === ALARMS) {
      if (value > 0) noteEtcdTrouble(line, this.#account);
    } else {
      const key = JSON.stringify([line.section, labels]);
      const figures = (this.#members.get(key) ?? new Map<string, number>()).set(name, value);
      this.#members.set(key, figures);
      const [databaseBytes, quotaBytes] = [figures.get(DATABASE), figures.get(QUOTA)];
      if (databaseBytes === undefined || quotaBytes === undefined) return;
      this.#members.delete(key);
      noteFullQuota(line, { databaseBytes, quotaBytes }, this.#account);
    }
  }
}
