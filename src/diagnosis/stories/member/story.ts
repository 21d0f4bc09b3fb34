/**
 * Detects the story (the caption's steps) of a host that creates a swarm, joins one, changes its role, or leaves as the
 * last one. `loss/story.ts` covers any other departure.
 */
import type { MemberChange, MemberStep } from '../../../protocol/story.ts';
import { type EventRef, latest, SECOND } from '../../facts/history/event-ref.ts';
import type { MemberTransition, Milestone } from '../../facts/history/member-history.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import type { FindingSet } from '../../findings/rule.ts';
import { canStartStory, type Ended, type InProgress, type StoryDetector } from '../detected-story.ts';

/** A step that takes longer is held up, and a finding says why. */
const STEP_WITHIN = 3 * SECOND;
const READ_MS = 1800;

/** How long each step usually takes, in milliseconds. */
const USUAL_MS: Record<MemberStep, number> = {
  founded: 3,
  authority: 800,
  token: 0.25,
  certificate: 3,
  'new-role': 500,
  'joins-raft': 2,
  'log-copied': 2.5,
  registers: 20,
  'leaves-raft': 200,
};

const MILESTONES: Record<MemberChange, Milestone[]> = {
  init: ['ready'],
  join: ['accepted', 'admitted', 'copied', 'ready'],
  promote: ['accepted', 'certified', 'admitted', 'copied'],
  demote: ['accepted', 'certified'],
  leave: [],
};

const lastEventOf = (transition: MemberTransition): EventRef =>
  latest(MILESTONES[transition.change].map((milestone) => transition.reached[milestone])) ?? transition;

export const memberStories: StoryDetector = (situation, found) => {
  const all = situation.history.members.latest;
  const action = all.at(-1);
  if (!action || !canStartStory(action, situation)) return [];
  const base = { action, nodes: [action.host], findings: [] };
  if (action.change === 'leave') {
    if (situation.snapshot.machines.some(({ swarm }) => swarm !== 'inactive')) return [];
    const outcome = { is: 'dissolved', node: action.host } as const;
    return [{ ...base, actions: [], trigger: action, steps: ['node-leaves'], ended: action, outcome }];
  }
  // One story covers several changes of one kind, as in `docker node promote node2 node3`.
  const group = all.filter((transition) => canStartStory(transition, situation) && isInForce(transition, situation));
  const [trigger] = group;
  if (!trigger || !group.includes(action)) return [];
  const unfinished = group.find((transition) => firstOpenStep(transition, situation, found));
  const status = unfinished
    ? currentStep(unfinished, unfinished === trigger, situation, found)
    : recap(group, action, situation, found);
  const steps = progressOf(unfinished ?? action, situation, found).map(([step]) => step);
  const actions = group.flatMap(({ change, host }) => (change === 'leave' ? [] : { kind: change, name: host }));
  return status ? [{ ...base, trigger, actions, steps, ...status }] : [];
};

/** Returns false for a join that was refused, and for a change of role that was lost or undone. */
function isInForce({ id, change, host, nodeId = '' }: MemberTransition, situation: Situation): boolean {
  if (change === 'init' || change === 'join') {
    const { swarm } = situation.machineNamed(host) ?? {};
    return swarm === 'pending' || swarm === 'active';
  }
  const node = situation.nodeWithId(nodeId);
  const wantedRole = change === 'promote' ? 'manager' : 'worker';
  return situation.history.proposals.has(id) || (node?.becomes ?? node?.role) === wantedRole;
}

/** Returns the steps in order, each with a value that is truthy once the step is done. */
function progressOf(
  { change, host, nodeId = '', reached }: MemberTransition,
  situation: Situation,
  found: FindingSet,
): [MemberStep, unknown][] {
  const machine = situation.machineNamed(host);
  const node = situation.nodeWithId(nodeId);
  const raft: [MemberStep, unknown][] = [
    ['joins-raft', reached.admitted],
    ['log-copied', reached.copied],
  ];
  if (change === 'init')
    return [
      ['founded', node],
      ['authority', reached.ready],
    ];
  if (change === 'promote') return [['new-role', machine?.role === 'manager'], ...raft];
  // The managers can demote a node without its help.
  if (change === 'demote' && found.absenceOf(nodeId)) return [['leaves-raft', node?.role === 'worker']];
  if (change === 'demote')
    return [
      ['leaves-raft', node?.role === 'worker'],
      ['new-role', machine?.role === 'worker'],
    ];
  return [
    ['token', reached.accepted],
    ['certificate', machine?.role],
    ...(node?.role === 'manager' ? raft : []),
    ['registers', reached.ready],
  ];
}

const firstOpenStep = (transition: MemberTransition, situation: Situation, found: FindingSet): MemberStep | undefined =>
  progressOf(transition, situation, found).find(([, isDone]) => !isDone)?.[0];

/**
 * Returns a host's current step, or null if it is done or held up. Of several hosts, only the first is shown in slow
 * motion.
 */
function currentStep(
  transition: MemberTransition,
  isFirst: boolean,
  situation: Situation,
  found: FindingSet,
): InProgress | null {
  const step = firstOpenStep(transition, situation, found);
  const last = lastEventOf(transition);
  const machine = situation.machineNamed(transition.host);
  if (!step || situation.now - last.at >= STEP_WITHIN || (found.leaderOutage && step !== 'founded')) return null;
  const isAway =
    !machine?.power ||
    machine.daemon !== 'running' ||
    (transition.change === 'promote' && found.absenceOf(transition.nodeId));
  const isHeldUp = step === 'leaves-raft' ? found.get(transition.nodeId ?? '', 'demotion-blocked') : isAway;
  if (isHeldUp) return null;
  // There is no slow motion under overload, because the user is then waiting for the new nodes.
  const isPaced = isFirst && found.withCode('overloaded').length === 0;
  const span = USUAL_MS[step] * 1000;
  return {
    step,
    cause: last.id,
    since: last.at,
    phase: { is: 'membership', change: transition.change, step, node: transition.host },
    ...(isPaced && { pacing: { key: `${step} ${transition.id}`, readMs: READ_MS, span, change: 'elections' } }),
  };
}

function recap(
  group: readonly MemberTransition[],
  action: MemberTransition,
  situation: Situation,
  found: FindingSet,
): Ended | null {
  const { history, reach, quorum, nodeWithId } = situation;
  const { change, nodeId = '' } = action;
  const { role } = nodeWithId(nodeId) ?? {};
  if (!role || reach.leader === null || change === 'leave') return null;
  const nodes = group.filter((transition) => nodeWithId(transition.nodeId)?.role === role).map(({ host }) => host);
  const hasHandedOver =
    change === 'demote' && group.some((transition) => history.raft.before(transition)?.leader === transition.host);
  return {
    ended: latest(group.map(lastEventOf)) ?? action,
    outcome: {
      is: 'membership',
      change,
      nodes,
      role,
      quorum,
      ...(hasHandedOver && { newLeader: reach.leader }),
      ...(group.some((transition) => found.absenceOf(transition.nodeId)) && { isAbsent: true }),
      ...(found.get(nodeId, 'node-idle') && { staysEmpty: true }),
    },
  };
}
