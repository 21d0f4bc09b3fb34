/**
 * Routes the requests of agents and joining nodes. The leader passes each to the subsystem that serves it; any other manager
 * forwards it to the leader, or rejects it if there is none.
 */
import type { Micros } from '../../protocol/events.ts';
import { OPEN_CONNECTION } from '../hardware/channel.ts';
import { DaemonPart } from '../hardware/daemon-part.ts';
import type { Envelope } from '../hardware/hardware.ts';
import { seconds } from '../kernel/time.ts';
import { NO_LEADER } from './controlapi/control-errors.ts';
import type { Manager } from './manager.ts';
import type { ManagerState } from './manager-state.ts';
import type { ManagerTransport } from './manager-transport.ts';
import type { ManagerMessageKind, ManagerMessages, Relayed } from './messages.ts';

/** The longest gap between two heartbeats of an agent, including delays. `swarmkit: dispatcher.go` */
const MAX_HEARTBEAT_GAP: Micros = seconds(6);
/** Matches the messages of the streams between the dispatcher and agents, including relayed ones. */
const STREAMED = /^(relay\.)?dispatcher\.(assignments|session-message|status)$/;
/** The most broken sessions remembered. An agent whose session is older than that has long since opened another. */
const MAX_BROKEN_SESSIONS = 1000;

export class RequestRouter extends DaemonPart {
  private readonly manager: Manager;
  private readonly state: ManagerState;
  private readonly transport: ManagerTransport;

  constructor(manager: Manager) {
    super(manager);
    this.manager = manager;
    this.state = manager.state;
    this.transport = manager.transport;
  }

  /** Serves a request from an agent or joining host on the leader, and otherwise forwards it. */
  receive(kind: ManagerMessageKind, request: Relayed, from: string): void {
    if (kind === 'dispatcher.heartbeat' && request.via === undefined) this.state.callers[from] = this.kernel.now;
    if (this.isBroken(kind, request)) {
      const { sessionId } = request as { sessionId: string } & Relayed;
      const to: Relayed = from === request.origin ? { origin: request.origin } : request;
      return this.transport.answer(to, 'dispatcher.refusal', { sessionId, message: 'session invalid' });
    }
    if (!this.manager.isLeading) {
      const leader = this.manager.raftNode.leaderMachine();
      if (leader !== null && leader !== this.machine && request.via === undefined)
        this.transmit(OPEN_CONNECTION, { to: leader, kind, payload: { ...request, via: this.machine } });
      else this.refuse(kind, request, from);
      return;
    }
    if (kind === 'raft.join') {
      const join = request as ManagerMessages['raft.join'];
      // A node whose desired role is worker may not join, whatever its certificate still says.
      if (this.manager.store.get('node', join.nodeId)?.spec.desiredRole === 'manager')
        this.manager.raftNode.checkJoiner(join);
      else this.transport.answerJoin(join, { ok: false, message: `node ${join.nodeId} is not a manager` });
    } else if (kind === 'ca.request') this.manager.requestWrite('ca', request);
    else if (kind.startsWith('dispatcher.')) this.manager.subsystem('dispatcher')?.receive(kind, request);
    else if (kind.startsWith('resource.')) this.manager.subsystem('resourceapi')?.receive(kind, request);
    else if (kind.startsWith('logs.')) this.manager.subsystem('logbroker')?.receive(kind, request);
  }

  /**
   * Handles a message that was lost or found nobody listening. Assignments and reports are streams, so one missing
   * message breaks the session. At its next heartbeat the agent is told to open a new one, which starts with the full
   * state.
   */
  dropped({ kind, payload }: Envelope): void {
    const inner = kind.startsWith('relay.') ? (payload as { payload: unknown }).payload : payload;
    if (!STREAMED.test(kind)) return;
    const { sessionId } = inner as { sessionId?: string };
    if (!sessionId) return;
    this.state.brokenSessions.push(sessionId);
    if (this.state.brokenSessions.length > MAX_BROKEN_SESSIONS) this.state.brokenSessions.shift();
  }

  private isBroken(kind: ManagerMessageKind, request: Relayed): boolean {
    if (this.state.brokenSessions.length === 0 || !kind.startsWith('dispatcher.')) return false;
    const { sessionId } = request as { sessionId?: string };
    return sessionId !== undefined && this.state.brokenSessions.includes(sessionId);
  }

  /** Rejects a request because there is no leader. The sender retries later or with another manager. */
  private refuse(kind: ManagerMessageKind, request: Relayed, from: string): void {
    const to: Relayed = from === request.origin ? { origin: request.origin } : request;
    if (kind === 'raft.join') {
      const { incarnation } = request as ManagerMessages['raft.join'];
      this.transport.answerJoin({ ...to, incarnation }, { ok: false, message: NO_LEADER.message });
    } else if (kind === 'ca.request') {
      const { joinRequest } = request as ManagerMessages['ca.request'];
      // During an election a real request waits for the leader, so it costs no try. `swarmkit: raft.go LeaderConn`
      const final = this.manager.raftNode.lostQuorum && { final: 'Unknown' as const };
      this.transport.answer(to, 'ca.reply', { ok: false, message: NO_LEADER.message, joinRequest, ...final });
    } else if (kind === 'logs.subscribe') {
      const { id } = request as ManagerMessages['logs.subscribe'];
      this.transport.answer(to, 'logs.end', { id, error: `rpc error: code = Unknown desc = ${NO_LEADER.message}` });
    } else if (kind === 'resource.attach' || kind === 'resource.detach') {
      const { token } = request as ManagerMessages['resource.attach'];
      this.transport.answer(to, 'resource.reply', { token, result: { ok: false, error: NO_LEADER } });
    } else if (kind.startsWith('dispatcher.')) {
      const { sessionId } = request as { sessionId?: string };
      this.transport.answer(to, 'dispatcher.refusal', { sessionId: sessionId ?? '', message: NO_LEADER.message });
    }
  }

  /** True if an agent had its session here until its machine stopped responding. */
  get hasSilentAgent(): boolean {
    for (const [name, heard] of Object.entries(this.state.callers)) {
      const lost = this.hardware.machine(name).downSince;
      if (!this.hardware.answersArp(this.machine, name) && (lost === null || lost - heard < MAX_HEARTBEAT_GAP))
        return true;
    }
    return false;
  }
}
