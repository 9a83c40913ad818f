/** The lines that can stand in the output of any program, or around it. */

import type { IrrelevanceRule, Line, LineAccount, TroubleKind } from '../text/account.ts';
import { formatShare } from '../text/units.ts';

/** A shell's prompt: `$`, `user@host:~#`, `[user@host dir]$`, `sh-5.1#`, `/ #` or `PS C:\>`. */
const PROMPT = new RegExp(
  String.raw`^\s*(?:\([\w.-]+\) )?(?:[$%❯➜λ](?: |$)|(?:PS )?[A-Z]:\\[^>]*>|PS [/~][^>]*>|` +
    String.raw`(?:\[?[\w.-]+@[\w.-]+(?:[: ][^\s$#%>]+)? ?|[\w.-]+:[~/][^\s$#]* ?|\w*sh-[\d.]+|[~/]\S* )` +
    '[$#%>](?: |$))',
);
/** Output follows a command on its line if the line ends were lost. */
const OUTPUT = /\d ?% |[=:][ "[]*\d+\.\d+ ?m?s\b|\dth=|\d [kMG]B\b|writes\/s/;
const PROGRAMS =
  'sudo|ssh|kubectl|oc|talosctl|etcdctl|journalctl|docker|podman|crictl|curl|cat|grep|fio|mtr|f?ping';
/** A command without a prompt, or the options on its further lines. */
const COMMAND = new RegExp(`^\\s*(?:\\+ )?(?:(?:[A-Z_]+=\\S+ )*(?:${PROGRAMS}) +[^\\s:=]|--[a-z])`);
const OMISSION =
  /^[\s#/<[(*-]*(?:(?:\.{2,}|…)[\s.…]*)?(?:\.{3}|…|⋮|(?:[\w ]{0,24} )?(?:snip(?:ped)?|omitted|truncated|skipped|trimmed|more lines)\b[\w ]{0,24})[\s.…>\])*-]*$/i;
const BORDER = /^[\s+|:=_~*,[\]\u2500-\u257f-]*$|^\s*(?:```|~~~)[\w+-]*\s*$|^\s*<\/?\w+>\s*$/;
/** A comment, a title between marks, or a short label that ends with a colon. */
const HEADING =
  /^\s*(?:#|\/\/ |[=*-]{2,}>? ?[^\s=*-].*[=*-]{2}:?\s*$|(?!\d+ )[^\s=%{"|][^=%{]{0,79}:\s*$)/;
/** A line with a measured figure is no mere heading or command. */
const FIGURE = /\d ?(?:%|(?:[nuµm]?s(?:ec)?|[kMG]i?B)\b)/;

export function isBlank({ text }: Line): boolean {
  return text.trim() === '';
}

export function hasPrompt({ text }: Line): boolean {
  return PROMPT.test(text) && !OUTPUT.test(text);
}

/** The rule for a line that no reader knows. */
export function commonRuleOf({ text }: Line): IrrelevanceRule | undefined {
  if (text.length > 1000) return undefined;
  if (OMISSION.test(text)) return 'omission-mark';
  if (BORDER.test(text)) return 'border';
  const isCommand = COMMAND.test(text.replace(/^\s*# /, ''));
  // The options of a command can have figures.
  if (FIGURE.test(isCommand ? text.replace(/(?:^|\s)-.*/, '') : text)) return undefined;
  if (isCommand) return 'command';
  return HEADING.test(text) ? 'heading' : undefined;
}

export const NO_LEADER = 'etcd had no leader';

/** etcd's own words, which reach its log, etcdctl, talosctl and the logs of its clients. */
const OF_ETCD: readonly (readonly [TroubleKind, RegExp, string])[] = [
  [
    'no-space',
    /\bNOSPACE\b|database space exceeded/,
    'etcd raised a NOSPACE alarm, and refuses writes until it is disarmed',
  ],
  [
    'corrupt',
    /\bCORRUPT\b|etcdserver: corrupt cluster/,
    'etcd raised a CORRUPT alarm, and refuses requests until it is disarmed',
  ],
  ['error', /etcdserver: (?:request timed out|too many requests)/, 'requests to etcd failed'],
  ['no-leader', /etcdserver: no leader|[;,] no leader|RAFT NO LEADER/, NO_LEADER],
];
const ANY_OF_ETCD = new RegExp(OF_ETCD.map(([, { source }]) => source).join('|'));
const ERROR = /^\W*(?:error|fatal|panic|fail(?:ed|ure)?)\b|\brpc error: |^fio: .*\berr(?:or)?\b/i;

/** Returns whether the line has an alarm of etcd, or says that there is no leader. */
export function noteEtcdTrouble(line: Line, account: LineAccount): boolean {
  if (!ANY_OF_ETCD.test(line.text)) return false;
  for (const [kind, pattern, text] of OF_ETCD) {
    if (pattern.test(line.text)) account.trouble(line, kind, text);
  }
  return true;
}

/** From this share of its quota, one compaction interval of writes can fill a database. */
const FULL_PERCENT = 90;

/** By the share that an answer prints. */
export function isNearQuota(databaseBytes: number, quotaBytes: number): boolean {
  return Math.round((100 * databaseBytes) / quotaBytes) >= FULL_PERCENT;
}

export function noteFullQuota(
  line: Line,
  { databaseBytes, quotaBytes }: { readonly databaseBytes: number; readonly quotaBytes: number },
  account: LineAccount,
): void {
  // A negative quota turns the limit off.
  if (!(quotaBytes > 0 && isNearQuota(databaseBytes, quotaBytes))) return;
  const share = formatShare(Math.round((100 * databaseBytes) / quotaBytes) / 100);
  account.trouble(line, 'full-quota', `etcd's database file is at ${share} of its quota`);
}

/** Returns whether a line that no reader knows is an error message. */
export function noteError(line: Line, account: LineAccount): boolean {
  if (!ERROR.test(line.text)) return false;
  account.trouble(line, 'error', 'a command reported an error');
  return true;
}
