/** The context of models and resources. */
import type { Constants, Simulation } from '../core/index.ts';
import type { Metrics } from '../metrics/index.ts';

/** The context passed to the constructor of every model and resource. */
export interface ModelContext {
  readonly sim: Simulation;
  readonly metrics: Metrics;
  readonly constants: Constants;
}
