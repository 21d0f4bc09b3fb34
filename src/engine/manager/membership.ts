/**
 * The leader's changes to the Raft membership, one at a time: joins of new managers and removals of demoted ones.
 * `swarmkit: manager/state/raft/raft.go Join, RemoveMember`. A change that Raft does not accept yet (another is
 * pending, or the leader has committed nothing in its term) waits for Raft's next state change.
 *
 * There is one departure, for safety. When a member that has lost its log asks to join again, SwarmKit gives it its old
 * Raft ID although it has forgotten its promises: it may vote twice in a term, and usually panics at the first
 * heartbeat (`tocommit(X) is out of range [lastIndex(0)]`, moby #29180). Here the old ID is removed and the node gets a
 * new one.
 */
import { swarmId } from '../kernel/ids.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { ConfChange, ConfEntry } from '../raft/types.ts';
import { LOST_LEADERSHIP } from './controlapi/control-errors.ts';
import type { RaftJoinOutcome, RaftJoinRequest, Relayed } from './messages.ts';
import type { RaftNode } from './raft-node.ts';
import type { MemberContext } from './raft-node-state.ts';

/** `swarmkit: manager/state/raft/raft.go ErrCannotRemoveMember` */
const WOULD_LOSE_QUORUM = 'raft: member cannot be removed, because removing it may result in loss of quorum';

export const UNREACHABLE = 'could not connect to prospective new cluster member using its advertised address';
const EARLIER_JOIN = 'raft: this node is being added since an earlier request';

/** Returns true if the change adds this node. `incarnation`, if given, limits that to one attempt to join. */
function joins({ type, context }: ConfChange, nodeId: string, incarnation?: string): boolean {
  const member = context as MemberContext | null;
  return (
    type === 'add' && member?.nodeId === nodeId && (incarnation === undefined || member.incarnation === incarnation)
  );
}

/** The node that is waiting for the reply to a join. */
export type JoinRequester = Relayed & Pick<RaftJoinRequest, 'incarnation'>;

interface RequestedChange {
  change: ConfChange;
  requester: JoinRequester | null;
}

export interface MembershipState {
  queue: RequestedChange[];
  /** Proposed, not applied yet. */
  current: RequestedChange | null;
}

export class MembershipChanges {
  readonly state: MembershipState;
  private readonly kernel: Kernel;
  private readonly machine: string;
  private readonly node: RaftNode;
  private readonly answer: (to: JoinRequester, outcome: RaftJoinOutcome) => void;

  constructor(
    kernel: Kernel,
    machine: string,
    node: RaftNode,
    state: MembershipState,
    answer: (to: JoinRequester, outcome: RaftJoinOutcome) => void,
  ) {
    this.kernel = kernel;
    this.machine = machine;
    this.node = node;
    this.state = state;
    this.answer = answer;
  }

  /**
   * Handles a manager's request to become a member; `isReachable` is the result of its health check. A repeated
   * request gets a single reply. If the node was a member under another ID, that ID is removed first.
   */
  add({ nodeId, address, incarnation, origin, via }: RaftJoinRequest, isReachable: boolean): void {
    const requester: JoinRequester = via === undefined ? { origin, incarnation } : { origin, incarnation, via };
    if (!isReachable) return this.answer(requester, { ok: false, message: UNREACHABLE });
    if (!this.node.isLeader) return this.answer(requester, { ok: false, message: LOST_LEADERSHIP.message });
    const { queue, current } = this.state;
    const waiting = [...(current ? [current] : []), ...queue].find(({ change }) => joins(change, nodeId, incarnation));
    if (waiting) {
      waiting.requester = requester;
      return;
    }
    if (current && joins(current.change, nodeId)) return this.answer(requester, { ok: false, message: EARLIER_JOIN });
    for (const { raftId, nodeId: member } of this.node.members()) {
      if (member !== nodeId) continue;
      const known = this.node.contextOf(raftId);
      if (known?.incarnation === incarnation)
        return this.answer(requester, { ok: true, raftId, members: this.node.members() });
      if (!this.node.canRemoveMember(raftId)) return this.answer(requester, { ok: false, message: WOULD_LOSE_QUORUM });
      this.remove(raftId);
    }
    // Drops the requests of the node's earlier incarnations.
    this.state.queue = queue.filter(({ change }) => !joins(change, nodeId));
    const context: MemberContext = { nodeId, address, incarnation };
    this.state.queue.push({
      change: { type: 'add', raftId: swarmId(this.kernel.random('raft-ids')), context },
      requester,
    });
    this.pump();
  }

