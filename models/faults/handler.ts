/** Defines the handler of a fault verb, which applies the fault and returns how to undo it. */
import type { FaultAction, FaultScenario } from '../../spec/scenario/index.ts';
import type { FaultWorld } from './world.ts';

export type Undo = () => void;

/** Combines several undo functions into one that runs them in order. */
export function undoAll(undos: readonly (Undo | null)[]): Undo {
  return () => {
    for (const undo of undos) undo?.();
  };
}

/** Applies a fault that lasts `forNs`. Returns its undo function, or null if it needs none. */
export type FaultHandler<A> = (
  action: A,
  world: FaultWorld,
  forNs: number,
  fault: FaultScenario,
) => Undo | null;

/** Maps each fault kind in `K` to its handler. */
export type FaultHandlers<K extends FaultAction['kind']> = {
  readonly [V in K]: FaultHandler<Extract<FaultAction, { readonly kind: V }>>;
};
