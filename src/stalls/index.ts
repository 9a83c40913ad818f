/** Elections and pauses of writes per day, from the tails of etcd's disks. */
export {
  ELECTIONS_METRIC,
  estimateStalls,
  hasKnownTail,
  type StallEstimate,
} from './estimate.ts';
export { MEMBERS_MIN } from './terms.ts';
export {
  besideText,
  HOW_TO_MEASURE,
  patienceText,
  perDayText,
  stallsClause,
  stallsText,
} from './text.ts';
