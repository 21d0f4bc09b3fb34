import { MANAGER_PORT } from '../../protocol/swarm-ports.ts';
import { OPEN_CONNECTION } from '../hardware/channel.ts';
import type { Envelope, Hardware, MessageLabel } from '../hardware/hardware.ts';
import type { JoinRequester } from './membership.ts';
import type { ManagerMessageKind, ManagerMessages, RaftJoinOutcome, Relayed } from './messages.ts';

/** Replies use the request's connection, so a port that is closed to new connections does not block them. */
const REPLY_PORT = 0;

export class ManagerTransport {
  private readonly hardware: Hardware;
  private readonly machine: string;

  constructor(hardware: Hardware, machine: string) {
    this.hardware = hardware;
    this.machine = machine;
  }

  send<K extends ManagerMessageKind>(to: string, kind: K, payload: ManagerMessages[K], label: MessageLabel = {}): void {
    this.hardware.send(OPEN_CONNECTION, { from: this.machine, to, port: MANAGER_PORT, kind, payload, label });
  }

  /** Sends on the connection that the request arrived on. */
  sendBack<K extends ManagerMessageKind>(
    to: string,
    kind: K,
    payload: ManagerMessages[K],
    label: MessageLabel = {},
  ): void {
    this.hardware.send(OPEN_CONNECTION, { from: this.machine, to, port: REPLY_PORT, kind, payload, label });
  }

  answer<K extends ManagerMessageKind>(
    to: Relayed,
    kind: K,
    payload: ManagerMessages[K],
    label: MessageLabel = {},
  ): void {
    if (to.via === undefined || to.via === this.machine) this.sendBack(to.origin, kind, payload, label);
    else {
      // The relaying manager forwards it unchanged.
      this.hardware.send(OPEN_CONNECTION, {
        from: this.machine,
        to: to.via,
        port: REPLY_PORT,
        kind: `relay.${kind}`,
        payload: { to: to.origin, payload },
        label,
      });
    }
  }

  answerJoin(to: JoinRequester, outcome: RaftJoinOutcome): void {
    this.answer(to, 'raft.join-reply', { ...outcome, incarnation: to.incarnation });
  }

  /** Forwards the leader's reply to the host that made the request. */
  relay(envelope: Envelope): void {
    const { to, payload } = envelope.payload as { to: string; payload: unknown };
    this.hardware.send(OPEN_CONNECTION, {
      from: this.machine,
      to,
      port: REPLY_PORT,
      kind: envelope.kind.slice('relay.'.length),
      payload,
      label: envelope.label,
    });
  }
}
