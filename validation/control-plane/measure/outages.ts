/**
 * `npx tsx outages.ts VERSION FOLDER...` prints a row of data/outages.csv for each directory in
 * which outages.sh has run. Times are seconds from the start of the outage; empty = never happened.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'csv-stringify/sync';

interface AuditEvent {
  readonly stage: string;
  readonly verb: string;
  readonly requestURI: string;
  readonly stageTimestamp: string;
  readonly user: { readonly username: string };
  readonly objectRef?: {
    readonly resource: string;
    readonly subresource?: string;
    readonly name?: string;
  };
  readonly responseStatus?: { readonly code: number };
}

/** A successful API request. */
interface Call {
  readonly atS: number;
  readonly host: number;
  readonly user: string;
  /** Verb and resource, such as `update nodes/status`. */
  readonly what: string;
  readonly name: string;
}

const HOSTS = [0, 1, 2];
/** Length of the analysed window, in seconds from the start of the outage. */
const WINDOW_S = 130;
const NODE_CONTROLLER = 'system:serviceaccount:kube-system:node-controller';

function linesOf(folder: string, file: string): string[] {
  return readFileSync(join(folder, file), 'utf8').trimEnd().split('\n');
}

function callsOf(folder: string, host: number, beginsS: number): Call[] {
  return linesOf(folder, `audit${host}.log`).flatMap((line) => {
    const { objectRef: ref, ...event }: AuditEvent = JSON.parse(line);
    const isDone =
      event.stage === (event.verb === 'watch' ? 'ResponseStarted' : 'ResponseComplete');
    if (!isDone || ref === undefined || (event.responseStatus?.code ?? 500) >= 300) return [];
    const verb = event.requestURI.includes('sendInitialEvents=true') ? 'stream' : event.verb;
    const what = `${verb} ${[ref.resource, ref.subresource].filter(Boolean).join('/')}`;
    const atS = Date.parse(event.stageTimestamp) / 1000 - beginsS;
    return [{ atS, host, user: event.user.username, what, name: ref.name ?? '' }];
  });
}

function rowOf(version: string, folder: string) {
  const [[beginsS, outage], [endsS]] = linesOf(folder, 'marks.txt').map(stamped);
  const isInside = (atS: number) => atS >= 0 && atS <= WINDOW_S;
  const calls = HOSTS.flatMap((host) => callsOf(folder, host, beginsS))
    .filter(({ atS }) => isInside(atS))
    .sort((a, b) => a.atS - b.atS);
  const all = (what: string, user = '') =>
    calls.filter((call) => call.what === what && call.user.startsWith(user));
  const exits = linesOf(folder, 'exits.txt')
    .map(stamped)
    .map(([atS, name]) => ({ atS: atS - beginsS, name }))
    .filter(({ atS, name }) => isInside(atS) && /^(kcm|sched)/.test(name));
  const exitS = (of: string) => seconds(exits.find(({ name }) => name.startsWith(of))?.atS);
  const locks = all('update leases').filter(({ name }) => name === 'kube-controller-manager');
  const unknown = all('update nodes/status', NODE_CONTROLLER);
  return {
    version,
    outage,
    lasts_s: seconds(endsS - beginsS),
    exits: exits.length,
    controllers_exit_s: exitS('kcm'),
    scheduler_exit_s: exitS('sched'),
    next_leader_s: seconds(locks.find(({ host }) => host !== 0)?.atS),
    nodes_unknown: new Set(unknown.map(({ name }) => name)).size,
    first_unknown_s: seconds(unknown[0]?.atS),
    last_taint_change_s: seconds(all('patch nodes', NODE_CONTROLLER).at(-1)?.atS),
    lease_writes: all('update leases').length,
    pod_lists: all('list pods').filter(isOfClient).length,
    pod_streams: all('stream pods').filter(isOfClient).length,
  };
}

/** Excludes the requests of the API server's own informers. */
function isOfClient({ user }: Call): boolean {
  return user !== 'system:apiserver';
}

function stamped(line: string): [number, string] {
  const [time, name] = line.split(' ');
  return [Number(time), name];
}

function seconds(value: number | undefined): string {
  return value?.toFixed(1) ?? '';
}

const [version, ...folders] = process.argv.slice(2);
const rows = folders.map((folder) => rowOf(version, folder));
process.stdout.write(stringify(rows, { header: true }));
