/** Builds the animation of a past request (a `RequestStory`) by replaying its time. The cluster does not change. */
import { requestSteps } from '../../diagnosis/requests/request-steps.ts';
import type { Micros } from '../../protocol/events.ts';
import type { RequestRef, RequestStory } from '../../protocol/request-story.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { RecordedRun } from '../simulation/recorded-run.ts';
import { diagnose } from '../simulation/world-diagnosis.ts';

/** Work through a queue or a poll is awaited for this long after the last answer. */
const FOLLOW_UP_TIME: Micros = 2_000_000;
/** The longest time that is replayed. It is longer than TCP tries to connect. */
const MAX_DURATION: Micros = 150_000_000;
const SLICE: Micros = 250_000;

export interface ReplayedRequest {
  story: RequestStory;
  /** The cluster at each step. */
  snapshots: Snapshot[];
  /** The run that holds the request, as it was when the story was made. */
  run: Pick<RecordedRun, 'inputs' | 'end'>;
}

/** Returns null if the run has no such request. */
export function replayRequest(ref: RequestRef, run: RecordedRun): ReplayedRequest | null {
  if (ref.sentAt > run.end) return null;
  // First replay: a tap records each exchange (a lookup or a call) that the request causes, until all is quiet.
  const tapped = run.replayTo(ref.sentAt - 1);
  const { world } = tapped;
  const tap = world.tapRequest(ref);
  const endTime = Math.min(run.end, ref.sentAt + MAX_DURATION);
  const exchangeSnapshots: Snapshot[] = [];
  const hasNewExchange = (): boolean => tap.exchanges.length > exchangeSnapshots.length;
  for (let lastBusyAt = world.now, isOver = false; !isOver;) {
    tapped.playTo(Math.min(endTime, world.now + SLICE), { stopWhen: hasNewExchange });
    if (tap.isBusy) lastBusyAt = world.now;
    isOver = !hasNewExchange() && world.now >= Math.min(endTime, lastBusyAt + FOLLOW_UP_TIME);
    while (hasNewExchange()) exchangeSnapshots.push(world.snapshot());
  }
  const { exchanges, isCut } = tap;
  if (exchanges.length === 0) return null;
  const story = { ref, exchanges, isCut, steps: requestSteps(exchanges, exchangeSnapshots) };

  // Second replay: takes a snapshot just before each step of the animation, which is known only now.
  const untapped = run.replayTo(ref.sentAt - 1);
  const firstExchange = exchanges[0]!;
  const earliest = firstExchange.began.at - (firstExchange.kind === 'lookup' ? 1 : 0);
  const snapshots = story.steps.map(({ at }): Snapshot => {
    // The caller may be gone within the microsecond in which it gets its answer, as with `docker run --rm`.
    untapped.playTo(Math.max(at - 1, earliest, untapped.world.now));
    const snapshot = untapped.world.snapshot();
    const { findings, earlyCalls } = diagnose(untapped.world, snapshot);
    return { ...snapshot, messages: [], highlights: [], story: null, findings, earlyCalls, followed: story };
  });
  return { story, snapshots, run: { inputs: [...run.inputs], end: run.end } };
}
