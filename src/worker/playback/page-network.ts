/**
 * A page's traffic in the simulated network: load generators, and the requests of its browser window, which is a client
 * outside the cluster. The page gives each request a channel number, by which it receives pushed data and closes the
 * connection.
 */
import type { CallResult, ConnectCall, LoadOrder } from '../../protocol/network-call.ts';
import type { WorkerMessage } from '../../protocol/worker-messages.ts';
import type { SessionInput } from '../../sandbox/simulation/recording.ts';
import type { WorldDriver } from '../../sandbox/simulation/world-driver.ts';

/** A higher rate would starve the rest of the worker. */
const MAX_PER_SECOND = 1000;

type ChannelMessage = Extract<WorkerMessage, { type: `channel-${string}` }>;

/** Hooks around an input that comes from the page itself. */
export interface Inputs {
  /** Called before the input. It may start a branch, which replaces the simulation (`WorldDriver.rebind`). */
  before(): void;
  note(input: SessionInput): void;
}

export class PageNetwork {
  readonly #driver: WorldDriver;
  readonly #inputs: Inputs;
  readonly #post: (message: ChannelMessage) => void;
  /** The function that closes each open channel. */
  readonly #channels = new Map<number, () => void>();

  constructor(driver: WorldDriver, inputs: Inputs, post: (message: ChannelMessage) => void) {
    this.#driver = driver;
    this.#inputs = inputs;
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

  /** Starts a load generator and returns its id, or null if the order is invalid. */
  startLoad(order: LoadOrder): number | null {
    const { targets, perSecond, timeoutMs, ambient } = order;
    if ((targets.length === 0 && !ambient) || !(perSecond >= 1 && perSecond <= MAX_PER_SECOND) || !(timeoutMs > 0))
      return null;
    this.#inputs.before();
    const id = this.#driver.world.startLoad(order);
    this.#inputs.note({ kind: 'load-start', order });
    return id;
  }

  stopLoad(id: number): void {
    this.#inputs.before();
    this.#driver.world.stopLoad(id);
    this.#inputs.note({ kind: 'load-stop', id });
  }
}
