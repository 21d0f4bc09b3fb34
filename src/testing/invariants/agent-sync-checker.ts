/**
 * Checks the agents' view of the swarm. S14, once converged: each agent knows its node's current record, the managers'
 * addresses, the root certificate and the network keys. Always: a task is sent again only if a field that agents act on
 * has changed.
 * Source: `swarmkit: api/dispatcher.proto` (SessionMessage, AssignmentsMessage).
 */
import type { AgentState } from '../../engine/agent/agent.ts';
import type { Cluster } from '../../engine/cluster.ts';
import type { Assignments } from '../../engine/manager/messages.ts';
import type { Node, Task } from '../../engine/store/objects.ts';
import type { CommittedHistory } from './committed-history.ts';
import { taskViolation } from './task-checker.ts';
import { Violation } from './violation.ts';

/** Returns a violation for the first agent that is out of date, or null. */
export function checkAgentsInSync({ machines }: Cluster, { tables }: CommittedHistory): Violation | null {
  const leader = machines.find(({ swarm }) => swarm.manager?.isLeading)?.swarm.manager;
  const [swarm] = tables.cluster.values();
  if (!leader || !swarm) return null;
  const members = [...leader.raftNode.raft.state.configuration.members.values()].map(addressOf).toSorted();
  for (const { name, swarm: own } of machines) {
    const { agent, identity } = own.state;
    const node = tables.node.get(identity?.nodeId ?? '');
    if (!agent || !identity || !node) continue;
    const isNews = (heard: unknown, decided: unknown): boolean =>
      heard !== decided && JSON.stringify(heard) !== JSON.stringify(decided);
    const missed =
      staleNodeInfo(agent, node) ??
      (isNews(agent.managers.map(addressOf).toSorted(), members) ? 'where the managers are' : null) ??
      (isNews(agent.networkKeys, swarm.networkBootstrapKeys) ? 'which keys its networks have' : null) ??
      (identity.rootCa.publicKey === swarm.rootCa.publicKey ? null : 'which root certificate is trusted');
    if (missed) return new Violation('S14 agents are told all', `${name} has not heard ${missed}`);
  }
  return null;
}

function staleNodeInfo({ node: heard, networks }: AgentState, node: Node): string | null {
  if (JSON.stringify(heard?.spec) !== JSON.stringify(node.spec)) return 'what is wanted of its node';
  if (heard?.role !== node.role) return `that it is a ${node.role}`;
  const known = new Set(networks.map(({ id }) => id));
  return Object.keys(node.attachments).every((id) => known.has(id))
    ? null
    : 'of all networks that it has an address on';
}

function addressOf(manager: unknown): string {
  const { nodeId, address } = manager as { nodeId: string; address: string };
  return `${nodeId} ${address}`;
}

/** Tracks the tasks sent to each agent in its session. */
export class SentTasks {
  private readonly sessions = new Map<string, { id: string; tasks: Map<string, Task> }>();

  /** Call with every assignment message sent to an agent, in order. */
  record(to: string, { sessionId: id, type, changes }: Assignments): void {
    let session = this.sessions.get(to);
    if (session?.id !== id || type === 'complete') this.sessions.set(to, (session = { id, tasks: new Map() }));
    else if (changes.length === 0) throw new Violation('S14 agents are told news', `${to} is told nothing`);
    for (const change of changes) {
      if (change.action === 'remove' && 'taskId' in change) session.tasks.delete(change.taskId);
      if (change.action === 'remove' || !('task' in change)) continue;
      const before = session.tasks.get(change.task.id);
      if (before && isUnchangedForAgent(before, change.task))
        throw taskViolation('S14 agents are told news', change.task, `is told to ${to} again, as it was`);
      session.tasks.set(change.task.id, change.task);
    }
  }
}

function isUnchangedForAgent(before: Task, { desiredState, spec, networks, endpoint, assignedGeneric }: Task): boolean {
  return (
    before.desiredState === desiredState &&
    before.spec === spec &&
    before.networks === networks &&
    before.endpoint === endpoint &&
    before.assignedGeneric === assignedGeneric
  );
}
