/** Separates the events that explain something from the routine steps between them. */
import type { EventKind, TraceEvent } from '../../protocol/events.ts';
import type { TaskStateName } from '../../protocol/snapshot.ts';

const routine: ReadonlySet<EventKind> = new Set<EventKind>([
  'agent.session',
  'agent.session.closed',
  'agent.task',
  'attachment.created',
  'attachment.removed',
  'certificate.root',
  'config.delivered',
  'config.withdrawn',
  'endpoint.disabled',
  'endpoint.enabled',
  'gossip.endpoint',
  'gossip.member.alive',
  'gossip.member.left',
  'gossip.member.suspect',
  'keys.created',
  'keys.rotated',
  'manager.started',
  'manager.stopped',
  'manager.unlock-key',
  'net.dropped',
  'network.absent',
  'network.allocated',
  'network.keys',
  'network.present',
  'node.attached',
  'node.certificate',
  'raft.member.add',
  'raft.member.remove',
  'raft.member.update',
  'raft.term',
  'raft.vote.asked',
  'scheduler.dropped',
  'secret.delivered',
  'secret.withdrawn',
  'service.allocated',
  'service.update.completed',
  'service.update.paused',
  'service.update.rolled-back',
  'service.update.started',
  'store.commit',
  'task.allocated',
  'task.reaped',
]);

const transientStates: ReadonlySet<TaskStateName> = new Set<TaskStateName>([
  'pending',
  'assigned',
  'accepted',
  'preparing',
  'ready',
  'starting',
]);

/** Returns true if explanations and the event log show this event without being asked for every step. */
export function isKeyEvent(event: TraceEvent): boolean {
  switch (event.kind) {
    case 'raft.leader':
      return event.data.votes.length > 1;
    case 'packet.hop':
      return event.data.result === 'dropped';
    case 'task.state':
      return !transientStates.has(event.data.state);
    default:
      return !routine.has(event.kind);
  }
}
