/** Imports dynamic resource allocation: claims become `devices`, and slices those of nodes. */
import { groupBy } from '../../../../engine/core/index.ts';
import { at, type Json, type JsonMap, listOf, mapOf, numberOf, textOf } from '../json.ts';
import type { NoteTaker } from '../tally.ts';

const DRIVER = /device\.driver\s*==\s*["']([^"']+)["']/;

interface DeviceClass {
  readonly driver: string;
  /** Whether it selects only some of its driver's devices. */
  readonly isSelective: boolean;
  /** Pods can also request its devices under this name. */
  readonly extendedName: string;
}

interface Slice {
  readonly node: string;
  readonly driver: string;
  readonly pool: string;
  readonly generation: number;
  readonly devices: number;
}

export class Devices {
  readonly #classes = new Map<string, DeviceClass>();
  /** The `devices` field of each claim and claim template, by kind, namespace and name. */
  readonly #claims = new Map<string, JsonMap>();
  readonly #slices: Slice[] = [];
  #ofNodes: ReadonlyMap<string, Readonly<Record<string, number>>> | undefined;

  addClass(name: string, { spec }: JsonMap): void {
    const rules = listOf(at(spec, 'selectors')).map((one) => textOf(at(one, 'cel', 'expression')));
    this.#classes.set(name, {
      driver: DRIVER.exec(rules.join())?.[1] ?? name,
      isSelective: rules.some((rule) => rule.replace(DRIVER, '').trim() !== ''),
      extendedName: textOf(at(spec, 'extendedResourceName')),
    });
  }

  addClaim(kind: string, namespace: string, name: string, { spec }: JsonMap): void {
    const claim = kind === 'ResourceClaim' ? spec : at(spec, 'spec');
    this.#claims.set(`${kind} ${namespace}/${name}`, mapOf(at(claim, 'devices')));
  }

  addSlice({ spec }: JsonMap, note: NoteTaker): void {
    const node = textOf(at(spec, 'nodeName'));
    const devices = listOf(at(spec, 'devices'));
    if (node === '') {
      note('devices that belong to no single node are not modelled and are skipped', '');
      return;
    }
    const has = (key: string): boolean =>
      devices.some((one) => at(one, key) ?? at(one, 'basic', key));
    for (const key of ['consumesCounters', 'allowMultipleAllocations', 'taints'].filter(has))
      note(`${key} of devices is not modelled: each device serves one pod`, '');
    this.#slices.push({
      node,
      driver: textOf(at(spec, 'driver')),
      pool: textOf(at(spec, 'pool', 'name')),
      generation: numberOf(at(spec, 'pool', 'generation'), 0),
      devices: devices.length,
    });
  }

  /** By node, and then by class. A driver also counts as the class of its name. */
  get ofNodes(): ReadonlyMap<string, Readonly<Record<string, number>>> {
    if (this.#ofNodes !== undefined) return this.#ofNodes;
    const nodes = new Map<string, Record<string, number>>();
    for (const slices of groupBy(this.#slices, (one) => `${one.driver} ${one.pool}`).values()) {
      const latest = slices.reduce((most, { generation }) => Math.max(most, generation), 0);
      for (const { node, driver, devices } of slices.filter((one) => one.generation === latest)) {
        const counts = nodes.get(node) ?? {};
        for (const name of this.#namesOf(driver)) counts[name] = (counts[name] ?? 0) + devices;
        nodes.set(node, counts);
      }
    }
    this.#ofNodes = nodes;
    return nodes;
  }

  #namesOf(driver: string): Set<string> {
    const names = [...this.#classes].flatMap(([name, one]) =>
      one.driver === driver ? [name, one.extendedName] : [],
    );
    return new Set((names.length > 0 ? names : [driver]).filter(Boolean));
  }

  /** The most devices of a class that one node has. */
  mostOf(name: string): number {
    return [...this.ofNodes.values()].reduce((most, one) => Math.max(most, one[name] ?? 0), 0);
  }

  /** The devices of one pod, by class. `pods` is the number of pods with these claims. */
  claimedBy(
    claims: readonly Json[],
    namespace: string,
    pods: number,
    note: NoteTaker,
  ): Record<string, number> {
    const devices: Record<string, number> = {};
    for (const claim of claims) {
      const { resourceClaimName, resourceClaimTemplateName } = mapOf(at(claim, 'source') ?? claim);
      const kind = resourceClaimName ? 'ResourceClaim' : 'ResourceClaimTemplate';
      const name = textOf(resourceClaimName || resourceClaimTemplateName);
      const found = this.#claims.get(`${kind} ${namespace}/${name}`);
      if (found === undefined) note(`a ${kind} that is not in the input is skipped`, name);
      else if (resourceClaimName && pods > 1)
        note('a ResourceClaim that several pods share is not modelled and is skipped', name);
      else {
        if (listOf(found.constraints).length > 0)
          note('constraints of a device claim are not modelled and are skipped', name);
        for (const request of listOf(found.requests)) this.#request(request, devices, note);
      }
    }
    return devices;
  }

  #request(request: Json, into: Record<string, number>, note: NoteTaker): void {
    const choices = listOf(at(request, 'firstAvailable'));
    const wanted = mapOf(choices.at(0) ?? at(request, 'exactly') ?? request);
    const name = textOf(wanted.deviceClassName);
    // Administrative access leaves the device free for other pods.
    if (name === '' || wanted.adminAccess === true) return;
    if (choices.length > 1) note('only the first choice of firstAvailable is modelled', name);
    if (
      listOf(wanted.selectors).length > 0 ||
      wanted.capacity ||
      this.#classes.get(name)?.isSelective
    )
      note('device selectors are not evaluated: every device of the driver matches', name);
    const isAll = wanted.allocationMode === 'All';
    if (isAll && this.mostOf(name) === 0) note('allocationMode All counts as one device', name);
    const count = isAll ? this.mostOf(name) : numberOf(wanted.count, 1);
    into[name] = (into[name] ?? 0) + Math.max(1, count);
  }
}
