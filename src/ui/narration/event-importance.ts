import type { TraceEvent } from '../../protocol/events.ts';

/** Rates an event's importance: 0 for a routine event, and up to 6 for one that changes the whole swarm. */
export function importanceOf(event: TraceEvent): number {
  const state = 'state' in event.data ? event.data.state : '';
  switch (event.kind) {
    case 'watch.lost':
    case 'watch.returned':
      return 6;
    case 'manager.leader.started':
    case 'input.fault':
    case 'input.firewall':
    case 'raft.election.started':
    case 'swarm.locked':
    case 'swarm.expired':
    case 'swarm.force-new-cluster':
    case 'manager.failed':
    case 'raft.log-lost':
    case 'raft.experiment.committed':
    case 'raft.experiment.lost':
      return 5;
    case 'node.silent':
    case 'raft.vote':
    case 'raft.leader':
      return 4;
    case 'service.created':
    case 'service.removed':
    case 'scheduler.unfit':
    case 'node.role.changed':
    case 'ca.rotation.started':
    case 'ca.rotation.completed':
    case 'swarm.unlock':
    case 'raft.snapshot.restored':
    case 'request.refused':
    case 'load.started':
    case 'load.stopped':
      return 3;
    case 'input.request':
    case 'cluster.updated':
    case 'secret.created':
    case 'config.created':
    case 'certificate.due':
    case 'service.updated':
    case 'node.joined':
    case 'node.removed':
    case 'node.role':
    case 'node.availability':
    case 'packet.failed':
    case 'packet.answered':
      return 2;
    case 'node.state':
      return state === 'down' ? 5 : state === 'ready' ? 3 : 2;
    case 'raft.stepped-down':
      return event.data?.was === 'leader' ? 5 : 0;
    case 'task.state':
      return state === 'failed' || state === 'rejected' ? 3 : state === 'complete' ? 2 : state === 'running' ? 1 : 0;
    case 'task.left':
      return state === 'complete' ? 2 : 4;
    case 'service.update-status':
      return /paused|rollback_started/.test(state) ? 4 : 2;
    case 'container.health':
      return event.data?.status === 'unhealthy' ? 4 : 2;
    default:
      return 0;
  }
}
