/**
 * The requests of a page's browser window, which is a client outside the cluster. The page gives each request a channel
 * number, by which it receives pushed data and closes the connection.
 */
import type { CallResult, ConnectCall } from '../../protocol/network-call.ts';
import type { WorkerMessage } from '../../protocol/worker-messages.ts';
import type { WorldDriver } from '../../sandbox/simulation/world-driver.ts';

type ChannelMessage = Extract<WorkerMessage, { type: `channel-${string}` }>;

export class PageNetwork {
  readonly #driver: WorldDriver;
  readonly #post: (message: ChannelMessage) => void;
  /** The function that closes each open channel. */
  readonly #channels = new Map<number, () => void>();

  constructor(driver: WorldDriver, post: (message: ChannelMessage) => void) {
    this.#driver = driver;
    this.#post = post;
  }

  /** Sends a request from outside the cluster. Resolves to null if the page cancels it first. */
  browse(channel: number, connect: ConnectCall): Promise<CallResult | null> {
    this.closeChannel(channel);
    const { result, closed, close } = this.#driver
      .network('outside')
      .connect(connect, (body) => this.#post({ type: 'channel-pushed', channel, body }));
    const givenUp = new Promise<null>((resolve) => {
      const closeChannel = (): void => {
        this.#channels.delete(channel);
        close();
        resolve(null);
      };
      this.#channels.set(channel, closeChannel);
      void closed.then(() => {
        // A channel that the page has closed is no longer listed.
        if (this.#channels.get(channel) !== closeChannel) return;
        this.#channels.delete(channel);
        if (connect.hold) this.#post({ type: 'channel-closed', channel });
      });
    });
    return Promise.race([result, givenUp]);
  }

  /** Cancels a request or closes its connection. */
  closeChannel(channel: number): void {
    this.#channels.get(channel)?.();
  }

  /** Called when the page disconnects. */
  closeAllChannels(): void {
    for (const closeChannel of [...this.#channels.values()]) closeChannel();
  }
}
