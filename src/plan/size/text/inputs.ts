/** Shows how certain an order is: the next orders, and the inputs that lead to them. */

import { NS_PER_S } from '../../../../engine/core/index.ts';
import { formatDuration, sentences } from '../../../host/format.ts';
import { type Table, table } from '../../../report/answer.ts';
import type { PlanCost } from '../../cost/cost.ts';
import { needText, numberText, roughly } from '../../text/plan-text.ts';
import { type NearOffer, weightOf } from '../hosts.ts';
import type { ChangedPlan, InputName, PlanInput, SizeResult } from '../result.ts';
import { pricedText } from './table.ts';

interface InputWords {
  readonly label: string;
  format(value: number): string;
  /** The command that measures it, and where its figure goes. */
  readonly measure: string;
}

const kilobytes = (bytes: number): string => `${numberText(bytes / 1000)} KB`;
const IMPORT = '`wavetank import --cluster` measures it';

export const INPUT_WORDS: Readonly<Record<InputName, InputWords>> = {
  podsPerNode: {
    label: 'pods per node',
    format: numberText,
    measure: '`kubectl get pods -A --no-headers | wc -l` per node is --pods N/node',
  },
  podSize: { label: 'size of a pod', format: kilobytes, measure: IMPORT },
  podLifetime: {
    label: 'life of a pod',
    format: (ns) => formatDuration(ns / NS_PER_S),
    measure: IMPORT,
  },
  crds: {
    label: 'CRDs',
    format: numberText,
    measure: '`kubectl get crds --no-headers | wc -l` gives kubernetes.production.crds',
  },
  operators: {
    label: 'operators',
    format: numberText,
    measure: '`kubectl get leases -A` lists those for kubernetes.production.operators',
  },
  helmReleaseSize: { label: 'size of a Helm release', format: kilobytes, measure: IMPORT },
};

function valueText({ name, value, each }: PlanInput): string {
  const parts =
    each && `, each with ${roughly(each.versions)} versions of ${kilobytes(each.schemaBytes)}`;
  return INPUT_WORDS[name].format(value) + (parts ?? '');
}

const planText = ({ needed, offer, cost }: ChangedPlan): string =>
  `${needText(needed)}: ${pricedText(offer, cost)}`;

function nearClause(near: NearOffer | undefined, cost: PlanCost | undefined): string {
  if (near === undefined) return '';
  const { factor, by } = near;
  const amount = `${roughly(100 * Math.abs(factor - 1))} % ${factor < 1 ? 'less' : 'more'}`;
  const verb = factor < 1 ? 'fits' : 'needs';
  return `${amount} ${by === 'cores' ? 'CPU' : 'memory'} ${verb} ${pricedText(near, cost)}.`;
}

export function nearText({ plan, managed, verdict, cheaperCost, dearerCost }: SizeResult): string {
  if (managed || verdict === 'fail') return '';
  return sentences(nearClause(plan.cheaper, cheaperCost), nearClause(plan.dearer, dearerCost));
}

/** The side of an input's range that needs more. */
export function worseSide({ halved, doubled }: PlanInput): [word: string, plan: ChangedPlan] {
  return weightOf(halved.needed) > weightOf(doubled.needed) ? ['Half', halved] : ['Twice', doubled];
}

export function measureText({ inputs, step, cluster }: SizeResult, withCommand = true): string {
  const first = inputs.find(({ isAssumed }) => isAssumed);
  if (first === undefined) return '';
  const { label, measure } = INPUT_WORDS[first.name];
  const [word, plan] = worseSide(first);
  const need = plan.cost ? pricedText(plan.offer, plan.cost) : planText(plan);
  return sentences(
    `Measure first: ${label}, assumed ${valueText(first)}.`,
    `${word} that needs ${need}${step ? `, at ${numberText(cluster!.nodes)} nodes` : ''}.`,
    withCommand && `${measure}.`,
  );
}

export function inputsTable({ inputs }: SizeResult): Table {
  const rows = inputs.map((input) => {
    const { name, isAssumed, halved, doubled } = input;
    return [
      `${INPUT_WORDS[name].label}: ${valueText(input)}${isAssumed ? '' : ' (yours)'}`,
      planText(halved),
      planText(doubled),
    ];
  });
  return table(['input', 'safe need with half of it', 'with twice'], rows);
}
