/**
 * Ranks the kinds of surprise (unexpected side effects, which the caption's second line reports), and says below which
 * headlines each may appear. A story is the change that the headline is about, and its recap the closing summary.
 */
import type { Surprise } from '../../protocol/surprise.ts';

interface SurpriseKind {
  /** The lowest is the most important. */
  rank: number;
  /** It describes the present. The others describe an event, which the user's next action outdates. */
  isPresent: boolean;
  /**
   * The stories that it may follow, either at any step or only in their recap. `own` means that it arose during the
   * story. Two lines read as cause and effect, so only failing requests may be older than the story.
   */
  follows: 'any-story' | 'own-story' | 'any-recap' | 'own-recap';
}

const KINDS = {
  // All requests to a service fail. With `some`, below, only some do.
  all: { rank: 1, isPresent: true, follows: 'any-story' },
  // A task runs twice. This outranks `stored-data`, because data is not lost while the old copy still runs.
  twice: { rank: 2, isPresent: true, follows: 'own-story' },
  unreplaced: { rank: 2, isPresent: true, follows: 'own-story' },
  uncounted: { rank: 3, isPresent: true, follows: 'own-story' },
  'stored-data': { rank: 4, isPresent: false, follows: 'own-story' },
  some: { rank: 5, isPresent: true, follows: 'any-recap' },
  'too-few': { rank: 6, isPresent: true, follows: 'own-recap' },
  placement: { rank: 7, isPresent: false, follows: 'own-story' },
} as const satisfies Record<string, SurpriseKind>;

export function surpriseKindOf(surprise: Surprise): SurpriseKind {
  if (surprise.is === 'requests') return KINDS[surprise.effect];
  return KINDS[surprise.is === 'running-tasks' ? surprise.difference : surprise.is];
}
