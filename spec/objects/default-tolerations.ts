/** kube-apiserver's --default-not-ready-toleration-seconds, and the same for unreachable nodes. */
export interface DefaultTolerations {
  readonly notReadyNs: number;
  readonly unreachableNs: number;
}

export const USUAL_TOLERATIONS: DefaultTolerations = { notReadyNs: 300e9, unreachableNs: 300e9 };
