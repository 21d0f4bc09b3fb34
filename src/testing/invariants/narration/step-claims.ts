/** The evidence that each step of a story needs before it counts as completed. */
import { TaskState } from '../../../engine/store/objects.ts';
import type { TaskStateName } from '../../../protocol/snapshot.ts';
import type { StoryStep, StoryView } from '../../../protocol/story.ts';
import { idIn } from './full-trace.ts';
import type { Claims, Observation } from './observation.ts';

type Evidence = (story: StoryView, observation: Observation) => boolean;

export function stepClaims(story: StoryView, observation: Observation): Claims {
  const ticked = story.steps.slice(0, story.step);
  return Object.fromEntries(
    ticked.map((step) => [`the step ${step} is done`, EVIDENCE[step]?.(story, observation) ?? true]),
  );
}

/** Returns true if one of the hosts won the last election before the story began, or one within its first second. */
export const hasLedBefore: Evidence = ({ nodes, startedAt }, { trace }) =>
  [
    trace.last('raft.leader', ({ at }) => at <= startedAt),
    ...trace.since(startedAt, 'raft.leader', ({ at }) => at <= startedAt + 1_000_000),
  ].some((won) => nodes.includes(won?.machine ?? ''));

/** A change that a leader commits before it has started its control loops emits no event, so the store counts too. */
const reached =
  (state: TaskStateName & keyof typeof TaskState): Evidence =>
  ({ startedAt }, { trace, truth }) =>
    trace.has(startedAt, 'task.state', ({ data }) => data.state === state) ||
    truth.tasks.some(
      ({ id, status }) => status.state >= TaskState[state] && (trace.ofTask(id, 'task.created')?.at ?? 0) >= startedAt,
    );

const updateIs =
  (...states: string[]): Evidence =>
  ({ trigger }, { trace, truth }) => {
    const event = trace.get(trigger);
    return states.includes(truth.service((event && idIn(event, 'service')) ?? '')?.updateStatus?.state ?? '');
  };

const areDown: Evidence = ({ nodes }, { truth }) =>
  nodes.every((host) => truth.nodesOn(host).some(({ status }) => status.state === 'down'));

const hasNoQuorum: Evidence = (_, { truth }) => !truth.hasQuorum;

const EVIDENCE: Partial<Record<StoryStep, Evidence>> = {
  'leader-fails': hasLedBefore,
  'node-leaves': ({ nodes, startedAt }, { trace }) =>
    nodes.every((host) => trace.has(startedAt, 'swarm.leave', ({ machine }) => machine === host)),
  partition: ({ nodes }, { truth }) => nodes.every((host) => truth.hasOutage(host, 'partition')),
  timers: ({ startedAt }, { trace }) =>
    trace.has(startedAt, 'raft.election.started') || trace.has(startedAt, 'raft.leader'),
  election: ({ startedAt }, { trace }) => trace.has(startedAt, 'raft.leader'),
  unseated: ({ startedAt }, { trace }) =>
    trace.has(startedAt, 'raft.stepped-down', ({ data }) => data.was === 'leader'),
  'leader-steps-down': ({ trigger }, { trace }) => trace.get(trigger)?.kind === 'raft.stepped-down',
  'new-cluster': ({ trigger }, { trace }) => trace.get(trigger)?.kind === 'swarm.force-new-cluster',
  founded: ({ startedAt }, { trace }) => trace.has(startedAt, 'raft.leader'),
  token: ({ startedAt }, { trace }) => trace.has(startedAt, 'node.joined'),
  'joins-raft': ({ startedAt }, { trace }) => trace.has(startedAt, 'raft.member.add'),
  registers: ({ startedAt }, { trace }) => trace.has(startedAt, 'node.state', ({ data }) => data.state === 'ready'),
  heartbeats: areDown,
  down: areDown,
  rescheduled: reached('running'),
  'quorum-lost': hasNoQuorum,
  'no-leader': (_, { truth }) => !truth.leader,
  'changes-refused': hasNoQuorum,
  'still-serving': (_, { truth }) => truth.containerCount > 0,
  'nothing-runs': (_, { truth }) => truth.containerCount === 0,
  'task-fails': ({ trigger }, { trace }) => ['container.exited', 'task.state'].includes(trace.get(trigger)?.kind ?? ''),
  'restart-delay': ({ startedAt }, { trace }) => trace.has(startedAt, 'task.created'),
  'new-task': reached('running'),
  created: ({ startedAt }, { trace }) => trace.has(startedAt, 'task.created'),
  scheduled: reached('assigned'),
  started: reached('running'),
  drained: ({ nodes }, { truth }) =>
    nodes.every((host) => truth.nodesOn(host).some(({ spec }) => spec.availability === 'drain')),
  completed: updateIs('completed'),
  'rolled-back': updateIs('rollback_completed'),
  'job-completed': reached('complete'),
};
