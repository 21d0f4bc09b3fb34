/**
 * Gets a node that has a manager's certificate, after a join or a promotion, into the Raft group. It asks a known
 * manager until one admits it, and then starts its own manager with an empty store.
 */
import type { Micros } from '../../protocol/events.ts';
import type { DaemonEnvironment } from '../hardware/daemon-part.ts';
import type { Envelope } from '../hardware/hardware.ts';
import { swarmId } from '../kernel/ids.ts';
import { milliseconds } from '../kernel/time.ts';
import type { Manager } from '../manager/manager.ts';
import { initialManager, type ManagerState } from '../manager/manager-state.ts';
import { UNREACHABLE } from '../manager/membership.ts';
import type { ManagerMessages, RaftJoinReply } from '../manager/messages.ts';
import { HEALTH, HEALTH_ANSWERS } from '../manager/raft-node.ts';
import { joiningMember } from '../manager/raft-node-state.ts';
import { initialStore } from '../store/store.ts';
import { REQUEST_TIMEOUT, RETRY, SwarmNodePart } from './swarm-node-part.ts';
import type { SwarmNodeState } from './swarm-node-state.ts';

/** The time for a refused manager to stop. The reply to a repeated request can still admit it meanwhile. */
const STOP_TIME: Micros = milliseconds(500);
/** Simplified: the error ends in a timeout, also where a real connection is refused or has no route. */
const UNREACHABLE_TEXT = `manager stopped: can't initialize raft node: rpc error: code = Unknown desc = ${UNREACHABLE}: rpc error: code = DeadlineExceeded desc = context deadline exceeded`;

/** The swarm node, as its Raft joiner sees it. */
export interface RaftJoinerOwner {
  manager(): Manager | null;
  startManager(state: ManagerState): void;
  stopManager(): void;
}

export class RaftJoiner extends SwarmNodePart {
  private readonly node: RaftJoinerOwner;

  constructor(environment: DaemonEnvironment, state: SwarmNodeState, node: RaftJoinerOwner) {
    super(environment, state);
    this.node = node;
  }

  /** Asks a manager to add this node to the Raft group. */
  join(): void {
    const { identity } = this.state;
    if (identity?.role !== 'manager' || (this.node.manager() && !this.isForgotten())) return;
    // A node that cannot write its manager certificate never gets as far as asking.
    if (this.isDiskFull) return void this.schedule(RETRY, 'swarm.join-raft');
    const known = this.state.agent?.managers.length ? this.state.agent.managers : identity.managers;
    const others = known.filter((manager) => manager.nodeId !== identity.nodeId);
    const to = this.machineAt(this.pickAddress(others.map(({ address }) => address)));
    const attempt = ++this.state.attempt;
    const payload: ManagerMessages['raft.join'] = {
      origin: this.machine,
      nodeId: identity.nodeId,
      address: identity.advertise,
      incarnation: (this.state.joinIncarnation ||= swarmId(this.kernel.random('raft-joins'))),
    };
    if (to) this.dial(to.name, 'raft.join', payload);
    this.schedule(REQUEST_TIMEOUT, 'swarm.raft-timeout', { attempt });
  }

  /** Returns true if the manager runs but has not learned that it is a Raft member. */
  private isForgotten(): boolean {
    const { raftId = '' } = this.state.identity ?? {};
    return this.node.manager()?.raftNode.raft.state.configuration.members.has(raftId) === false;
  }

  /** Starts the manager if the node was admitted. After a refusal it asks again, or fails the join. */
  handleReply(reply: RaftJoinReply): void {
    const { identity } = this.state;
    if (!identity || (this.node.manager() && !this.isForgotten()) || identity.role !== 'manager') return;
    // A long-delayed reply could make the node a member that has since been removed. In SwarmKit the reply ends with
    // its call.
    if (reply.incarnation !== this.state.joinIncarnation) return;
    // This disarms the timeout of the request.
    this.state.attempt++;
    const isUnreachable = !reply.ok && reply.message === UNREACHABLE;
    // Only `docker swarm join` gives up. The daemon keeps restarting the manager of a promoted node.
    if (isUnreachable && this.state.pending?.kind === 'join' && !this.kernel.earlier.includes('endlessJoins'))
      return void this.schedule(STOP_TIME, 'swarm.raft-refused', { message: UNREACHABLE_TEXT });
    this.state.promotionError = isUnreachable && this.state.localState === 'active' ? UNREACHABLE_TEXT : '';
    if (!reply.ok) return void this.schedule(RETRY, 'swarm.join-raft');
    this.node.stopManager();
    this.state.joinIncarnation = '';
    this.saveIdentity({ ...identity, raftId: reply.raftId, managers: reply.members });
    const member = { raftId: reply.raftId, nodeId: identity.nodeId, address: identity.advertise };
    const memberIds = reply.members.map(({ raftId }) => raftId);
    const raft = joiningMember(member, this.settings.profile, memberIds);
    this.node.startManager(initialManager(raft, initialStore(), null));
  }

  /** A manager that is waiting to become a member already answers health checks. `swarmkit: manager/manager.go Run` */
  answerHealth({ from, payload }: Envelope): void {
    this.transmit(HEALTH_ANSWERS, { to: from, kind: HEALTH.answer, payload });
  }
}
