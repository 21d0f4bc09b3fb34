/**
 * Reconciles a node's role with its desired role. `swarmkit: manager/role_manager.go`
 *
 * Promotion sets the role at once; the node then renews its certificate and joins the Raft group by itself.
 * Demotion first removes the member from the Raft group, if that leaves a quorum, and then changes the role. The leader
 * never removes itself: it transfers leadership, and the next leader finishes the job. A member whose node was
 * force-removed is removed the same way, as soon as possible.
 */
import type { Micros } from '../../protocol/events.ts';
import type { Wait } from '../../protocol/wait.ts';
import { byId } from '../kernel/by-id.ts';
import { milliseconds, seconds } from '../kernel/time.ts';
import { aboutNode } from '../store/concerned.ts';
import type { Node } from '../store/objects.ts';
import type { StoreEvent, Transaction } from '../store/store.ts';
import type { ManagerContext } from './manager-context.ts';
import type { Subsystem } from './subsystem.ts';

interface RoleManagerState {
  /** Node ids whose role has to change. */
  pending: string[];
  /** When each of them was last added. */
  since: Record<string, Micros>;
  /** True while a retry timer is set. */
  retry: boolean;
}

/** `swarmkit: role_manager.go roleReconcileInterval` */
const RETRY = seconds(5);
/** The time until the call that removes a member returns. Measured: the next command still sees the old role. */
const REMOVAL_TIME = milliseconds(200);

export class RoleManager implements Subsystem<RoleManagerState> {
  readonly name = 'role-manager';
  readonly state: RoleManagerState;
  private readonly context: ManagerContext;

  constructor(context: ManagerContext, state?: RoleManagerState) {
    this.context = context;
    this.state = state ?? { pending: [], since: byId(), retry: false };
  }

  start(): void {
    for (const node of this.context.store.all('node')) this.consider(node);
    // Removes members whose node is deleted or demoted, in case a leader died halfway.
    this.reconcile();
  }

  onCommit(events: readonly StoreEvent[]): void {
    let changed = false;
    for (const event of events) {
      if (event.kind !== 'node') continue;
      if (event.action === 'remove') changed = this.isMember(event.id) || changed;
      else changed = this.consider(event.object) || changed;
    }
    if (changed) this.reconcile();
  }

  /** Once a member has been removed, its node's role can change. */
  membersChanged(): void {
    if (this.state.pending.length > 0) this.context.schedule(this.name, REMOVAL_TIME, 'removed');
  }

  write(transaction: Transaction): void {
    this.state.pending = this.state.pending.filter((id) => {
      const node = transaction.get('node', id);
      if (!node || node.spec.desiredRole === node.role) return false;
      if (node.spec.desiredRole === 'worker' && this.isMember(id)) return true;
      this.context.begin('node.role', [`node:${id}`], {
        from: node.role,
        to: node.spec.desiredRole,
        hostname: node.description?.hostname ?? '',
      });
      transaction.update({ ...node, role: node.spec.desiredRole });
      return false;
    });
  }

  timer(kind: string): void {
    if (kind === 'retry') this.state.retry = false;
    this.reconcile();
  }

  /** Reports the demotions that would leave no manager, or no quorum. */
  waits(): Wait[] {
    const { store } = this.context;
    return this.state.pending.flatMap((id): Wait | [] => {
      const node = store.get('node', id);
      if (node?.spec.desiredRole !== 'worker' || !this.memberOf(id)) return [];
      const base = { ...aboutNode(node), count: 1, since: this.state.since[id]!, until: null, setting: null };
      const remaining = this.context.members().filter(({ nodeId }) => nodeId !== id);
      if (remaining.length === 0) return { ...base, reason: 'last-manager' };
      const unreachable = remaining
        .filter(({ reachable }) => !reachable)
        .map(({ nodeId }) => store.get('node', nodeId)?.description?.hostname ?? nodeId);
      return unreachable.length < remaining.length / 2
        ? []
        : { ...base, reason: 'demotion', unreachable: unreachable.sort() };
    });
  }

  /** Adds the node to `pending` if its role has to change. Returns true if it was added. */
  private consider(node: Node): boolean {
    if (node.spec.desiredRole === node.role || this.state.pending.includes(node.id)) return false;
    this.state.pending.push(node.id);
    this.state.since[node.id] = this.context.now;
    return true;
  }

  private reconcile(): void {
    this.removeStaleMembers();
    let canChangeRole = false;
    for (const id of this.state.pending) {
      const node = this.context.store.get('node', id);
      if (!node) continue;
      if (node.spec.desiredRole === 'manager' || !this.isMember(id)) canChangeRole = true;
      else this.removeMemberOf(id);
    }
    if (canChangeRole) this.context.requestWrite(this.name);
    if ((this.state.pending.length === 0 && !this.hasRemoved()) || this.state.retry) return;
    this.state.retry = true;
    this.context.schedule(this.name, RETRY, 'retry');
  }

  /** Removes members whose node is deleted or already a worker, in case a leader died halfway. */
  private removeStaleMembers(): void {
    for (const { raftId, nodeId } of this.context.members()) {
      const node = this.context.store.get('node', nodeId);
      const isStale = node ? node.role === 'worker' && node.spec.desiredRole === 'worker' : true;
      if (!isStale) continue;
      if (raftId !== this.context.raftId) {
        if (this.context.canRemoveMember(raftId)) this.context.removeMember(raftId);
      } else if (!node) this.context.transferLeadership();
    }
  }

  /** Returns true if a Raft member's node has been deleted from the store. */
  private hasRemoved(): boolean {
    return this.context.members().some(({ nodeId }) => !this.context.store.get('node', nodeId));
  }

  private removeMemberOf(nodeId: string): void {
    const member = this.memberOf(nodeId);
    if (!member) return;
    if (member.raftId === this.context.raftId) this.context.transferLeadership();
    else if (this.context.canRemoveMember(member.raftId)) this.context.removeMember(member.raftId);
  }

  /** Returns true if the node is a member or is about to become one. */
  private isMember(nodeId: string): boolean {
    return this.memberOf(nodeId) !== undefined || this.context.isJoining(nodeId);
  }

  private memberOf(nodeId: string): { raftId: string } | undefined {
    return this.context.members().find((member) => member.nodeId === nodeId);
  }
}
