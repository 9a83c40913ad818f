/** Compares simulations with the metrics of a real cluster. */
export { candidatesOf, type FaultCandidate } from './candidates.ts';

export {
  type ClusterComparison,
  type ClusterComparisonVerdict,
  type ComparedMetric,
  compareWithCluster,
} from './compare.ts';
export { componentLoad } from './component-load.ts';
export { changesOf, findIncident, type Incident, type ObservedChange } from './incident.ts';
export { type KeyFigure, keyFigures } from './key-figures.ts';
export {
  EXPLAINED_MIN,
  type IncidentFit,
  Postmortem,
  type Schedule,
  type SizedCandidate,
  scheduleOf,
} from './postmortem.ts';
export { type IncidentTimeline, observedTimeline, partOf } from './timeline.ts';
