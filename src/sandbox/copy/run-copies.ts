/** The one way in for the experiments that run many copies of a cluster: the failure test and What if. */
import { t } from '@lingui/core/macro';
import { CallError } from '../../protocol/call-error.ts';
import type { World } from '../simulation/world.ts';
import { holdRefusal } from './hold-refusal.ts';
import { Cancelled, Trial, type TrialPlatform } from './trial.ts';

/** Returns the first copy, from which `Trial.freeze` makes the others. Throws `CallError` if copies are of no use. */
export function firstCopy(world: World, platform: TrialPlatform, isCancelled: () => boolean): Trial {
  refuseLarge(world);
  if (world.snapshot().raftHold) throw new CallError(holdRefusal());
  return Trial.of(world, platform, isCancelled);
}

export function refuseLarge({ isLarge }: Pick<World, 'isLarge'>): void {
  if (isLarge) throw new CallError(t`This cluster is too large to be copied for every experiment.`);
}

/** Resolves to null if the work on the copies was cancelled. */
export async function unlessCancelled<Result>(work: Promise<Result>): Promise<Result | null> {
  try {
    return await work;
  } catch (error) {
    if (error instanceof Cancelled) return null;
    throw error;
  }
}
