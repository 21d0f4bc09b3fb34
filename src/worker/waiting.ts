/**
 * What a world waits for that is sure to come without anybody's doing: a dead machine to be missed, a delay to be over, an update to go on. While
 * nothing else happens, that time may pass quickly.
 */
import { t } from '@lingui/core/macro';
import type { TraceEvent } from '../protocol/events.ts';
import type { MachineView, NodeView, Snapshot, TaskView } from '../protocol/snapshot.ts';

/** Happens all the time, and to nobody's interest. */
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

/** Is an event one that time should not rush past? */
export function isNotable({ kind }: TraceEvent): boolean {
  return !smallKinds.some((small) => kind.startsWith(small));
}

/** What is waited for, in words; null when nothing is, or when there is traffic to be watched. */
export function waitedFor(
  picture: Pick<Snapshot, 'machines' | 'nodes' | 'services' | 'tasks' | 'network'>,
): string | null {
  const { machines, nodes, services, tasks, network } = picture;
  const isWatched = network && (network.loads.some(({ running }) => running) || network.flows.some(isUnderWay));
  if (isWatched) return null;
  const byName = new Map(machines.map((machine) => [machine.name, machine]));
  const unheard = nodes.find((node) => node.state === 'ready' && isSilent(byName.get(node.machine)));
  if (unheard) return t`${unheard.machine} is not missed yet`;
  const ready = new Set(nodes.filter(({ state }) => state === 'ready').map(({ machine }) => machine));
  const delayed = tasks.find((task) => isOnItsWay(task, ready));
  if (delayed) return `${delayed.serviceName}${delayed.slot > 0 ? `.${delayed.slot}` : ''} ${waitWords(delayed)}`;
  const updated = services.find(({ updateStatus }) =>
    ['updating', 'rollback_started'].includes(updateStatus?.state ?? ''),
  );
  return updated ? t`the update of ${updated.name} goes on in a while` : null;
}

const isUnderWay = ({ state }: { state: string }): boolean => !['done', 'failed', 'held'].includes(state);

function isSilent(machine: MachineView | undefined): boolean {
  return (
    machine !== undefined &&
    (!machine.power || !machine.cable || machine.daemon !== 'running' || machine.troubles?.paused === true)
  );
}

const early: readonly string[] = ['assigned', 'accepted', 'preparing', 'ready', 'starting'];

/** It runs by and by, or ends: the machine is at work on it, or its delay passes. */
function isOnItsWay({ state, desiredState, machine }: TaskView, ready: ReadonlySet<NodeView['machine']>): boolean {
  if (machine === null || !ready.has(machine)) return false;
  if (desiredState === 'shutdown') return state === 'running';
  return (desiredState === 'running' || desiredState === 'ready') && early.includes(state);
}

function waitWords({ state, desiredState }: TaskView): string {
  if (desiredState === 'shutdown') return t`is being stopped`;
  if (desiredState === 'ready') return t`waits for its delay`;
  return state === 'preparing' ? t`is being prepared` : t`starts`;
}
