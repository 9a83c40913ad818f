/** Reads the static pod of a control-plane component. Only its settings reach the scenario. */

import type { Pod } from 'kubernetes-types/core/v1.js';
import { isSetting } from '../../reader/allow-list.ts';
import type { Reading } from '../../reader/reading.ts';
import { inert, OTHER_FIELDS, type Read, seen, type TableFor } from '../../reader/rules.ts';
import type { ObjectSource } from '../../reader/source.ts';
import { text } from '../../reader/values.ts';
import { managedEtcdOf, programOf } from '../container-command.ts';
import type { NoteTaker } from '../tally.ts';
import { RESOURCES, VARIABLE } from './container.ts';
import { ANY_OBJECT } from './metadata.ts';
import { controllerOf, OWNERS } from './owners.ts';
import { skipping, useVariables } from './program-settings.ts';

const COMPONENT_POD = {
  ...ANY_OBJECT,
  spec: {
    nodeName: text,
    containers: [
      {
        name: inert,
        image: text,
        command: [seen(text)],
        args: [seen(text)],
        env: [seen(VARIABLE)],
        envFrom: seen([{}]),
        resources: seen(RESOURCES),
      },
    ],
  },
} satisfies TableFor<Pod>;

export type ComponentPod = Read<typeof COMPONENT_POD>;

const OWNERSHIP = {
  metadata: {
    ...OWNERS,
    namespace: text,
    labels: { tier: text, [OTHER_FIELDS]: inert },
    [OTHER_FIELDS]: inert,
  },
  [OTHER_FIELDS]: inert,
};

export function isComponentPod(source: ObjectSource): boolean {
  const { metadata } = source.peek(OWNERSHIP);
  const owner = controllerOf(metadata);
  // Outside kube-system, such pods belong to an application or to a hosted control plane.
  const isSystem = (metadata?.namespace || 'kube-system') === 'kube-system';
  const isUnmanaged = owner === null || metadata?.labels?.tier === 'control-plane';
  if (owner?.kind !== 'Node' && !(isSystem && isUnmanaged)) return false;
  const containers = source.peek(COMPONENT_POD).spec?.containers ?? [];
  return containers.some((one) => programOf(one) !== undefined || managedEtcdOf(one) === 'events');
}

function useFlags(reading: Reading, words: readonly string[] = []): void {
  for (const [i, word] of words.entries()) {
    // A value can be the word after its flag.
    const [, name = ''] =
      /^--?([\w-]+)/.exec(word) ?? /^--?([\w-]+)$/.exec(words[i - 1] ?? '') ?? [];
    if (isSetting(name)) reading.use(words, i);
  }
}

export function readComponentPod(source: ObjectSource, note: NoteTaker): ComponentPod {
  const reading = source.read(COMPONENT_POD, skipping(note));
  for (const container of reading.value.spec?.containers ?? []) {
    const program = programOf(container);
    if (program === undefined) reading.ignore(container, 'image');
    else {
      useFlags(reading, container.command);
      useFlags(reading, container.args);
      useVariables(reading, program, container.env);
    }
  }
  return reading.value;
}
