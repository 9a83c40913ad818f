/**
 * Computes the cost of a kube-proxy sync by mode, table size and change size, and the cost of a new
 * connection's traversal of the tables.
 *
 * Only changes are written, but every sync pays for the whole table: kube-proxy scans it,
 * iptables-legacy copies it out of the kernel and back, iptables-nft rewrites the chain of all
 * services, and `nft` lists it. An nf_tables transaction takes time quadratic in its size, which is
 * what delays a new node.
 *
 * Sources: pkg/proxy/{iptables,nftables}/proxier.go, KEP-3453, validation/node.
 *
 * Not modelled: xtables lock contention, conntrack cleanup, the `iptables-save` of each syncPeriod
 * in large clusters, session affinity.
 */
import type { Constants } from '../../../engine/core/index.ts';
import type { KubeProxyScenario } from '../../../spec/scenario/index.ts';

export interface ProxyTables {
  readonly services: number;
  readonly endpoints: number;
}

/** Scope of a sync: the changed objects, a full rewrite, or the first write to an empty kernel. */
export type SyncScope = ProxyTables | 'full' | 'first';

/** iptables/proxier.go: largeClusterEndpointsThreshold. */
const SMALL_ENDPOINTS_MAX = 1000;
const NOTHING: ProxyTables = { services: 0, endpoints: 0 };

const objectsOf = ({ services, endpoints }: ProxyTables) => services + endpoints;

export class ProxyCosts {
  readonly #constants: Constants;
  readonly #proxy: KubeProxyScenario;

  constructor(constants: Constants, proxy: KubeProxyScenario) {
    this.#constants = constants;
    this.#proxy = proxy;
  }

  /** Whether kube-proxy does a full sync after an hour without one. */
  rewritesHourly({ endpoints }: ProxyTables): boolean {
    const { hourlyFullSync } = this.#proxy;
    if (hourlyFullSync === 'whileSmall') return endpoints <= SMALL_ENDPOINTS_MAX;
    return hourlyFullSync === 'always';
  }

  /** One sync, in ns. A service that has changed is written with all its endpoints. */
  syncNs(all: ProxyTables, scope: SyncScope): number {
    const written = typeof scope === 'string' ? all : scope;
    const there = scope === 'first' ? NOTHING : all;
    const ownNs = this.#ns('syncNs') + objectsOf(all) * this.#ns('objectNs');
    switch (this.#proxy.mode) {
      case 'iptables':
        return ownNs + this.#iptablesNs(there, written, typeof scope === 'string');
      case 'nftables':
        return ownNs + this.#nftablesNs(there, written);
      case 'ipvs': {
        const listNs = objectsOf(there) * this.#ns('ipvsListNs');
        return ownNs + listNs + objectsOf(written) * this.#ns('ipvsObjectNs');
      }
      case 'ebpf':
        return this.#ns('syncNs') + objectsOf(written) * this.#ns('ebpfObjectNs');
      case 'none':
        return 0;
    }
  }

  /**
   * Time for a connection's first packet to find its endpoint, in ns, by formula. iptables scans
   * half of the service rules on average; other modes do one lookup. Later packets use only
   * conntrack in every mode.
   */
  firstPacketNs(services: number): number {
    const { mode, iptablesBackend } = this.#proxy;
    const lookupNs = this.#constants.get('proxypath.lookupNs');
    if (mode !== 'iptables') return mode === 'none' ? 0 : lookupNs;
    const ruleNs = this.#constants.get(`proxypath.${iptablesBackend}RuleNs`);
    return lookupNs + Math.round((ruleNs * services) / 2);
  }

  /** Each service and each endpoint is a chain. */
  #iptablesNs(there: ProxyTables, written: ProxyTables, isFull: boolean): number {
    const chains = objectsOf(written);
    let ns = isFull ? this.#ns('iptablesJumpsNs') : 0;
    if (there.endpoints <= SMALL_ENDPOINTS_MAX) ns += objectsOf(there) * this.#ns('iptablesSaveNs');
    if (this.#proxy.iptablesBackend === 'legacy') {
      return ns + objectsOf(there) * this.#ns('legacyCopyNs') + chains * this.#ns('legacyChainNs');
    }
    const dispatch = isFull ? 0 : there.services;
    ns += this.#ns('nfTablesNs') + (dispatch + chains) * this.#ns('nfTablesChainNs');
    return ns + chains * chains * this.#ns('iptablesPairNs');
  }

  /** Each service is a chain and a map of its endpoints. */
  #nftablesNs(there: ProxyTables, written: ProxyTables): number {
    const { hasEndpointChains, usesNetlink } = this.#proxy;
    const chainsOf = (tables: ProxyTables) =>
      hasEndpointChains ? objectsOf(tables) : tables.services;
    const { services, endpoints } = written;
    // Since 1.37, a single-endpoint service needs no map. Assume as many maps as possible.
    const maps = usesNetlink ? Math.max(0, Math.min(services, endpoints - services)) : services;
    const chains = chainsOf(written);
    const writeNs =
      (chains + maps) * this.#ns('nfTablesChainNs') + maps * chains * this.#ns('nftPairNs');
    if (usesNetlink) return writeNs;
    const listNs =
      (chainsOf(there) + there.services) * this.#ns('nftListNs') +
      there.endpoints * this.#ns('nftListElementNs') +
      there.services * there.services * this.#ns('nftListPairNs');
    return this.#ns('nfTablesNs') + listNs + writeNs;
  }

  #ns(name: string): number {
    return this.#constants.get(`kubeproxy.${name}`);
  }
}
