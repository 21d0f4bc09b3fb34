/**
 * Carries a daemon's control API calls to the leader and the results back. On the leader it also serves them.
 * Source: `swarmkit: protobuf/plugin/raftproxy`, `manager/state/raft/raft.go LeaderConn`.
 */
import type { Micros } from '../../protocol/events.ts';
import { DaemonPart } from '../hardware/daemon-part.ts';
import type { Envelope } from '../hardware/hardware.ts';
import { seconds } from '../kernel/time.ts';
import { isRead } from './controlapi/control-api.ts';
import { DEADLINE, LOST_LEADERSHIP, NO_LEADER } from './controlapi/control-errors.ts';
import type { ControlError, ControlRequest, ControlResult } from './controlapi/control-request.ts';
import type { Manager } from './manager.ts';
import type { ManagerState } from './manager-state.ts';
import type { ManagerMessages } from './messages.ts';

/** The daemon's timeout for a swarm request. `moby: daemon/cluster/cluster.go swarmRequestTimeout` */
const REQUEST_TIMEOUT: Micros = seconds(20);
/** How often a call looks for a leader while there is none. `swarmkit: raft.go LeaderConn` */
const LEADER_POLL: Micros = seconds(1);
/** The node closes its daemon's connection to a manager that stops. `swarmkit: node/node.go setControlSocket` */
const CLOSED: ControlError = { code: 'Canceled', message: 'grpc: the client connection is closing', wrapped: true };

/** Receives the result of a call that this machine's daemon made. */
type OnDone = (token: string, result: ControlResult) => void;

export class ControlCalls extends DaemonPart {
  private readonly manager: Manager;
  private readonly state: ManagerState;
  private readonly done: OnDone;

  constructor(manager: Manager, done: OnDone) {
    super(manager, 'manager');
    this.manager = manager;
    this.state = manager.state;
    this.done = done;
  }

  /**
   * Starts a control API call for this machine's daemon. The result goes to `done` within 20 s.
   * While no leader is known the call waits, or fails at once if there has been none for more than ten ticks.
   */
  call(token: string, request: ControlRequest): void {
    this.state.waiting[token] = { request, sentTo: null, waits: false };
    this.schedule(REQUEST_TIMEOUT, 'manager.control-timeout', { token });
    this.forward(token);
  }

  /** Serves a waiting call here or sends it to the leader. If there is none, it polls again later. */
  forward(token: string): void {
    const call = this.state.waiting[token];
    if (!call || call.sentTo !== null) return;
    if (this.manager.isLeading) {
      call.sentTo = this.machine;
      this.serve(token, call.request, null);
      return;
    }
    const leader = this.manager.raftNode.leaderMachine();
    if (leader !== null && leader !== this.machine) {
      call.sentTo = leader;
      const { request } = call;
      const forwarded = { token, request, origin: this.machine };
      this.manager.transport.send(leader, 'control.request', forwarded, { note: request.op });
      return;
    }
    // The quorum is checked only once: a call that has started waiting waits until the daemon's timeout. `swarmkit:
    // raft.go LeaderConn`
    if (leader === null && !call.waits && this.manager.raftNode.lostQuorum)
      return this.settle(token, { ok: false, error: NO_LEADER });
    call.waits = true;
    this.schedule(LEADER_POLL, 'manager.control-poll', { token });
  }

  timeout(token: string): void {
    this.settle(token, { ok: false, error: DEADLINE });
  }

  /** Handles a message from this machine that found nobody listening. */
  refused(envelope: Envelope): void {
    if (envelope.kind !== 'control.request') return;
    const { token } = envelope.payload as ManagerMessages['control.request'];
    const call = this.state.waiting[token];
    if (!call) return;
    call.sentTo = null;
    this.schedule(LEADER_POLL, 'manager.control-poll', { token });
  }

  /** Handles a call that another manager has forwarded. */
  handleRequest({ token, request, origin }: ManagerMessages['control.request']): void {
    if (this.manager.isLeading) this.serve(token, request, origin);
    else
      this.reply(token, origin, { ok: false, error: this.manager.raftNode.lostQuorum ? NO_LEADER : LOST_LEADERSHIP });
  }

  handleReply({ token, result }: ManagerMessages['control.reply']): void {
    this.settle(token, result);
  }

  /** Replies to a write once its turn has ended. `ok` is false if Raft did not accept the entry. */
  writeDone(token: string, ok: boolean): void {
    const replyTo = this.state.answerTo[token];
    if (replyTo === undefined) return;
    delete this.state.answerTo[token];
    const result = this.manager.subsystem('controlapi')?.takeResult(token);
    this.reply(token, replyTo, ok && result ? result : { ok: false, error: LOST_LEADERSHIP });
  }

  /** Fails every write that is still waiting for its commit. */
  leadershipLost(): void {
    const answers = this.state.answerTo;
    this.state.answerTo = {};
    for (const token in answers) this.reply(token, answers[token] ?? null, { ok: false, error: LOST_LEADERSHIP });
  }

  /** Fails every call of this machine's daemon, because the manager stops and its timers with it. */
  close(): void {
    for (const token of Object.keys(this.state.waiting)) this.settle(token, { ok: false, error: CLOSED });
  }

  private settle(token: string, result: ControlResult): void {
    if (!this.state.waiting[token]) return;
    delete this.state.waiting[token];
    this.done(token, result);
  }

  /**
   * Serves a call as the leader. `replyTo` is the calling machine, or null for the local daemon.
   *
   * Reads are answered from the local store at once, as in SwarmKit: neither a read index nor a lease confirms the
   * leadership (Raft thesis 6.4). They are linearizable as long as no other leader has been elected, because a leader
   * serves only after applying an entry of its own term, and with it everything committed before. A partitioned,
   * deposed leader serves stale data until CheckQuorum makes it step down, within two election timeouts.
   */
  private serve(token: string, request: ControlRequest, replyTo: string | null): void {
    const api = this.manager.subsystem('controlapi');
    if (!api) return this.reply(token, replyTo, { ok: false, error: LOST_LEADERSHIP });
    if (isRead(request)) return this.reply(token, replyTo, api.read(request));
    this.state.answerTo[token] = replyTo;
    this.manager.requestWrite('controlapi', { token, request });
  }

  private reply(token: string, replyTo: string | null, result: ControlResult): void {
    if (replyTo === null) this.settle(token, result);
    else this.manager.transport.answer({ origin: replyTo }, 'control.reply', { token, result }, { ok: result.ok });
  }
}
