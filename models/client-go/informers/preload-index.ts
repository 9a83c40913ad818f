/**
 * Indexes the initial API objects by node and by name, so that each informer's selector does not
 * need a full scan.
 */
import {
  type FieldSelector,
  fieldOf,
  type KeyOf,
  type KubeObject,
  matches,
  NO_OBJECTS,
  NONE,
  nodeNameOf,
  ObjectTable,
  pathOf,
  type ResourceName,
} from '../../../spec/objects/index.ts';
import type { InformerOptions, Preloaded } from '../types.ts';

export interface PreloadedList {
  readonly items: readonly KubeObject[];
  readonly resourceVersion: number;
}

interface Entry {
  readonly table: ObjectTable;
  readonly resourceVersion: number;
}

const FIELDS: Readonly<Record<FieldSelector['field'], KeyOf<KubeObject>>> = {
  'metadata.name': (object) => fieldOf(object, 'metadata.name'),
  'spec.clusterIP': (object) => fieldOf(object, 'spec.clusterIP'),
  'spec.nodeName': nodeNameOf,
};

export class PreloadIndex {
  readonly #source: (resource: ResourceName) => Preloaded;
  readonly #entries = new Map<ResourceName, Entry>();

  constructor(source: (resource: ResourceName) => Preloaded) {
    this.#source = source;
  }

  find(resource: ResourceName, o: InformerOptions): PreloadedList {
    const entry = this.#entry(resource);
    let items = candidates(entry.table, o);
    const { namespace, labelSelector } = o;
    if (namespace) items = items.filter((object) => object.meta.namespace === namespace);
    if (labelSelector) items = items.filter((object) => matches(labelSelector, object.meta.labels));
    return { items, resourceVersion: entry.resourceVersion };
  }

  /** Bundles never change, so every list with these options returns the same ones. */
  bundles(
    resource: ResourceName,
    { namespace, labelSelector, fieldSelector }: InformerOptions,
  ): readonly KubeObject[] {
    if (fieldSelector !== undefined) return NONE;
    return (this.#source(resource).bundles ?? NONE).filter(
      ({ meta }) =>
        (!namespace || meta.namespace === namespace) &&
        (!labelSelector || matches(labelSelector, meta.labels)),
    );
  }

  /** Returns the table for a cache to share. One that selects few objects is smaller without. */
  tableFor(resource: ResourceName, { namespace, fieldSelector }: InformerOptions): ObjectTable {
    const isNarrow = namespace || (fieldSelector && fieldSelector.field !== 'spec.clusterIP');
    return isNarrow ? NO_OBJECTS : this.#entry(resource).table;
  }

  #entry(resource: ResourceName): Entry {
    const known = this.#entries.get(resource);
    if (known !== undefined) return known;
    const { items, resourceVersion } = this.#source(resource);
    const table = items instanceof ObjectTable ? items : new ObjectTable(items);
    const entry = { table, resourceVersion };
    this.#entries.set(resource, entry);
    return entry;
  }
}

function candidates(table: ObjectTable, o: InformerOptions): readonly KubeObject[] {
  if (o.fieldSelector === undefined) return table.items;
  const { field, value } = o.fieldSelector;
  if (field === 'metadata.name' && o.namespace) {
    const row = table.rows.get(pathOf(o.namespace, value));
    return row === undefined ? [] : [table.items[row]];
  }
  const rows = table.groupedBy(FIELDS[field]).get(value) ?? [];
  return rows.map((row) => table.items[row]);
}
