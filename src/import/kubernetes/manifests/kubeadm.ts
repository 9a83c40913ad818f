/** The fields of kubeadm's configuration: v1beta3 has extraArgs as maps, and v1beta4 as lists. */

import type { Reading } from '../../reader/reading.ts';
import { inert, type Read, seen, unread } from '../../reader/rules.ts';
import { flag, text } from '../../reader/values.ts';
import type { ComponentKey } from '../container-command.ts';
import { VARIABLE } from './container.ts';
import { ANY_OBJECT } from './metadata.ts';
import { EXTRA_ARGS, useExtraArgs, useVariables } from './program-settings.ts';

const PROGRAM = { extraArgs: EXTRA_ARGS, extraEnvs: [seen(VARIABLE)] };

export const CLUSTER_CONFIGURATION = {
  ...ANY_OBJECT,
  kubernetesVersion: text,
  apiServer: PROGRAM,
  controllerManager: PROGRAM,
  scheduler: PROGRAM,
  etcd: { local: { ...PROGRAM, imageTag: text }, external: { endpoints: [text] } },
  proxy: { disabled: flag },
  clusterName: inert,
};

/** An InitConfiguration or a JoinConfiguration, which describes one node. */
export const REGISTRATION = {
  ...ANY_OBJECT,
  skipPhases: seen([text], unread(['addon/kube-proxy'])),
  nodeRegistration: { kubeletExtraArgs: EXTRA_ARGS },
};

export type KubeadmCluster = Read<typeof CLUSTER_CONFIGURATION>;
export type KubeadmRegistration = Read<typeof REGISTRATION>;

export function programsOf(cluster: KubeadmCluster): [ComponentKey, Read<typeof PROGRAM>][] {
  return [
    ['kube-apiserver', cluster.apiServer ?? {}],
    ['kube-controller-manager', cluster.controllerManager ?? {}],
    ['kube-scheduler', cluster.scheduler ?? {}],
    ['etcd', cluster.etcd?.local ?? {}],
  ];
}

/** Records which flags and variables the scenario keeps. */
export function useSettings(reading: Reading, cluster: KubeadmCluster = {}): void {
  for (const [program, { extraArgs, extraEnvs }] of programsOf(cluster)) {
    useExtraArgs(reading, extraArgs);
    useVariables(reading, program, extraEnvs);
  }
}
