/** What a plan has added to a scenario without add-ons or without load. */

import { kept, type Paragraphs, paragraphs } from '../../../output/answer.ts';
import type { ImpliedContents } from '../demand/implied-contents.ts';

function addedText({ hasAddOns, workload }: ImpliedContents): string {
  if (workload === 'pods') return 'the pods and add-ons';
  if (workload === undefined) return 'the add-ons';
  return hasAddOns ? 'the add-ons and the pod churn' : 'the pod churn';
}

export function contentsParts({ contents }: { readonly contents?: ImpliedContents }): Paragraphs[] {
  if (contents === undefined) return [];
  const text =
    `${addedText(contents)} of a typical cluster, which the scenario lacks. ` +
    '`kubernetes.production` chooses another profile, or none with `false`.';
  return [kept(paragraphs('Assumed', [text]))];
}
