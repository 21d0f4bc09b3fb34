/**
 * Collects the surprises: unexpected side effects of a change, such as lost data, for the caption's second line. They
 * need the simulator's knowledge of the hosts, so a watched (real) swarm has none.
 */

import type { Surprise } from '../../protocol/surprise.ts';
import { hidesHosts } from '../assessment/known.ts';
import type { Situation } from '../facts/situation/situation.ts';
import type { FindingSet } from '../findings/rule.ts';
import { surpriseKindOf } from './kinds.ts';
import { comparePlacement } from './placement/compare.ts';
import { compareRequests } from './requests/compare.ts';
import { compareRunningTasks } from './running-tasks/compare.ts';
import { compareStoredData } from './stored-data/compare.ts';

const COMPARISONS: readonly ((situation: Situation, found: FindingSet) => Surprise[])[] = [
  compareRequests,
  compareRunningTasks,
  compareStoredData,
  comparePlacement,
];

/** Returns the most important first. */
export function surprisesOf(situation: Situation, found: FindingSet): Surprise[] {
  // With two swarms, the events of one would be read against the state of the other.
  if (hidesHosts(situation.snapshot) || found.ofCluster('several-swarms', 'raft-held')) return [];
  return COMPARISONS.flatMap((compare) => compare(situation, found)).sort(
    (a, b) => surpriseKindOf(a).rank - surpriseKindOf(b).rank,
  );
}
