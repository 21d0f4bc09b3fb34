/** The transport properties of one class of messages. */

export interface Channel {
  readonly protocol: 'tcp' | 'udp';
  /** True for routine traffic: the page does not draw it, and its loss emits no trace event. */
  readonly quiet: boolean;
  /**
   * The random stream for delay and loss. A separate one keeps this traffic from shifting the draws of other messages.
   */
  readonly randomStream: string;
  /** True if each message is a separate call that others may overtake. */
  readonly unordered: boolean;
  /**
   * True if each message opens a connection. Without a return path the handshake fails and the message is never sent.
   */
  readonly dials: boolean;
  /** True if the connection outlives a broken link. After the repair, messages wait for its next retransmission. */
  readonly persistent: boolean;
  /** True if a packet that a lossy link drops is sent again. */
  readonly resends: boolean;
}

/** Creates a channel. The defaults describe an open TCP connection. */
export function channel({
  protocol = 'tcp',
  quiet = false,
  randomStream = 'network',
  unordered = false,
  dials = false,
  persistent = false,
  resends = protocol === 'tcp',
}: Partial<Channel>): Channel {
  return { protocol, quiet, randomStream, unordered, dials, persistent, resends };
}

export const OPEN_CONNECTION = channel({});
export const NEW_CONNECTION = channel({ dials: true });
