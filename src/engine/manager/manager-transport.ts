/**
 * Sends a manager's control-plane messages. A request that another manager forwarded (`via`) is answered through that
 * manager: the reply is wrapped as `relay.<kind>`, and `relay` unwraps it there.
 */
import { OPEN_CONNECTION } from '../hardware/channel.ts';
import { DaemonPart } from '../hardware/daemon-part.ts';
import type { Envelope, MessageLabel } from '../hardware/hardware.ts';
import type { JoinRequester } from './membership.ts';
import type { ManagerMessageKind, ManagerMessages, RaftJoinOutcome, Relayed } from './messages.ts';

/** Replies use the request's connection, so a port that is closed to new connections does not block them. */
const REPLY_PORT = 0;

export class ManagerTransport extends DaemonPart {
  send<K extends ManagerMessageKind>(to: string, kind: K, payload: ManagerMessages[K], label: MessageLabel = {}): void {
    this.transmit(OPEN_CONNECTION, { to, kind, payload, label });
  }

  answer<K extends ManagerMessageKind>(to: Relayed, kind: K, payload: ManagerMessages[K], label?: MessageLabel): void {
    if (to.via === undefined || to.via === this.machine) this.sendBack(to.origin, kind, payload, label);
    // The relaying manager forwards it unchanged.
    else this.sendBack(to.via, `relay.${kind}`, { to: to.origin, payload }, label);
  }

  answerJoin(to: JoinRequester, outcome: RaftJoinOutcome): void {
    this.answer(to, 'raft.join-reply', { ...outcome, incarnation: to.incarnation });
  }

  /** Forwards the leader's reply to the host that made the request. */
  relay(envelope: Envelope): void {
    const { to, payload } = envelope.payload as { to: string; payload: unknown };
    this.sendBack(to, envelope.kind.slice('relay.'.length), payload, envelope.label);
  }

  /** Sends on the connection that the request arrived on. */
  private sendBack(to: string, kind: string, payload: unknown, label: MessageLabel = {}): void {
    this.transmit(OPEN_CONNECTION, { to, port: REPLY_PORT, kind, payload, label });
  }
}
