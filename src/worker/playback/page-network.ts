/**
 * The requests of a page's browser window, which is a client outside the cluster. The page gives each request a channel
 * number, by which it receives pushed data and closes the connection.
 */
import type { CallResult, ClientConnection, ConnectCall } from '../../protocol/network-call.ts';
import type { WorkerMessage } from '../../protocol/worker-messages.ts';
import type { WorldDriver } from '../../sandbox/simulation/world-driver.ts';

type ChannelMessage = Extract<WorkerMessage, { type: `channel-${string}` }>;

export class PageNetwork {
  readonly #driver: WorldDriver;
  readonly #post: (message: ChannelMessage) => void;
  /** The connection of each open channel. */
  readonly #channels = new Map<number, ClientConnection>();

  constructor(driver: WorldDriver, post: (message: ChannelMessage) => void) {
    this.#driver = driver;
    this.#post = post;
  }

  /**
   * Sends a request from outside the cluster, on the channel's connection if that is still open. Resolves to null if the
   * connection ends first, as when the page cancels the request. `copied` is the request as it was sent in a copy instead.
   */
  browse(channel: number, connect: ConnectCall, copied: ClientConnection | null = null): Promise<CallResult | null> {
    if (copied || !connect.request.keepAlive) this.closeChannel(channel);
    if (copied) return Promise.race([copied.result, copied.closed.then(() => null)]);
    const connection =
      this.#channels.get(channel)?.send?.(connect.request) ??
      this.#driver.network('outside').connect(connect, (body) => this.#post({ type: 'channel-pushed', channel, body }));
    this.#channels.set(channel, connection);
    const ended = connection.closed.then(() => {
      // A channel that the page has closed is no longer listed.
      if (this.#channels.get(channel) !== connection) return null;
      this.#channels.delete(channel);
      if (connect.hold) this.#post({ type: 'channel-closed', channel });
      return null;
    });
    return Promise.race([connection.result, ended]);
  }

  /** Cancels a request or closes its connection. */
  closeChannel(channel: number): void {
    const connection = this.#channels.get(channel);
    this.#channels.delete(channel);
    connection?.close();
  }

  /** Called when the page disconnects. */
  closeAllChannels(): void {
    for (const channel of [...this.#channels.keys()]) this.closeChannel(channel);
  }
}
