/**
 * Timestamps of API objects. metav1.Time has whole seconds (apimachinery
 * pkg/apis/meta/v1/time_proto.go), so a duration measured from a creationTimestamp is half a second
 * too long on average.
 */

const SECOND_NS = 1e9;
/** Runs start mid-second, so objects created at whole simulated seconds get the average error. */
const PHASE_NS = SECOND_NS / 2;

/**
 * Returns `metadata.creationTimestamp`, as simulated time, for an object created at `createdNs`.
 */
export function creationTimestampNs(createdNs: number): number {
  return Math.floor((createdNs + PHASE_NS) / SECOND_NS) * SECOND_NS - PHASE_NS;
}
