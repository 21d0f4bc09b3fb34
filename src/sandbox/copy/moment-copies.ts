/**
 * Runs reads that take time, such as logs and HTTP requests, on copies of a moment. Their result is what a request sent
 * at that moment would get, and the original does not change.
 */
import type { ApiChunk, ApiRequest, ApiResponse } from '../../protocol/api.ts';
import type { Micros } from '../../protocol/events.ts';
import type { CallOrigin, ClientConnection, ConnectCall, LookUpResult } from '../../protocol/network-call.ts';
import type { World } from '../simulation/world.ts';
import { WorldDriver } from '../simulation/world-driver.ts';
import { SECOND, Trial, type TrialPlatform } from './trial.ts';

/** The slowest read that ends by itself is `docker stats --no-stream`, which takes two samples. */
const READ_LIMIT: Micros = 3 * SECOND;
/** A copy that has run for longer no longer stands for its moment. */
const MAX_DRIFT: Micros = SECOND;
/** Other messages, such as Ctrl-C, get in after each slice. */
const SLICE: Micros = SECOND / 4;

export interface CopiedRead {
  response: ApiResponse;
  chunks: ApiChunk[];
  /** The error that ended the stream. */
  error: Error | null;
}

export class MomentCopies {
  readonly #platform: TrialPlatform;
  readonly #onCrash: (error: unknown) => void;
  /** The connections of one moment share a copy, so that its load balancers take turns. */
  #shared: { original: World; moment: string; trial: Trial; driver: WorldDriver } | null = null;
  /** A driver advances for one caller at a time. */
  #work: Promise<void> = Promise.resolve();

  constructor(platform: TrialPlatform, onCrash: (error: unknown) => void) {
    this.#platform = platform;
    this.#onCrash = onCrash;
  }

  /** Resolves to null if the daemon does not answer. A stream that stalls ends with what it has sent. */
  async read(world: World, host: string, request: ApiRequest): Promise<CopiedRead | null> {
    const driver = this.#copy(world).driver;
    const read: Omit<CopiedRead, 'response'> & { response?: ApiResponse } = { chunks: [], error: null };
    const { response, done } = driver.client(host).stream(request, (chunk) => read.chunks.push(chunk));
    const answered = response.then((answer) => {
      read.response = answer;
    });
    const ended = Promise.all([answered, done]).catch((error: Error) => {
      read.error = error;
    });
    await this.#run(driver, ended, world.now + READ_LIMIT);
    return read.response ? { ...read, response: read.response } : null;
  }

  connect(world: World, origin: CallOrigin, call: ConnectCall): ClientConnection {
    const driver = this.#sharedCopy(world);
    const running = (connection: ClientConnection): ClientConnection => {
      void this.#run(driver, Promise.race([connection.result, connection.closed]));
      return { ...connection, send: (request) => running(connection.send!(request)) };
    };
    return running(driver.network(origin).connect(call));
  }

  lookUp(world: World, machine: string, name: string): Promise<LookUpResult> {
    const driver = this.#sharedCopy(world);
    const result = driver.network({ machine }).lookUp(name);
    void this.#run(driver, result);
    return result;
  }

  /** The copy on which the latest connection or lookup ran. */
  get latest(): Trial | null {
    return this.#shared?.trial ?? null;
  }

  /** Frees the shared copy, unless it was made of this moment. */
  keepOnly(world: World): void {
    if (this.#shared && (this.#shared.original !== world || this.#shared.moment !== momentOf(world)))
      this.#shared = null;
  }

  #sharedCopy(world: World): WorldDriver {
    this.keepOnly(world);
    if (!this.#shared || this.#shared.driver.world.now > world.now + MAX_DRIFT)
      this.#shared = { original: world, moment: momentOf(world), ...this.#copy(world) };
    return this.#shared.driver;
  }

  #copy(world: World): { trial: Trial; driver: WorldDriver } {
    const trial = Trial.of(world, this.#platform);
    const turn = (): Promise<void> => this.#platform.turn();
    return { trial, driver: new WorldDriver(trial.world, { turn, onInput: (input) => trial.note(input) }) };
  }

  #run(driver: WorldDriver, awaited: Promise<unknown>, limit = Number.POSITIVE_INFINITY): Promise<void> {
    const { world } = driver;
    const advance = async (): Promise<void> => {
      while (world.now < limit && !(await driver.settle(awaited, world.now + SLICE))) world.takeEvents();
    };
    this.#work = this.#work.then(advance).catch(this.#onCrash);
    return this.#work;
  }
}

const momentOf = ({ now, executed, lastEventId }: World): string => `${now} ${executed} ${lastEventId}`;
