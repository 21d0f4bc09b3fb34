/** Runs the four comparisons. They need the simulator's knowledge of the hosts, so a watched swarm has no surprises. */
import type { Surprise } from '../../protocol/surprise.ts';
import type { Situation } from '../facts/situation/situation.ts';
import { CLUSTER, type Found } from '../findings/rule.ts';
import { comparePlacement } from './placement/compare.ts';
import { compareRequests } from './requests/compare.ts';
import { compareRunningTasks } from './running-tasks/compare.ts';
import { compareStoredData } from './stored-data/compare.ts';

const COMPARISONS: readonly ((situation: Situation, found: Found) => Surprise[])[] = [
  compareRequests,
  compareRunningTasks,
  compareStoredData,
  comparePlacement,
];

export function surprisesOf(situation: Situation, found: Found): Surprise[] {
  // With two swarms, the events of one would be read against the state of the other.
  if (situation.isWatched || found.get(CLUSTER.id, 'several-swarms', 'raft-held')) return [];
  return COMPARISONS.flatMap((compare) => compare(situation, found)).sort((a, b) => rankOf(a) - rankOf(b));
}

/** The most important first. A task that runs twice comes before its data, which is not lost while the old copy runs. */
const RANKS = ['all', 'running-tasks', 'stored-data', 'uncounted', 'some', 'placement'] as const;

const rankOf = (surprise: Surprise): number =>
  RANKS.indexOf(surprise.is === 'requests' ? surprise.effect : surprise.is);
