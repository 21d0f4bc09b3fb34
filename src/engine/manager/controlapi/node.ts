/**
 * Node operations: list with Raft status, change role, availability and labels, and remove.
 * `swarmkit: manager/controlapi/node.go`. An update sets only the desired role; the role manager applies it.
 */

import { entryChanges } from '../../../protocol/entry-changes.ts';
import type { NodeChanges } from '../../../protocol/event-payloads.ts';
import { type Node, type NodeSpec, type Task, TaskState } from '../../store/objects.ts';
import type { StoreReader } from '../../store/store.ts';
import { plainStatus } from '../orchestrator/task.ts';
import type { LeaderContext, RaftMember } from '../subsystem.ts';
import { type ControlFailure, outOfSequence, refuse } from './control-errors.ts';
import type { ControlRequest, ControlResult, Filters, NodeWithStatus } from './control-request.ts';
import { among, hasLabels, startsWith } from './list-filters.ts';
import type { WriteContext } from './write-context.ts';

type Update = Extract<ControlRequest, { op: 'node.update' }>;
type Remove = Extract<ControlRequest, { op: 'node.remove' }>;

export function listNodes(leader: LeaderContext, filters: Filters): NodeWithStatus[] {
  const members = leader.members();
  return [...leader.store.all('node')]
    .filter((node) => matches(node, filters))
    .map((node) => withStatus(node, members));
}

function matches(node: Node, filters: Filters): boolean {
  const { description } = node;
  return (
    (!filters.name?.length || (description !== null && startsWith(filters, 'name', description.hostname))) &&
    startsWith(filters, 'id', node.id) &&
    (!filters.label?.length || (description !== null && hasLabels(filters, 'label', description.engineLabels))) &&
    hasLabels(filters, 'node.label', node.spec.annotations.labels) &&
    among(filters, 'role', node.role) &&
    among(filters, 'membership', node.spec.membership ?? 'accepted')
  );
}

/** Adds the node's status in the Raft group, if it is one of these members. */
export function withStatus(node: Node, members: readonly RaftMember[]): NodeWithStatus {
  const member = members.findLast(({ nodeId }) => nodeId === node.id);
  if (!member) return { node, manager: null };
  const { leader, reachable, address, raftId } = member;
  return { node, manager: { leader, reachability: reachable ? 'reachable' : 'unreachable', address, raftId } };
}

export function updateNode(context: WriteContext, node: Node, { version, spec }: Update): ControlResult {
  const { tx, leader } = context;
  if (node.spec.desiredRole === 'manager' && spec.desiredRole === 'worker') {
    const error = checkDemotion(context, node);
    if (error) return error;
  }
  if (version !== node.meta.version) return outOfSequence();
  leader.begin('node.updated', [`node:${node.id}`], {
    hostname: node.description?.hostname ?? '',
    ...changes(node.spec, spec),
  });
  tx.update({ ...node, spec: { ...spec, membership: 'pending' } });
  return { ok: true, value: null };
}

/** A manager can be demoted only if it is not the last one and the rest keep a quorum. */
function checkDemotion({ tx, leader }: WriteContext, node: Node): ControlFailure | null {
  const managers = [...tx.all('node')].filter(({ role }) => role === 'manager');
  if (managers.length === 1 && managers[0]!.id === node.id)
    return refuse('FailedPrecondition', 'attempting to demote the last manager of the swarm');
  const member = leader.members().find(({ nodeId }) => nodeId === node.id);
  if (!member) return refuse('NotFound', "can't find manager in raft memberlist");
  if (!leader.canRemoveMember(member.raftId))
    return refuse('FailedPrecondition', "can't remove member from the raft: this would result in a loss of quorum");
  return null;
}

/** Returns the changes, for the trace. */
function changes(old: NodeSpec, spec: NodeSpec): NodeChanges {
  const payload: NodeChanges = {};
  if (old.availability !== spec.availability) payload.availability = { from: old.availability, to: spec.availability };
  if (old.desiredRole !== spec.desiredRole) payload.role = { from: old.desiredRole, to: spec.desiredRole };
  const labels = entryChanges(old.annotations.labels, spec.annotations.labels);
  if (labels) payload.labels = labels;
  return payload;
}

/** Simplified: the removed node's certificate is not black-listed; a node that is gone from the store gets no session anyway. */
export function removeNode({ tx, leader }: WriteContext, node: Node, { force }: Remove): ControlResult {
  const { id } = node;
  const isMember = leader.members().some(({ nodeId }) => nodeId === id);
  if (node.spec.desiredRole === 'manager' && isMember)
    return refuse(
      'FailedPrecondition',
      `node ${id} is a cluster manager and is a member of the raft cluster. It must be demoted to worker before removal`,
    );
  if (!force && node.status.state === 'ready')
    return refuse('FailedPrecondition', `node ${id} is not down and can't be removed`);
  for (const task of tx.tasksOfNode(id)) if (task.status.state < TaskState.complete) tx.update(orphaned(task, leader));
  tx.remove('node', id);
  return { ok: true, value: null };
}

/** No agent will report on these tasks again, so they are marked as orphaned at once. */
function orphaned(task: Task, leader: LeaderContext): Task {
  const message = 'Task belonged to a node that has been deleted';
  return { ...task, status: plainStatus(leader.wallClock, TaskState.orphaned, message) };
}

/** How many nodes and managers there are, for `/info`. */
export function countNodes(reader: StoreReader, leader: LeaderContext): { nodes: number; managers: number } {
  const members = new Set(leader.members().map(({ nodeId }) => nodeId));
  let managers = 0;
  for (const node of reader.all('node')) if (members.has(node.id)) managers++;
  return { nodes: reader.count('node'), managers };
}
