/** Decides what stands out in a story or at a step of a followed request, and what recedes. */
import type { Followed } from '../../state/followed.ts';
import { type DrawnCall, type Group, type Link, worstPort } from './diagram.ts';
import { isProblem } from './link-status.ts';
import { isReturning } from './story-calls.ts';
import type { WorkloadInfo } from './workloads.ts';

export type Prominence = 'active' | 'plain' | 'receded';

/** With more boxes than this, the subject of a story is hard to find. */
const CROWDED = 4;

export function isSubject({ boxes }: Group, id: string): boolean {
  const box = boxes.get(id);
  return box?.kind === 'workload' && box.workload.news !== undefined;
}

/** Returns true if whatever the story is not about should recede. */
export const isFocused = (group: Group): boolean =>
  group.boxes.size > CROWDED && [...group.boxes.keys()].some((id) => isSubject(group, id));

/** Returns the links that recede. One that fails always stands out. */
export function recededLinks(group: Group): Set<Link> {
  const isAside = (link: Link): boolean =>
    !isSubject(group, link.fromBox) && !isSubject(group, link.toBox) && !isProblem(worstPort(link).status);
  return new Set(isFocused(group) ? [...group.links.values()].filter(isAside) : []);
}

/** Returns true if one end has no task left, or a partition lies between all tasks of the two ends. */
export function isSevered({ from, to }: Link): boolean {
  const isGone = (end: WorkloadInfo | null): boolean =>
    end?.running === 0 && (end.news ?? []).some(({ stage }) => stage === 'lost' || stage === 'stopped');
  if (isGone(from) || isGone(to)) return true;
  const cutOff = ({ news }: WorkloadInfo): number =>
    news?.find(({ stage, condition }) => stage === 'surviving' && condition === 'cut-off')?.count ?? 0;
  const isBeyond = (one: WorkloadInfo, other: WorkloadInfo): boolean =>
    one.running > 0 && cutOff(one) === one.running && cutOff(other) === 0;
  return Boolean(from && to && (isBeyond(from, to) || isBeyond(to, from)));
}

/** The box that a call is meant for is active only once it is the step's sender or receiver. The recap keeps all that took part. */
export function boxProminence(
  { step, index }: Followed,
  calls: readonly DrawnCall[],
  group: string,
  box: string,
): Prominence {
  const isEndOf = (call: DrawnCall): boolean => call.group === group && [call.fromBox, call.toBox].includes(box);
  if (step.kind === 'recap') return calls.some(isEndOf) ? 'plain' : 'receded';
  const call = calls[index]!;
  if (!isEndOf(call)) return 'receded';
  const server = isReturning(step, call.exchange) ? step.sender : step.receiver;
  return box === call.fromBox || (call.to ? server?.is === 'container' : server !== null) ? 'active' : 'plain';
}

export function networkProminence({ story, step }: Followed, name: string): Prominence {
  if (step.kind === 'recap') return story.steps.some(({ network }) => network === name) ? 'plain' : 'receded';
  // The networks are often the reason that a name is not found.
  if (step.kind === 'drop' && step.hops.at(-1)?.room === 'resolver') return 'plain';
  return step.network === name ? 'active' : 'receded';
}