  /** Returns true if a join request from this node is queued or in progress. */
  isJoining(nodeId: string): boolean {
    const { queue, current } = this.state;
    return (current !== null && joins(current.change, nodeId)) || queue.some(({ change }) => joins(change, nodeId));
  }

  remove(raftId: string): void {
    const isSameRemoval = (entry: RequestedChange): boolean =>
      entry.change.type === 'remove' && entry.change.raftId === raftId;
    if (this.state.queue.some(isSameRemoval) || (this.state.current && isSameRemoval(this.state.current))) return;
    // The entry names the removed member, because it cannot be looked up afterwards.
    const context = this.node.contextOf(raftId) ?? null;
    this.state.queue.push({ change: { type: 'remove', raftId, context }, requester: null });
    this.pump();
  }

  /** Proposes the next change if Raft accepts it now. */
  pump(): void {
    if (!this.node.isLeader || this.state.current !== null) return;
    const next = this.state.queue[0];
    if (!next) return;
    if (next.change.type === 'remove' && !this.node.canRemoveMember(next.change.raftId)) return this.dropRemoval(next);
    // Before proposing: a sole member may apply the change before `proposeConfChange` returns.
    this.state.current = next;
    this.state.queue.shift();
    const result = this.node.proposeConfChange(next.change);
    if (result.ok) return;
    this.state.current = null;
    if (result.error.kind === 'conf-change-pending' || result.error.kind === 'term-not-committed') {
      this.state.queue.unshift(next);
      return;
    }
    if (next.requester) this.answer(next.requester, { ok: false, message: result.error.message });
  }

  /**
   * Drops a removal that would no longer leave a majority, because of the previous change or a fault. `raft.go
   * RemoveMember` also checks this when the removal's turn comes. The role manager retries; a join that depended on the
   * removal is rejected.
   */
  private dropRemoval(removal: RequestedChange): void {
    const nodeId = this.node.contextOf(removal.change.raftId)?.nodeId;
    const refused = this.state.queue.find(({ change }) => nodeId !== undefined && joins(change, nodeId));
    this.state.queue = this.state.queue.filter((entry) => entry !== removal && entry !== refused);
    if (refused?.requester) this.answer(refused.requester, { ok: false, message: WOULD_LOSE_QUORUM });
    this.pump();
  }

  /** Called when a membership change has been applied here. */
  applied(entry: ConfEntry): void {
    const { type, raftId, context } = entry.change;
    const member = context as MemberContext | null;
    this.kernel.emit(`raft.member.${type}`, this.machine, [`machine:${this.machine}`], {
      raftId,
      nodeId: member?.nodeId ?? null,
    });
    const { current } = this.state;
    if (!current || current.change.raftId !== raftId || current.change.type !== type) return;
    this.state.current = null;
    if (current.requester) this.answer(current.requester, { ok: true, raftId, members: this.node.members() });
  }

  /** Tells all waiting joiners to retry, after leadership is lost. */
  abandon(): void {
    const waiting = this.state.current ? [this.state.current, ...this.state.queue] : this.state.queue;
    this.state.queue = [];
    this.state.current = null;
    for (const { requester } of waiting)
      if (requester) this.answer(requester, { ok: false, message: LOST_LEADERSHIP.message });
  }
}
