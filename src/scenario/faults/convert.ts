/** Converts parsed faults to the form that a run takes, and back. */

import { faultLengthNs } from '../../../spec/objects/index.ts';
import type { FaultAction, FaultScenario } from '../../../spec/scenario/index.ts';
import { formatUnit } from '../../../spec/units/index.ts';
import { type FaultValue, type FaultVerb, verbOf } from '../fields/faults.ts';
import type { Checker } from '../reader/checker.ts';
import { specOf } from './specs.ts';
import type { FaultWorldNames, Printed } from './verb.ts';

export function faultsOf(
  values: readonly FaultValue[],
  names: FaultWorldNames,
  checker: Checker,
): FaultScenario[] {
  const given = values.map((value, i) => faultOf(value, i, values, names, checker));
  const startsNs = new Map<number, number>();
  const earliestNs = (index: number): number => {
    if (!startsNs.has(index)) {
      // This ends a cycle, which `checkOrder` reports.
      startsNs.set(index, 0);
      const endsNs = given.flatMap((one, i) =>
        values[index].after?.includes(one.name) ? earliestNs(i) + faultLengthNs(one) : [],
      );
      startsNs.set(index, Math.max(0, ...endsNs) + given[index].atNs);
    }
    return startsNs.get(index)!;
  };
  return given.map((fault, i) => {
    const after = { names: values[i].after ?? [], delayNs: fault.atNs };
    return after.names.length === 0 ? fault : { ...fault, atNs: earliestNs(i), after };
  });
}

function faultOf(
  fault: FaultValue,
  index: number,
  all: readonly FaultValue[],
  names: FaultWorldNames,
  checker: Checker,
): FaultScenario {
  const verb = verbOf(fault) ?? 'disarm';
  const same = all.slice(0, index).filter((f) => f.name === undefined && verbOf(f) === verb).length;
  return {
    name: fault.name ?? (same === 0 ? verb : `${verb}-${same + 1}`),
    atNs: fault.at ?? 0,
    forNs: fault.for,
    everyNs: fault.every,
    times: fault.every === 0 ? 1 : fault.times,
    action: readAction(fault, verb, `faults[${index}]`, names, checker),
  };
}

/** Builds a fault's action. Missing options are reported at `path`, the fault's field path. */
export function readAction(
  fault: FaultValue,
  verb: FaultVerb,
  path: string,
  names: FaultWorldNames,
  checker: Checker,
): FaultAction {
  return specOf(verb).read(fault, {
    names,
    need: (name, value, fallback, example) => {
      if (value !== undefined) return value;
      checker.at(path, 'WT1003', `${verb} needs \`${name}\``, {
        hint: `for example ${name}: ${example}`,
      });
      return fallback;
    },
  });
}

/** Converts a fault action back to the fields of a scenario file. */
export function actionNode({ action }: Pick<FaultScenario, 'action'>): Printed {
  const { print } = specOf(action.kind);
  const target = 'target' in action ? { [action.kind]: action.target } : {};
  const part = 'part' in action ? action.part : undefined;
  return {
    ...target,
    ...print?.(action),
    ...(part === undefined ? {} : { part: formatUnit('ratio', part) }),
  };
}

/** Returns all target names of a fault action. */
export function targetsOf(action: FaultAction): readonly string[] {
  if ('target' in action) return [action.target];
  if ('between' in action) return action.between;
  return 'groups' in action ? action.groups.flat() : [];
}
