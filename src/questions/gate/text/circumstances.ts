/** When a check failed, by the axes of its exercise. */
export const CIRCUMSTANCES: Readonly<Record<string, string>> = {
  'exercise=rollout': 'when it is applied',
  'exercise=restart': 'at the next rollout',
  'exercise=drain': 'when a node is drained',
  'exercise=loss': 'after a loss of all pods',
  'exercise=overlap': 'when its runs overlap',
  'exercise=outage': 'while the webhook is down',
  'exercise=refusal': 'while the webhook refuses connections',
  'exercise=crash': 'after a host crash',
  'exercise=standby': 'after the crash of a standby host',
  'exercise=roll': 'in a rolling restart',
  'exercise=freeze': 'when a host freezes',
  'exercise=standby-freeze': 'when a standby host freezes',
  'exercise=zone': 'after the loss of a zone',
  'exercise=stall': 'after a disk stall',
};
