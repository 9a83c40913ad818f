/** The room that a plan leaves, and the assumptions that decide it. */
import {
  FLEET_COVERAGE,
  type HostPlan,
  holds,
  type ManagedLimit,
  type ManagedPlan,
  PUBLISHED_PODS_PER_NODE,
  type SizeAnswer,
} from '../../plan/index.ts';
import { type Paragraphs, paragraphs } from '../answer.ts';
import { amountText } from './plan-text.ts';

/** Fewer cores rarely change a host size. */
const OMITTED_CORES_MIN = 0.5;

function roomText(limit: ManagedLimit): string {
  const { name, demand, value } = limit;
  const used = `${Math.round((100 * demand) / value)} % of ${amountText(value, limit)}`;
  const left =
    demand > value ? 'so a burst waits' : `which leaves ${amountText(value - demand, limit)}`;
  return `${name} at ${used}, ${left}`;
}

function tierLines({ fit, note, limits: [fullest], alternative }: ManagedPlan): string[] {
  if (fit !== 'tight')
    return alternative
      ? [`${alternative.tier} may be too small: ${roomText(alternative.limits[0])}.`]
      : [];
  const room = `${roomText(fullest)}.`;
  if (alternative === undefined) return [`${room} For more, ${fullest.reduce}.`];
  const otherNote = alternative.note === note ? undefined : alternative.note;
  return [room, `${alternative.tier} has the full headroom. ${otherNote ?? ''}`.trim()];
}

export function roomLines({ verdict, fit, managed }: SizeAnswer): string[] {
  if (verdict === 'bad') return [];
  if (managed) return tierLines(managed);
  return fit === 'tight'
    ? ['the largest hosts hold the simulated peak, but not its margin. Real use may exceed them.']
    : [];
}

/** `next` names the limit that a growing cluster reaches first. */
export function assumedPart(
  {
    managed,
    plan,
  }: { readonly managed?: ManagedPlan; readonly plan?: Pick<HostPlan, 'omittedCores'> },
  next?: string,
): Paragraphs {
  if (managed) {
    const deciding = managed.limits.filter((limit) => !holds(limit) || limit.name === next);
    return paragraphs(
      'Assumed',
      deciding.flatMap(({ assumption }) => assumption ?? []),
    );
  }
  const { omittedCores = 0 } = plan ?? {};
  const text =
    `nodes with under ${PUBLISHED_PODS_PER_NODE} pods need less margin; no measurement shows that. ` +
    `The full margin has ${omittedCores.toFixed(1)} more vCPUs, and covers ${FLEET_COVERAGE.cpu.join(' of ')} published clusters left out in turn.`;
  return paragraphs('Assumed', omittedCores < OMITTED_CORES_MIN ? [] : [text]);
}
