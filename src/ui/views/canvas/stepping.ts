/** A walk through the hops of a finished request, which moves on with virtual time. */
import type { Micros } from '../../../protocol/events.ts';
import { useCluster } from '../../state/cluster-store.ts';

export interface Stepping {
  /** The step that is shown from `since` on. */
  readonly first: number;
  readonly since: Micros;
  /** The length of each step. */
  readonly span: Micros;
}

/** Each step takes `stepMs` on screen at the speed that is chosen now. */
export function steppingFrom(
  first: number,
  stepMs: number,
  since: Micros = useCluster.getState().snapshot?.now ?? 0,
): Stepping {
  return { first, since, span: stepMs * 1000 * useCluster.getState().time.speed };
}

export const stepAt = ({ first, since, span }: Stepping, now: Micros, count: number): number =>
  Math.min(count - 1, first + Math.max(0, Math.floor((now - since) / span)));

export const startOfStep = ({ first, since, span }: Stepping, step: number): Micros =>
  step > first ? since + (step - first) * span : since;
