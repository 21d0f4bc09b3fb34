/**
 * Detects the story (the caption's steps) of a lost quorum. Little happens then, so timed steps explain the effects.
 * A `step` is a chapter of the time bar and a `phase` is one caption in it, so the step `no-leader` shows the phase
 * `stepping-down` and then the phase `no-leader`. A status is the current step and phase, or else the story's end.
 * The `trigger` is the event that lost the quorum, `cause` the one that "Why?" opens, and `pacing` sets the speed.
 */

import { isLostForGood, type QuorumFigures } from '../../../protocol/finding.ts';
import type { StoryAction, StoryPhase, StoryStep } from '../../../protocol/story.ts';
import { type EventRef, SECOND } from '../../facts/history/event-ref.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import {
  canStartStory,
  type Ended,
  EXPLANATION_SPAN,
  type InProgress,
  STALLED_AFTER,
  type StoryDetector,
  timedPacing,
} from '../detected-story.ts';

/** The real time, in milliseconds, for reading each caption. */
const READ_MS = 4000;

const lastStep = (containers: number): StoryStep => (containers > 0 ? 'still-serving' : 'nothing-runs');

export const quorumStories: StoryDetector = (situation, found) => {
  const loss = found.ofCluster('quorum-lost');
  if (loss?.severity !== 'problem' || !canStartStory(loss.since, situation)) return [];
  const trigger = loss.since;
  const { quorum, containers, missing, disconnected, firewalled } = loss.figures;
  // An outdated manager gets no story, because its counts do not say what it takes to recover.
  if (!quorum?.total || containers === null || loss.figures.outdated) return [];
  const isolated = disconnected ?? firewalled;
  // The caption names the managers without which the quorum is lost.
  const lostManagers = [...(quorum.total > 1 && isolated ? [isolated] : []), ...missing.map(({ node }) => node)];
  // It names none if one of them has joined again, because that name would point at a working manager.
  const names = missing.some(({ hasRejoined }) => hasRejoined) ? [] : lostManagers;
  const status =
    lossStatus(trigger, names, situation) ??
    consequenceStatus(trigger, quorum, containers, isLostForGood(quorum, missing), situation);
  const managers = situation.absent.filter(({ role }) => role === 'manager').map(({ id }) => found.absenceOf(id));
  const steps: StoryStep[] = ['quorum-lost', 'no-leader', 'changes-refused', lastStep(containers)];
  const actions = missing.map(({ node }): StoryAction => ({ kind: 'no-quorum', name: node }));
  return [{ trigger, action: trigger, actions, steps, findings: [loss, ...managers], ...status }];
};

/**
 * Returns one of the two opening steps, or null after them: the quorum is lost, and then the old leader (`staleLeader`)
 * has yet to notice that and step down.
 */
function lossStatus(trigger: EventRef, nodes: string[], situation: Situation): InProgress | null {
  const { now, runningStaleLeader: staleLeader, quorum, history } = situation;
  const { id: cause, at } = trigger;
  if (now < at + EXPLANATION_SPAN)
    return {
      step: 'quorum-lost',
      cause,
      phase: { is: 'quorum-lost', nodes, quorum },
      pacing: timedPacing(`quorum-lost ${cause}`, at, at + EXPLANATION_SPAN, READ_MS),
    };
  // `raft.before` returns the last leadership (one node's time as the leader) that began before the loss.
  const { leader, ended: leadershipEnd } = history.raft.before(trigger) ?? {};
  if (!staleLeader || staleLeader !== leader || leadershipEnd || now - at > STALLED_AFTER) return null;
  return {
    step: 'no-leader',
    cause,
    phase: { is: 'stepping-down', leader: staleLeader },
    pacing: { key: `stepping-down ${cause}`, readMs: READ_MS, span: 10 * SECOND, isWait: true, change: 'elections' },
  };
}

/**
 * Shows three consequences in turn, each for `EXPLANATION_SPAN`, and then the recap. `containers` counts those that
 * still run, and `isFinal` means that too few managers can ever return.
 */
function consequenceStatus(
  trigger: EventRef,
  quorum: QuorumFigures,
  containers: number,
  isFinal: boolean,
  situation: Situation,
): InProgress | Ended {
  const { now, history, absent } = situation;
  const locked = absent
    .filter(({ outage }) => outage === 'locked')
    .map(({ name }) => name)
    .sort();
  const lockedField = locked.length > 0 && { locked };
  const { ended: leadershipEnd, stepDown } = history.raft.before(trigger) ?? {};
  const steppedDownField = stepDown?.is === 'no-majority' && { steppedDown: stepDown.leader };
  const lastEvent = leadershipEnd && leadershipEnd.id > trigger.id ? leadershipEnd : trigger;
  const phases: [StoryStep, StoryPhase][] = [
    ['no-leader', { is: 'no-leader', quorum, ...lockedField, ...steppedDownField }],
    ['changes-refused', { is: 'changes-refused' }],
    [lastStep(containers), { is: 'still-serving', containers }],
  ];
  let since = Math.max(trigger.at + EXPLANATION_SPAN, lastEvent.at);
  for (const [step, phase] of phases) {
    const until = since + EXPLANATION_SPAN;
    if (now < until)
      return { step, cause: lastEvent.id, phase, pacing: timedPacing(`${step} ${trigger.id}`, since, until, READ_MS) };
    since = until;
  }
  // Without a manager the services are unknown and no finding reports failing requests, so they are looked up here.
  const failsRequests =
    quorum.reachable === 0 &&
    situation.connections.some(({ key, from, to }) => !from && to && situation.lastFailureOn(key) > trigger.at);
  return {
    ended: { id: trigger.id, at: since },
    outcome: {
      is: 'quorum',
      quorum,
      containers,
      ...lockedField,
      ...(isFinal && { isFinal }),
      ...(failsRequests && { failsRequests }),
    },
  };
}
