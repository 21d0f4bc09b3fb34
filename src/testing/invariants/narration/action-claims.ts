/**
 * Checks the headline of a joint story, which narrates several overlapping causes, each as one part. Every action that
 * a part names, such as draining node2, must have happened and still hold. `EVIDENCE` has a test for each kind of
 * action, against the engine's state (`truth`) and its events (`trace`).
 */
import type { NodeOutage } from '../../../protocol/finding.ts';
import type { ActionKind, StoryAction, StoryPart } from '../../../protocol/story.ts';
import { idIn } from './full-trace.ts';
import { type Claims, type Observation, SECOND } from './observation.ts';
import { isOutage } from './sound-findings.ts';

type Evidence = (name: string, part: StoryPart, observation: Observation) => boolean;

export function actionClaims(part: StoryPart, observation: Observation): Claims {
  const holds = ({ kind, name }: StoryAction): boolean =>
    kind in EVIDENCE
      ? EVIDENCE[kind as keyof typeof EVIDENCE](name, part, observation)
      : isOutage(name, kind as NodeOutage, observation);
  return Object.fromEntries(
    part.actions.map((action) => [`${action.name} has the action ${action.kind} (${part.state})`, holds(action)]),
  );
}

const isBack: Evidence = (name, { state }, { truth }) => {
  const machine = truth.machine(name);
  return state === 'done' ? truth.isUp(machine) : machine?.hardwareState.power === true;
};

const wasStored: Evidence = (name, { startedAt }, { trace }) =>
  trace.has(startedAt, 'service.created', ({ data }) => data.name === name) ||
  trace.has(startedAt, 'service.rolled-back', ({ data }) => data.name === name) ||
  trace.has(startedAt, 'service.updated', ({ data }) => data.name === name);

/** The update status is committed after the leader's decision, so an open part may still have the previous one. */
const hasStatus =
  (running: string, done: string): Evidence =>
  (name, { trigger, state }, { truth, trace }) => {
    const [service, began] = [truth.serviceNamed(name), trace.get(trigger)];
    const status = service?.updateStatus?.state ?? running;
    if (!began || !service || idIn(began, 'service') !== service.id) return false;
    if (state === 'done') return status === done;
    return state !== 'open' || status === running || truth.now - trace.lastChangeAt < SECOND || !truth.leader;
  };

const hasRole =
  (role: 'manager' | 'worker'): Evidence =>
  (name, { state }, { truth }) =>
    state !== 'done' || truth.nodesOn(name).some((node) => node.role === role);

const isMember: Evidence = (name, { state }, { truth }) => state !== 'done' || truth.nodesOn(name).length > 0;

const EVIDENCE: Record<Exclude<ActionKind, NodeOutage>, Evidence> = {
  down: (name, _, { truth }) => truth.nodesOn(name).some(({ status }) => status.state === 'down'),
  'no-quorum': (_, __, { truth }) => !truth.hasQuorum,
  'step-down': (name, { trigger }, { trace }) => trace.get(trigger)?.machine === name,
  'new-cluster': (name, { startedAt }, { trace }) =>
    trace.has(startedAt, 'swarm.force-new-cluster', ({ machine }) => machine === name),
  return: isBack,
  heal: isBack,
  drain: (name, _, { truth }) => truth.nodesOn(name).some(({ spec }) => spec.availability === 'drain'),
  kill: (name, { trigger }, { trace }) => {
    const end = trace.get(trigger);
    const { service, slot } = trace.ofTask((end && idIn(end, 'task')) ?? '', 'task.created')?.data ?? {};
    return name === (slot ? `${service}.${slot}` : service);
  },
  deploy: wasStored,
  scale: wasStored,
  job: wasStored,
  update: hasStatus('updating', 'completed'),
  rollback: hasStatus('rollback_started', 'rollback_completed'),
  init: isMember,
  join: isMember,
  promote: hasRole('manager'),
  demote: hasRole('worker'),
};
