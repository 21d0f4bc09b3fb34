/** How messages of one sort go over the wires. */

export interface Channel {
  readonly protocol: 'tcp' | 'udp';
  /** Too frequent to be of note: the page does not draw them, and their loss leaves no trace event. */
  readonly quiet: boolean;
  /** Stream of dice for delay and loss, so that this traffic leaves the dice of other messages as they were. */
  readonly randomStream: string;
  /** Each is a call of its own, which others may overtake. */
  readonly unordered: boolean;
  /** Each opens a connection: without a way back there is no handshake, and it is never sent. */
  readonly dials: boolean;
  /** A connection of the sender's that outlives a broken wire: what is sent waits with it for its next attempt afterwards. */
  readonly persistent: boolean;
}

/** A TCP connection that is open, but for what is said. */
export function channel({
  protocol = 'tcp',
  quiet = false,
  randomStream = 'network',
  unordered = false,
  dials = false,
  persistent = false,
}: Partial<Channel>): Channel {
  return { protocol, quiet, randomStream, unordered, dials, persistent };
}

export const OPEN_CONNECTION = channel({});
export const NEW_CONNECTION = channel({ dials: true });
