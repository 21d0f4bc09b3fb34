/** Detects the story (the caption's steps) of a lost quorum. Nothing happens then, so the steps explain the effects. */

import { isLostForGood, type QuorumFigures } from '../../../protocol/finding.ts';
import type { StoryAction, StoryPhase, StoryStep } from '../../../protocol/story.ts';
import { type EventRef, SECOND } from '../../facts/history/event-ref.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { RECENT } from '../../findings/failure-causes.ts';
import { CLUSTER } from '../../findings/rule.ts';
import { type Ended, EXPLANATION, isTold, type Moving, PATIENCE, type Teller, timed } from '../telling.ts';

const lastStep = (containers: number): StoryStep => (containers > 0 ? 'still-serving' : 'nothing-runs');

export const quorumStories: Teller = (situation, found) => {
  const loss = found.get(CLUSTER.id, 'quorum-lost');
  if (loss?.severity !== 'problem' || !isTold(loss.since, situation)) return [];
  const {
    since: trigger,
    figures: { quorum, containers, missing, disconnected, firewalled },
  } = loss;
  // The counts of an outdated manager are not what it takes to recover.
  if (!quorum?.total || containers === null || loss.figures.outdated) return [];
  const isolated = disconnected ?? firewalled;
  const reading =
    losing(
      trigger,
      // The name of a host that has joined again would point at a working manager.
      missing.some(({ hasRejoined }) => hasRejoined)
        ? []
        : [...(quorum.total > 1 && isolated ? [isolated] : []), ...missing.map(({ node }) => node)],
      situation,
    ) ?? consequences(trigger, quorum, containers, isLostForGood(quorum, missing), situation);
  const managers = situation.absent.filter(({ role }) => role === 'manager').map(({ id }) => found.absenceOf(id));
  const steps: StoryStep[] = ['quorum-lost', 'no-leader', 'changes-refused', lastStep(containers)];
  const actions = missing.map(({ node }): StoryAction => ({ kind: 'no-quorum', name: node }));
  return [{ trigger, action: trigger, actions, steps, findings: [loss, ...managers], ...reading }];
};

function losing(trigger: EventRef, nodes: string[], { now, reach, quorum, history }: Situation): Moving | null {
  const { id: cause, at } = trigger;
  if (now < at + EXPLANATION)
    return {
      step: 'quorum-lost',
      cause,
      phase: { is: 'quorum-lost', nodes, quorum },
      pacing: timed(`quorum-lost ${cause}`, at, at + EXPLANATION, 4000),
    };
  const { leader, ended } = history.raft.before(trigger) ?? {};
  if (!reach.staleLeader || reach.staleLeader !== leader || ended || now - at > PATIENCE) return null;
  return {
    step: 'no-leader',
    cause,
    phase: { is: 'stepping-down', leader: reach.staleLeader },
    pacing: { key: `stepping-down ${cause}`, readMs: 4000, span: 10 * SECOND, isWait: true, change: 'elections' },
  };
}

function consequences(
  trigger: EventRef,
  quorum: QuorumFigures,
  containers: number,
  isFinal: boolean,
  { now, history, absent, snapshot }: Situation,
): Moving | Ended {
  const locked = absent
    .filter(({ outage }) => outage === 'locked')
    .map(({ name }) => name)
    .sort();
  const locks = locked.length > 0 && { locked };
  const { ended, stepDown } = history.raft.before(trigger) ?? {};
  const reason = stepDown?.is === 'no-majority' && { steppedDown: stepDown.leader };
  const last = ended && ended.id > trigger.id ? ended : trigger;
  const phases: [StoryStep, StoryPhase][] = [
    ['no-leader', { is: 'no-leader', quorum, ...locks, ...reason }],
    ['changes-refused', { is: 'changes-refused' }],
    [lastStep(containers), { is: 'still-serving', containers }],
  ];
  let since = Math.max(trigger.at + EXPLANATION, last.at);
  for (const [step, phase] of phases) {
    const until = since + EXPLANATION;
    if (now < until) return { step, cause: last.id, phase, pacing: timed(`${step} ${trigger.id}`, since, until, 4000) };
    since = until;
  }
  // Without a manager the services are unknown, so no finding says this.
  const failsRequests =
    quorum.reachable === 0 &&
    snapshot.network?.connections.some(
      ({ from, to, lastFailure }) => !from && to && lastFailure && lastFailure.at > Math.max(trigger.at, now - RECENT),
    );
  return {
    ended: { id: trigger.id, at: since },
    outcome: {
      is: 'quorum',
      quorum,
      containers,
      ...locks,
      ...(isFinal && { isFinal }),
      ...(failsRequests && { failsRequests }),
    },
  };
}
