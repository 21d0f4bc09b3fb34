/**
 * Detects the story (the caption's steps) of a change of leader without a failed or returned node: the leader steps
 * down or hands over, its manager stops on a full disk, or a new cluster is forced.
 */
import type { StoryStep } from '../../../protocol/story.ts';
import { isAfter } from '../../facts/history/event-ref.ts';
import {
  canStartStory,
  EMPTY_NODES_OUTCOME,
  type Ended,
  type InProgress,
  type StoryDetector,
} from '../detected-story.ts';
import { electionOf, steppedDownPhase, takeoverStep, timerStep, votingStep } from '../election.ts';

export const leaderStories: StoryDetector = (situation, found) => {
  const { history, reach, absent, returned } = situation;
  const [before, last] = [history.raft.leaderships.at(-2), history.raft.leaderships.at(-1)];
  const [old, won] = last?.ended ? [last, undefined] : [before, last];
  const trigger = won?.forced ?? old?.ended;
  if (!canStartStory(trigger, situation) || !reach.hasQuorum || (won && !isAfter(won, trigger))) return [];
  // A new swarm does not continue the old one.
  if (isAfter(history.raft.founded, trigger)) return [];
  // The stories of node failures and returns include their own elections.
  const belongsToOtherStory =
    (old?.steppedDownTo === null && !old.hasFailed) ||
    absent.some(({ name, outage }) => name === old?.leader && outage) ||
    returned.some(
      ({ machine, repaired, rejoined }) =>
        machine.role === 'manager' && (!rejoined || rejoined.at >= trigger.at || repaired.at >= trigger.at),
    );
  if (!won?.forced && belongsToOtherStory) return [];

  const first: StoryStep = won?.forced ? 'new-cluster' : old?.hasFailed ? 'leader-fails' : 'leader-steps-down';
  const leader = old?.leader ?? '';
  const wait = won ? null : timerStep(trigger, trigger.at, situation);
  const forced = history.raft.campaigns.findLast(
    ({ isForced, term }) => isForced && term > (old?.term ?? 0) && term === old?.steppedDownTo,
  );
  const stepDown: InProgress | null =
    wait?.phase.is === 'timers' && !history.raft.campaigns.some((campaign) => isAfter(campaign, trigger))
      ? {
          ...wait,
          step: first,
          phase: old?.hasFailed ? { is: 'leader-stopped', leader } : steppedDownPhase(leader, forced, old?.stepDown),
        }
      : wait && { ...wait, step: 'election' };
  const recap: Ended | null =
    won && won.leader === reach.leader && (!won.forced || reach.total === 1)
      ? {
          ended: won,
          outcome: won.forced
            ? { is: 'new-cluster', leader: won.leader }
            : {
                ...EMPTY_NODES_OUTCOME,
                election: {
                  ...electionOf(won, trigger, situation),
                  ...(first === 'leader-steps-down' && { followsStepDown: true }),
                  ...(old?.stepDown && { stepDown: old.stepDown }),
                },
              },
        }
      : null;
  // A leader that hands over steps down only when its successor asks for its vote.
  const handover = history.raft.campaigns.findLast(({ isHandover, term }) => isHandover && term === old?.steppedDownTo);
  const status = votingStep(handover ?? trigger, situation) ?? stepDown ?? takeoverStep(won, situation) ?? recap;
  return status
    ? [
        {
          trigger,
          action: trigger,
          actions: [won?.forced ? { kind: 'new-cluster', name: won.leader } : { kind: 'step-down', name: leader }],
          steps: [first, 'election'],
          nodes: first === 'leader-fails' ? [leader] : [],
          findings: [found.leaderOutage],
          ...status,
        },
      ]
    : [];
};
