/** Checks a feature gate as a Kubernetes component does (component-base featuregate). */
import {
  GATES_LISTED,
  GATES_LOCKED_OFF,
  GATES_LOCKED_ON,
  GATES_SINCE,
  GATES_UNTIL,
} from './gate-versions.ts';
import { minorsByName } from './versions.ts';

const SINCE = minorsByName(GATES_SINCE);
const UNTIL = minorsByName(GATES_UNTIL);
const LOCKED_ON = minorsByName(GATES_LOCKED_ON);
const LOCKED_OFF = minorsByName(GATES_LOCKED_OFF);

export const GATE_NAMES: readonly string[] = [...SINCE.keys()];

/** Why a component of this version does not start with the gate. Undefined if it starts. */
export function gateRefusal(gate: string, isOn: boolean, minor: number): string | undefined {
  const [since, until = Infinity] = [SINCE.get(gate), UNTIL.get(gate)];
  const lacks = `has no feature gate ${gate}`;
  if (since === undefined)
    return minor >= GATES_LISTED.first && minor <= GATES_LISTED.last ? lacks : undefined;
  if (minor < since) return `${lacks}: it came with 1.${since}`;
  if (minor > until) return `${lacks}: it was removed after 1.${until}`;
  const locked = (isOn ? LOCKED_OFF : LOCKED_ON).get(gate) ?? Infinity;
  return minor >= locked ? `accepts only ${gate}=${!isOn}, since 1.${locked}` : undefined;
}
