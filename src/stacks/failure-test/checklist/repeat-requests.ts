/** Repeats the user's own writes, and the reads that need a login. */
import { isCalm } from '../../../diagnosis/assessment/calm.ts';
import { SECOND, Trial } from '../../../sandbox/copy/trial.ts';
import { standingsOf } from '../../../sandbox/observer/standing.ts';
import type { RecordedRun } from '../../../sandbox/simulation/recorded-run.ts';
import type { RecordedInput, Replayer } from '../../../sandbox/simulation/recording.ts';
import { isRead } from '../../../sandbox/simulation/world-driver.ts';
import { type Attempt, attempt } from '../attempts.ts';
import type { Baseline } from '../baseline.ts';
import { filesInContainers } from '../container-files.ts';
import type { OwnRequest } from '../own-requests.ts';
import type { Route } from '../routes.ts';
import type { TestOrder } from '../test-order.ts';
import { writesKeptInMemory } from './memory-writes.ts';
import { wipedStore } from './wiped-stores.ts';

/** A cluster that is still disturbed after this time says nothing about the program. */
const SETTLING = 60 * SECOND;
/** To play on is quicker than to restore a checkpoint, up to about this span. */
const NEAR = 10 * SECOND;

/** The past does not change, so each write is repeated there once. Null: its moment is of no use. */
const repeated = new WeakMap<RecordedInput, Attempt | null>();

/**
 * Returns the baseline with their results. A write is repeated on a copy of the moment before it, because a second one
 * may rightly fail, as for a name that is taken. Where that moment had another version or a fault, the present has to do.
 */
export async function withOwnRequests(baseline: Baseline, order: TestOrder): Promise<Baseline> {
  const attempts = [...baseline.attempts];
  const past = order.run && new Past(order.run, order);
  let present: Trial | undefined;
  for (const request of baseline.requests) {
    const entry = baseline.routes.find(({ port }) => port === request.port);
    if (request.isPlain || !entry || baseline.broken.size > 0) continue;
    const isOwnMoment = past && request.isCurrent && !isRead(request);
    if (isOwnMoment && !repeated.has(request.input)) repeated.set(request.input, await past.repeat(request, entry));
    const then = isOwnMoment ? repeated.get(request.input) : null;
    if (then) attempts.push(then);
    else {
      present ??= baseline.copy();
      const source = isRead(request) && request.isCurrent ? 'user' : 'earlier';
      attempts.push(await attempt(present, source, targetOf(request, entry), request));
    }
  }
  const looseFiles = new Map([...baseline.looseFiles, ...(present ? filesInContainers(present) : [])]);
  const used = { ...baseline, attempts, looseFiles };
  return { ...used, keptInMemory: await writesKeptInMemory(used), wiped: await wipedStore(used) };
}

const targetOf = ({ host, path, tls }: OwnRequest, entry: Route): Route => ({
  ...entry,
  host,
  path,
  tls: tls !== undefined,
});

class Past {
  readonly #run: RecordedRun;
  readonly #order: TestOrder;
  #replayer: Replayer | undefined;

  constructor(run: RecordedRun, order: TestOrder) {
    this.#run = run;
    this.#order = order;
  }

  /** Takes the requests oldest first. */
  async repeat(request: OwnRequest, entry: Route): Promise<Attempt | null> {
    const { at, after } = request.input;
    if (!this.#replayer || at - this.#replayer.world.now > NEAR) this.#replayer = this.#run.replayTo(at - 1);
    this.#replayer.playToPosition({ at, executed: after, inputs: request.index });
    const trial = Trial.of(this.#replayer.world, this.#order.platform, this.#order.isCancelled);
    const { world } = trial;
    while (!isCalm(world.snapshot(), world.now)) {
      if (world.now - at >= SETTLING) return null;
      await trial.advance(SECOND);
    }
    const node = standingsOf(world.snapshot()).get(entry.serviceId)?.live[0]?.machine;
    const result = node && (await attempt(trial, 'user', { ...targetOf(request, entry), node }, request));
    // The data of that time may be gone.
    return result ? { ...result, isStored: false } : null;
  }
}
