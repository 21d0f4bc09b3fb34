/**
 * Detects the story (the caption's steps) of a host that creates a swarm, joins one, changes its role, or leaves as the
 * last one. `loss/story.ts` covers any other departure.
 */
import type { MemberChange, MemberStep } from '../../../protocol/story.ts';
import { type EventRef, latest, SECOND } from '../../facts/history/event-ref.ts';
import type { Milestone, Transition } from '../../facts/history/member-history.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import type { Found } from '../../findings/rule.ts';
import { type Ended, isTold, type Moving, type Teller } from '../telling.ts';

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

const lastEventOf = (one: Transition): EventRef =>
  latest(MILESTONES[one.change].map((milestone) => one.reached[milestone])) ?? one;

export const memberStories: Teller = (situation, found) => {
  const all = situation.history.members.latest;
  const action = all.at(-1);
  if (!action || !isTold(action, situation)) return [];
  const outline = { action, nodes: [action.host], findings: [] };
  if (action.change === 'leave') {
    if (situation.snapshot.machines.some(({ swarm }) => swarm !== 'inactive')) return [];
    const outcome = { is: 'dissolved', node: action.host } as const;
    return [{ ...outline, actions: [], trigger: action, steps: ['node-leaves'], ended: action, outcome }];
  }
  const group = all.filter((one) => isTold(one, situation) && isInForce(one, situation));
  const [trigger] = group;
  if (!trigger || !group.includes(action)) return [];
  const open = group.find((one) => stepOf(one, situation, found));
  const reading = open ? moving(open, open === trigger, situation, found) : recap(group, action, situation, found);
  const steps = progressOf(open ?? action, situation, found).map(([step]) => step);
  const actions = group.flatMap(({ change, host }) => (change === 'leave' ? [] : { kind: change, name: host }));
  return reading ? [{ ...outline, trigger, actions, steps, ...reading }] : [];
};

/** Returns false for a join that was refused, and for a change of role that was lost or undone. */
function isInForce({ id, change, host, nodeId = '' }: Transition, situation: Situation): boolean {
  if (change === 'init' || change === 'join') {
    const { swarm } = situation.machineNamed(host) ?? {};
    return swarm === 'pending' || swarm === 'active';
  }
  const node = situation.nodeWithId(nodeId);
  return (
    situation.history.proposals.has(id) ||
    (node?.becomes ?? node?.role) === (change === 'promote' ? 'manager' : 'worker')
  );
}

/** Returns the steps, each with whether it is done. */
function progressOf(
  { change, host, nodeId = '', reached }: Transition,
  situation: Situation,
  found: Found,
): [MemberStep, unknown][] {
  const [machine, node] = [situation.machineNamed(host), situation.nodeWithId(nodeId)];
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

const stepOf = (one: Transition, situation: Situation, found: Found): MemberStep | undefined =>
  progressOf(one, situation, found).find(([, isDone]) => !isDone)?.[0];

/** Returns a host's current step. Of several hosts, only the first is shown in slow motion. */
function moving(one: Transition, isFirst: boolean, situation: Situation, found: Found): Moving | null {
  const step = stepOf(one, situation, found);
  const last = lastEventOf(one);
  const machine = situation.machineNamed(one.host);
  if (!step || situation.now - last.at >= STEP_WITHIN || (found.standstill && step !== 'founded')) return null;
  const isAway =
    !machine?.power || machine.daemon !== 'running' || (one.change === 'promote' && found.absenceOf(one.nodeId));
  if (step === 'leaves-raft' ? found.get(one.nodeId ?? '', 'demotion-blocked') : isAway) return null;
  // Under overload the user waits for the new nodes.
  const isPaced = isFirst && found.withCode('overloaded').length === 0;
  const span = USUAL_MS[step] * 1000;
  return {
    step,
    cause: last.id,
    since: last.at,
    phase: { is: 'membership', change: one.change, step, node: one.host },
    ...(isPaced && { pacing: { key: `${step} ${one.id}`, readMs: READ_MS, span, change: 'elections' } }),
  };
}

function recap(group: readonly Transition[], action: Transition, situation: Situation, found: Found): Ended | null {
  const { history, reach, quorum, nodeWithId } = situation;
  const { change, nodeId = '' } = action;
  const { role } = nodeWithId(nodeId) ?? {};
  if (!role || reach.leader === null || change === 'leave') return null;
  const nodes = group.filter((one) => nodeWithId(one.nodeId ?? '')?.role === role).map(({ host }) => host);
  const hasHandedOver = change === 'demote' && group.some((one) => history.raft.before(one)?.leader === one.host);
  return {
    ended: latest(group.map(lastEventOf)) ?? action,
    outcome: {
      is: 'membership',
      change,
      nodes,
      role,
      quorum,
      ...(hasHandedOver && { newLeader: reach.leader }),
      ...(group.some((one) => found.absenceOf(one.nodeId)) && { isAbsent: true }),
      ...(found.get(nodeId, 'node-idle') && { staysEmpty: true }),
    },
  };
}
