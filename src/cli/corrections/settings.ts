/** Finds the command lines that a user can have meant by a refused setting. */

import type { ParseResult } from '../../scenario/parse-scenario.ts';
import { nameReadings, type SettingReading } from '../../scenario/settings/name-readings.ts';
import { valueReadings } from '../../scenario/settings/value-readings.ts';
import type { Problem } from '../../scenario/syntax/problem.ts';
import type { CommandLine, Correction } from '../arguments/command-line.ts';
import { splitOverrides } from '../flags/options.ts';

/** Reads the scenario with these settings. */
export type SettingsCheck = (set: readonly string[]) => ParseResult;

/** A setting can have a wrong name, a wrong separator and no unit. */
const DEPTH_MAX = 3;
/** Each reading is checked by reading the scenario. */
const CHECKED_MAX = 24;
const CORRECTIONS_MAX = 8;

const settingOf = ({ path, value }: SettingReading): string => `${path}=${value}`;

function readingOf(setting: string): SettingReading {
  const [path, value = ''] = setting.split(/=(.*)/s);
  return { path, value };
}

/** Checks one setting beside those that are right. */
class ReadingSearch {
  readonly #check: (setting: string) => ParseResult;

  constructor(others: readonly string[], check: SettingsCheck) {
    this.#check = (setting) => check([...others, setting]);
  }

  /** The valid readings. A setting without effect is none. */
  valid(reading: SettingReading, depth = 0): SettingReading[] {
    const result = this.#check(settingOf(reading));
    const problem = problemOf(settingOf(reading), result.problems);
    if (problem === undefined)
      return result.problems.some(({ code }) => code === 'WT1503') ? [] : [reading];
    if (depth === DEPTH_MAX) return [];
    const { path, value, meaning } = reading;
    const values = problem.code === 'WT1502' ? [] : valueReadings(path, value, problem);
    // A name that was guessed is not guessed again.
    const names = meaning === undefined ? nameReadings(path, value, problem) : [];
    for (const group of [values.map((other) => ({ ...reading, value: other })), ...names]) {
      const found = group.slice(0, CHECKED_MAX).flatMap((one) => this.valid(one, depth + 1));
      if (found.length > 0) return found;
    }
    return [];
  }
}

/** A sweep without an axis is not read at all, so its settings are checked as a run's. */
export function sweepCheck(asSweep: SettingsCheck, asRun: SettingsCheck): SettingsCheck {
  return (set) => {
    const result = asSweep(set);
    const lacksAxis = result.problems.some(
      ({ code, path }) => code === 'WT1601' && path === 'sweep',
    );
    return lacksAxis ? asRun(set) : result;
  };
}

function problemOf(setting: string, problems: readonly Problem[]): Problem | undefined {
  return problems.find(({ file }) => file === `-s ${setting}`);
}

/** A wrong path hides the errors in values, so the search repeats without it. */
function wrongAmong(given: readonly string[], check: SettingsCheck): string[] {
  const { problems } = check(given);
  const wrong = given.filter((setting) => problemOf(setting, problems));
  if (wrong.length === 0) return [];
  return [
    ...wrong,
    ...wrongAmong(
      given.filter((one) => !wrong.includes(one)),
      check,
    ),
  ];
}

/** `--vary` has a range where the setting has one value, so there only the path is replaced. */
function replaced(line: CommandLine, wrong: string, right: SettingReading): CommandLine {
  const exchanged = (setting: string): string => (setting === wrong ? settingOf(right) : setting);
  const operands = line.operands.map((operand) => {
    const { file, set } = splitOverrides(operand);
    return [file, ...set.map(exchanged)].join('@');
  });
  const before = readingOf(wrong);
  return line.as(line.command, operands).mapFlags((flag) => {
    if (flag.value === undefined) return flag;
    if (flag.name === 'set') return { ...flag, value: exchanged(flag.value) };
    const varied = readingOf(flag.value);
    if (!flag.name.startsWith('vary') || varied.path !== before.path) return flag;
    const unit = right.value.startsWith(before.value) ? right.value.slice(before.value.length) : '';
    const value = varied.value.replace(/\d(?=$|\.\.|,(?!\d+\)$)|(?<!,.*,.*)\))/g, `$&${unit}`);
    return { ...flag, value: settingOf({ path: right.path, value }) };
  });
}

interface Candidate extends Correction {
  readonly set: readonly string[];
}

/** Users write `seeds` as a setting, but it is a flag. */
function asFlag(candidate: Candidate, wrong: string): Candidate[] {
  const { path, value } = readingOf(wrong);
  const isSetting = candidate.line.valuesOf('set').includes(wrong);
  const count = value.replace(/[.,](?=\d{3}\b)/g, '').replace(/k$/i, '000');
  if (path.toLowerCase() !== 'seeds' || !isSetting || !/^\d+$/.test(count)) return [];
  const line = candidate.line
    .mapFlags((flag) => (flag.name === 'set' && flag.value === wrong ? [] : flag))
    .with({ seeds: count });
  return [{ ...candidate, line, set: candidate.set.filter((one) => one !== wrong) }];
}

/** Every combination of readings with which the scenario is valid. */
export function correctedSettings(
  line: CommandLine,
  given: readonly string[],
  check: SettingsCheck,
): Candidate[] {
  const wrongs = wrongAmong(given, check);
  const search = new ReadingSearch(
    given.filter((one) => !wrongs.includes(one)),
    check,
  );
  let candidates: Candidate[] = [{ line, meanings: [], set: given }];
  for (const wrong of wrongs) {
    const isFlag = candidates.length > 0 && asFlag(candidates[0], wrong).length > 0;
    const readings = isFlag ? [] : search.valid(readingOf(wrong));
    candidates = candidates
      .flatMap((one) => [
        ...asFlag(one, wrong),
        ...readings.map((reading) => ({
          line: replaced(one.line, wrong, reading),
          meanings: [...one.meanings, ...(reading.meaning ? [reading.meaning] : [])],
          set: one.set.map((setting) => (setting === wrong ? settingOf(reading) : setting)),
        })),
      ])
      .slice(0, CORRECTIONS_MAX);
  }
  return candidates.filter(({ set }) => check(set).problems.length === 0);
}

/** `run` takes no list of values. `check` reads the settings as the axes of a sweep. */
export function correctedToSweep(
  line: CommandLine,
  given: readonly string[],
  check: SettingsCheck,
): Correction[] {
  if (!given.some((setting) => /,|\.\./.test(setting))) return [];
  return correctedSettings(line.as('sweep'), given, check)
    .filter(({ set }) => (check(set).experiment?.points.length ?? 0) > 1)
    .map((one) => ({ ...one, meanings: [...one.meanings, 'a run for each value'] }));
}
