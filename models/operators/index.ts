/** Models the API clients outside the control plane: operators, JobSet, Kueue and agents. */

export { Agent } from './agents/agent.ts';
export { OperatorBacklog, RECONCILE_WORK } from './backlog.ts';
export {
  RESTART_METRIC,
  RESTART_STAGE_METRIC,
  RESTART_STAGES,
  RESTART_WORK,
  type RestartStage,
} from './batch/restarts.ts';
export { withChildren } from './children.ts';
export { mainQueueOf, operatorLimits, operatorPath, operatorRemedy } from './limits.ts';
export { managerParts } from './manager.ts';
export { OperatorModel } from './operator.ts';
