/** Applies the API server's rules to a scenario's own objects. */
import type {
  FieldNote,
  KubernetesScenario,
  ObjectSetScenario,
  WrittenValue,
} from '../../../spec/scenario/index.ts';
import { DATA_BYTES_MAX } from './kinds.ts';
import { apiRefusals, contentRefusals, looksLikePlaceholder, refusalText } from './refusals.ts';

/** A scenario can omit required fields, quotes, and volumes that the models do not need. */
export function podSpecRefusal(spec: WrittenValue): string | undefined {
  const all = contentRefusals({
    kind: 'Pod',
    manifest: { spec },
    isPlaceholder: looksLikePlaceholder,
  });
  return refusalText(all.filter(({ rule }) => rule === 'range' || rule === 'conflict'));
}

function doubtOf({ kind, name, namespace, labels, bytes }: ObjectSetScenario): string | undefined {
  if (['ConfigMap', 'Secret'].includes(kind) && bytes > DATA_BYTES_MAX)
    return 'data is larger than 1 MiB';
  const manifest = { metadata: { name, namespace, labels } };
  const all = apiRefusals({ kind, manifest, isPlaceholder: looksLikePlaceholder });
  return refusalText(all.filter(({ rule }) => rule === 'format'));
}

/**
 * Notes what a run accepts although a real server does not. An initial object is never sent. A
 * set's name and size only stand for those of real objects.
 */
export function acceptedAnyway({ objects, load }: KubernetesScenario): FieldNote[] {
  const note = (path: string, refusal: string | undefined): FieldNote[] =>
    refusal === undefined
      ? []
      : [
          {
            path,
            kind: 'approximated',
            text: `accepted, but a real API server refuses it: ${refusal}`,
          },
        ];
  return [
    ...objects.flatMap((set, i) => note(`kubernetes.objects[${i}]`, set.template?.refusal)),
    ...load.flatMap((one, i) =>
      one.kind === 'churn' ? note(`kubernetes.load[${i}].churn`, one.template.refusal) : [],
    ),
    ...load.flatMap((one, i) =>
      one.kind === 'create' ? note(`kubernetes.load[${i}].create`, doubtOf(one.set)) : [],
    ),
  ];
}
