/**
 * Turns the wanted role of a node into its role. `swarmkit: manager/role_manager.go`
 *
 * Promotion: the role is set at once; the node then renews its certificate and joins the raft group by itself.
 * Demotion: the member is taken out of the raft group first, if that leaves a quorum; the role follows. The leader never
 * takes itself out: it hands leadership on, and the next leader finishes the job. A node that was removed by force while it was
 * a member is taken out the same way, as soon as it can be.
 */
import { milliseconds, seconds } from '../kernel/time.ts';
import type { Node } from '../store/objects.ts';
import type { StoreEvent, Transaction } from '../store/store.ts';
import type { ManagerContext } from './manager-context.ts';
import type { Subsystem } from './subsystem.ts';

interface RoleManagerState {
  /** Node ids whose role has to change. */
  pending: string[];
  retry: boolean;
}

/** `swarmkit: role_manager.go roleReconcileInterval` */
const RETRY = seconds(5);
/** Until the call that has taken a member out has ended. Measured: the next command still finds the role that was. */
const REMOVAL_TIME = milliseconds(200);

export class RoleManager implements Subsystem<RoleManagerState> {
  readonly name = 'role-manager';
  readonly state: RoleManagerState;
  private readonly context: ManagerContext;

  constructor(context: ManagerContext, state?: unknown) {
    this.context = context;
    this.state = (state as RoleManagerState | undefined) ?? { pending: [], retry: false };
  }

  start(): void {
    for (const node of this.context.store.all('node')) this.consider(node);
    // Members whose node is gone or demoted are taken out (a leader may have died half-way).
    this.reconcile();
  }

  onCommit(events: readonly StoreEvent[]): void {
    let changed = false;
    for (const event of events) {
      if (event.kind !== 'node') continue;
      if (event.action === 'remove') changed = this.isMember(event.id) || changed;
      else changed = this.consider(event.object as Node) || changed;
    }
    if (changed) this.reconcile();
  }

  /** The member that was to be taken out is out: the role of its node follows. */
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

  private consider(node: Node): boolean {
    if (node.spec.desiredRole === node.role || this.state.pending.includes(node.id)) return false;
    this.state.pending.push(node.id);
    return true;
  }

  private reconcile(): void {
    this.removeStaleMembers();
    let ready = false;
    for (const id of this.state.pending) {
      const node = this.context.store.get('node', id);
      if (!node) continue;
      if (node.spec.desiredRole === 'manager' || !this.isMember(id)) ready = true;
      else this.removeMemberOf(id);
    }
    if (ready) this.context.requestWrite(this.name);
    if ((this.state.pending.length === 0 && !this.hasRemoved()) || this.state.retry) return;
    this.state.retry = true;
    this.context.schedule(this.name, RETRY, 'retry');
  }

  /** Members whose node is gone or is a worker already: a leader may have died half-way. */
  private removeStaleMembers(): void {
    for (const { raftId, nodeId } of this.context.members()) {
      const node = this.context.store.get('node', nodeId);
      const stranger = node ? node.role === 'worker' && node.spec.desiredRole === 'worker' : true;
      if (!stranger) continue;
      if (raftId !== this.context.raftId) {
        if (this.context.canRemoveMember(raftId)) this.context.removeMember(raftId);
      } else if (!node) this.context.transferLeadership();
    }
  }

  private hasRemoved(): boolean {
    return this.context.members().some(({ nodeId }) => !this.context.store.get('node', nodeId));
  }

  private removeMemberOf(nodeId: string): void {
    const member = this.memberOf(nodeId);
    if (!member) return;
    if (member.raftId === this.context.raftId) this.context.transferLeadership();
    else if (this.context.canRemoveMember(member.raftId)) this.context.removeMember(member.raftId);
  }

  /** Or will be one in a moment. */
  private isMember(nodeId: string): boolean {
    return this.memberOf(nodeId) !== undefined || this.context.isJoining(nodeId);
  }

  private memberOf(nodeId: string): { raftId: string } | undefined {
    return this.context.members().find((member) => member.nodeId === nodeId);
  }
}
