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
  // A leadership is one manager's time as leader. `won` is the one after `previous`, and undefined until the election.
  const newest = history.raft.lastLeadership;
  const previous = newest?.ended ? newest : history.raft.leaderships.at(-2);
  const won = newest?.ended ? undefined : newest;
  // `forced` is the event of a `docker swarm init --force-new-cluster`.
  const trigger = won?.forced ?? previous?.ended;
  if (!canStartStory(trigger, situation) || !reach.hasQuorum || (won && !isAfter(won, trigger))) return [];
  // A new swarm does not continue the old one.
  if (isAfter(history.raft.founded, trigger)) return [];
  // The stories of node failures and returns include their own elections.
  const hasLeaderGone =
    (previous?.steppedDownTo === null && !previous.hasFailed) ||
    absent.some(({ name, outage }) => name === previous?.leader && outage);
  const isManagerReturning = returned.some(
    ({ machine, repaired, rejoined }) =>
      machine.role === 'manager' && (!rejoined || rejoined.at >= trigger.at || repaired.at >= trigger.at),
  );
  if (!won?.forced && (hasLeaderGone || isManagerReturning)) return [];

  // `hasFailed` means that a full disk stopped its manager.
  const howLeaderWent = previous?.hasFailed ? 'leader-fails' : 'leader-steps-down';
  const firstStep: StoryStep = won?.forced ? 'new-cluster' : howLeaderWent;
  const leader = previous?.leader ?? '';
  const timerWait = won ? null : timerStep(trigger, trigger.at, situation);
  // The user may have timed out a follower, whose higher term then unseated the leader.
  const forcedCampaign = history.raft.campaigns.findLast(
    ({ isForced, term }) => isForced && term > (previous?.term ?? 0) && term === previous?.steppedDownTo,
  );
  // Until a manager campaigns, the caption says why the leader went. After that, a wait is part of the election.
  const leaderless: InProgress | null =
    timerWait?.phase.is === 'timers' && !history.raft.campaigns.some((campaign) => isAfter(campaign, trigger))
      ? {
          ...timerWait,
          step: firstStep,
          phase: previous?.hasFailed
            ? { is: 'leader-stopped', leader }
            : steppedDownPhase(leader, forcedCampaign, previous?.stepDown),
        }
      : timerWait && { ...timerWait, step: 'election' };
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
                  ...(firstStep === 'leader-steps-down' && { followsStepDown: true }),
                  ...(previous?.stepDown && { stepDown: previous.stepDown }),
                },
              },
        }
      : null;
  // A leader that hands over steps down only when its successor asks for its vote.
  const handover = history.raft.campaigns.findLast(
    ({ isHandover, term }) => isHandover && term === previous?.steppedDownTo,
  );
  // The first that applies wins: votes under way, the wait for a timeout, the new leader's first seconds, the recap.
  const status = votingStep(handover ?? trigger, situation) ?? leaderless ?? takeoverStep(won, situation) ?? recap;
  if (!status) return [];
  return [
    {
      trigger,
      action: trigger,
      actions: [won?.forced ? { kind: 'new-cluster', name: won.leader } : { kind: 'step-down', name: leader }],
      steps: [firstStep, 'election'],
      nodes: firstStep === 'leader-fails' ? [leader] : [],
      findings: [found.leaderOutage],
      ...status,
    },
  ];
};
