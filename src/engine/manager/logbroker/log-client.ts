/**
 * The daemon's side of `docker service logs`: subscribes at the leader's log broker and passes the lines that arrive to
 * `out`. A token identifies one subscription. `moby: daemon/cluster/services.go ServiceLogs`
 */

import type { Micros } from '../../../protocol/events.ts';
import { OPEN_CONNECTION } from '../../hardware/channel.ts';
import { type DaemonEnvironment, DaemonPart } from '../../hardware/daemon-part.ts';
import type { Envelope } from '../../hardware/hardware.ts';
import { seconds } from '../../kernel/time.ts';
import { NO_LEADER } from '../controlapi/control-errors.ts';
import type { LogMessage, LogMessages, LogOptions, LogSelector, LogsEnd } from '../messages.ts';

export interface LogClientState {
  /** By token, the leader's machine that holds the subscription. */
  asked: Record<string, string>;
}

/**
 * How often the client checks that its manager is still the leader. Simplified: the real connection breaks by itself.
 */
const LEADER_CHECK: Micros = seconds(2);
const LEADER_GONE = 'rpc error: code = Canceled desc = context canceled';

export function initialLogClient(): LogClientState {
  return { asked: {} };
}

export class LogClient extends DaemonPart {
  readonly state: LogClientState;
  private readonly leader: () => string | null;
  private readonly out: {
    line(token: string, message: LogMessage): void;
    /** Called after the last line. `error` says why lines are missing. */
    end(token: string, error: string | null): void;
  };

  constructor(
    environment: DaemonEnvironment,
    state: LogClientState,
    leader: () => string | null,
    out: LogClient['out'],
  ) {
    super(environment);
    this.state = state;
    this.leader = leader;
    this.out = out;
  }

  subscribe(token: string, { serviceIds, taskIds, ...options }: LogSelector & LogOptions): void {
    const leader = this.leader();
    if (leader === null) return this.out.end(token, `rpc error: code = Unknown desc = ${NO_LEADER.message}`);
    this.state.asked[token] = leader;
    this.send(leader, 'logs.subscribe', { id: token, selector: { serviceIds, taskIds }, options });
    this.check(token);
  }

  unsubscribe(token: string): void {
    const leader = this.state.asked[token];
    delete this.state.asked[token];
    if (leader !== undefined) this.send(leader, 'logs.cancel', { id: token });
  }

  /** Checks that the subscription's manager is still the leader. */
  timeout(token: string): void {
    const subscribedAt = this.state.asked[token];
    if (subscribedAt === undefined) return;
    if (this.leader() === subscribedAt) return this.check(token);
    this.end(token, LEADER_GONE);
  }

  receive(envelope: Envelope): void {
    if (envelope.kind === 'logs.messages') {
      const { id, messages } = envelope.payload as LogMessages;
      if (this.state.asked[id] !== undefined) for (const message of messages) this.out.line(id, message);
    } else {
      const { id, error } = envelope.payload as LogsEnd;
      if (this.state.asked[id] !== undefined) this.end(id, error);
    }
  }

  private end(token: string, error: string | null): void {
    delete this.state.asked[token];
    this.out.end(token, error);
  }

  private check(token: string): void {
    this.schedule(LEADER_CHECK, 'logs.timeout', { token });
  }

  private send(to: string, kind: string, payload: Readonly<Record<string, unknown>>): void {
    this.transmit(OPEN_CONNECTION, { to, kind, payload: { origin: this.machine, ...payload } });
  }
}
