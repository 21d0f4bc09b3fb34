/** Finds the timer that an idle swarm is waiting for outside a story, so that the wait can be skipped. */

import { t } from '@lingui/core/macro';
import { assess } from '../../diagnosis/assessment/assess.ts';
import type { TraceEvent } from '../../protocol/events.ts';
import type { MachineView, NodeView, Snapshot, TaskView } from '../../protocol/snapshot.ts';
import { nameOf } from '../../protocol/task-slot.ts';

/** Routine events that do not interrupt a skip. */
const smallKinds = [
  'net.',
  'store.',
  'gossip.',
  'packet.',
  'agent.session',
  'raft.append',
  'raft.vote.asked',
  'input.request',
];

/** Returns true if time should not rush past this event. */
export function isNotable({ kind }: TraceEvent): boolean {
  return !smallKinds.some((small) => kind.startsWith(small));
}

/** Describes the wait. Returns null if there is none, or if the user is watching requests of their own. */
export function waitedFor(snapshot: Snapshot): string | null {
  const { machines, nodes, services, tasks, network } = snapshot;
  const hasOwnRequests =
    network?.loads.some(({ running, ambient }) => running && !ambient) || network?.flows.some(isUnderWay);
  // Only a leader marks nodes Down and moves tasks on, and during a hold it waits for the user.
  if (hasOwnRequests || snapshot.raftHold || assess(snapshot).quorum.leader === null) return null;
  const byName = new Map(machines.map((machine) => [machine.name, machine]));
  const node = nodes.find(({ state, machine }) => state !== 'down' && isSilent(byName.get(machine)))?.machine;
  if (node) return t`The leader waits before it gives up on ${node}.`;
  const ready = new Set(nodes.filter(({ state }) => state === 'ready').map(({ machine }) => machine));
  const delayed = tasks.find((task) => isOnItsWay(task, ready));
  if (delayed) return describeWait(delayed);
  const service = services.find(({ updateStatus }) =>
    ['updating', 'rollback_started'].includes(updateStatus?.state ?? ''),
  )?.name;
  return service ? t`The update of ${service} waits before its next step.` : null;
}

const isUnderWay = ({ state }: { state: string }): boolean => !['done', 'failed', 'held'].includes(state);

function isSilent(machine: MachineView | undefined): boolean {
  return (
    machine !== undefined &&
    (!machine.power || !machine.cable || machine.daemon !== 'running' || machine.troubles?.paused === true)
  );
}

const early: readonly string[] = ['assigned', 'accepted', 'preparing', 'ready', 'starting'];

/** Returns true if the task will start or stop without further input. */
function isOnItsWay({ state, desiredState, machine }: TaskView, ready: ReadonlySet<NodeView['machine']>): boolean {
  if (machine === null || !ready.has(machine)) return false;
  if (desiredState === 'shutdown') return state === 'running';
  return (desiredState === 'running' || desiredState === 'ready') && early.includes(state);
}

function describeWait(waiting: TaskView): string {
  const task = nameOf(waiting);
  if (waiting.desiredState === 'shutdown') return t`${task} is stopping.`;
  return waiting.desiredState === 'ready' ? t`${task} waits for its restart delay.` : t`${task} is starting.`;
}
