/** Decides which boxes and networks stand out, and which recede, while a request is followed step by step. */
import type { Followed } from '../../state/followed.ts';
import type { DrawnCall } from './diagram.ts';
import { isReturning } from './story-calls.ts';

export type Prominence = 'active' | 'plain' | 'receded';

/** A call's target is active only once it sends or receives. In the final recap, no box that took part recedes. */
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
  const isTargetInvolved = call.to ? server?.is === 'container' : server !== null;
  return box === call.fromBox || isTargetInvolved ? 'active' : 'plain';
}

export function networkProminence({ story, step }: Followed, name: string): Prominence {
  if (step.kind === 'recap') return story.steps.some(({ network }) => network === name) ? 'plain' : 'receded';
  // No network recedes at a failed DNS lookup, because the networks are often its reason.
  if (step.kind === 'drop' && step.hops.at(-1)?.room === 'resolver') return 'plain';
  return step.network === name ? 'active' : 'receded';
}
