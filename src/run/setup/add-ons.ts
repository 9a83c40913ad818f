/** Creates a cluster's agents and operators. */
import type { ApiServers } from '../../../models/apiserver/index.ts';
import type { ClientLibrary } from '../../../models/client-go/index.ts';
import type { Nodes } from '../../../models/node/index.ts';
import { Agent, OperatorModel } from '../../../models/operators/index.ts';
import {
  type AgentScenario,
  type FaultScenario,
  type KubernetesScenario,
  operatedResources,
} from '../../../spec/scenario/index.ts';
import { IDEAL_CLOCK } from '../../scenario/resolve/build.ts';
import type { ClientPaths } from './client-paths.ts';

export interface AddOnPlace {
  readonly kubernetes: KubernetesScenario;
  readonly faults: readonly FaultScenario[];
  readonly library: ClientLibrary;
  readonly servers: ApiServers;
  readonly paths: ClientPaths;
}

const PLAIN_PROCESS = {
  idleBytes: 40e6,
  memoryLimitBytes: Infinity,
  election: null,
  restartAtNs: Infinity,
} as const;

/** An agent that never exits needs no process, unless a fault hits it. */
function withProcess(agent: AgentScenario, faults: readonly FaultScenario[]): AgentScenario {
  const isHit = faults.some(
    ({ action }) => 'target' in action && `${action.target}/`.startsWith(`agent/${agent.name}/`),
  );
  return isHit ? { process: PLAIN_PROCESS, ...agent } : agent;
}

export function createAgents(place: AddOnPlace, nodes: Nodes): Agent[] {
  const { kubernetes, library, paths, faults } = place;
  const all = place.servers.replicas.map(({ name }) => name);
  const servers = { apiAddresses: paths.pods, all, clock: IDEAL_CLOCK };
  const isAllKwok = kubernetes.nodeGroups.length > 0 && nodes.pools.length === 0;
  return kubernetes.agents
    .filter(({ kind }) => !isAllKwok || kind !== 'daemon')
    .map(
      (one) => new Agent(library.ctx, withProcess(one, faults), library, servers, nodes.nodeNames),
    );
}

export function createOperators(place: AddOnPlace): OperatorModel[] {
  const { kubernetes, library, servers, paths } = place;
  const { operators = [] } = kubernetes;
  const operated = operatedResources(operators);
  return operators.map((scenario) => {
    const onServing = (isServing: boolean): void =>
      servers.setOperatorServing(scenario.name, isServing);
    const own = { servers: paths.pods, clock: IDEAL_CLOCK, operated, onServing };
    return new OperatorModel(library, scenario, own);
  });
}
