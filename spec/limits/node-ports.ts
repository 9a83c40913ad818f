/** The ports that kube-apiserver gives to Services of the types NodePort and LoadBalancer. */

export const NODE_PORT_FLAG = 'service-node-port-range';
export const PORT_MAX = 65_535;

export interface PortRange {
  readonly first: number;
  readonly last: number;
}

export const DEFAULT_NODE_PORTS: PortRange = { first: 30_000, last: 32_767 };

export const portCount = ({ first, last }: PortRange): number => last - first + 1;

/** Reads `N`, `FIRST-LAST` or `FIRST+OFFSET` (apimachinery util/net/port_range.go `Set`). */
export function parsePortRange(text: string): PortRange | undefined {
  const [, start, sign, end = start] = /^(\d+)(?:([-+])(\d+))?$/.exec(text.trim()) ?? [];
  const first = Number(start);
  const last = Number(end) + (sign === '+' ? first : 0);
  return first <= last && last <= PORT_MAX ? { first, last } : undefined;
}

export function takesNodePorts(serviceType: string | undefined): boolean {
  return serviceType === 'NodePort' || serviceType === 'LoadBalancer';
}
