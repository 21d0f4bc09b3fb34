/** Previous and Next: moves the playhead from one stop of the beats to the neighbouring one, and pauses there. */
import { stopAfter, stopBefore } from '../../protocol/beat.ts';
import type { Micros } from '../../protocol/events.ts';
import type { ShownMessages } from '../../protocol/highlight.ts';
import type { LoadedWorld } from './loaded-world.ts';
import type { Playback } from './playback.ts';

/** How far Next advances the live end in search of a stop. */
const SEARCH = { inStory: 120_000_000, atRest: 10_000_000 } as const;

/** Returns the time that is shown afterwards. */
export async function stepBeat(
  playback: Playback,
  direction: 'previous' | 'next',
  shown: ShownMessages,
  bound?: Micros,
): Promise<Micros> {
  if (playback.followed) return playback.seekStory(direction);
  const { travel } = playback.loaded;
  const { beatLog, world } = travel.branch;
  const { now } = travel.shown;
  if (direction === 'previous')
    return playback.look({ at: Math.max(stopBefore(beatLog.beats, now, shown) ?? 0, bound ?? 0) });
  const last = bound ?? Number.POSITIVE_INFINITY;
  const known = Math.min(stopAfter(beatLog.beats, now, shown) ?? last, last);
  const search = beatLog.beats.at(-1)?.story ? 'inStory' : 'atRest';
  if (known > world.now && (!travel.isPast || search === 'inStory')) {
    playback.look({ at: world.now });
    await advanceToStop(playback.loaded, shown, now, Math.min(last, world.now + SEARCH[search]));
  }
  return playback.look({ at: known });
}

async function advanceToStop(loaded: LoadedWorld, shown: ShownMessages, after: Micros, last: Micros): Promise<void> {
  const { driver, travel } = loaded;
  const { beatLog, world } = travel.branch;
  await loaded.typed();
  await driver.advance(world.now);
  // An input from the page may start a branch meanwhile.
  while (driver.world === world) {
    const goal = Math.min(stopAfter(beatLog.beats, after, shown) ?? last, last);
    if (world.now >= goal) return;
    const { dueAt } = beatLog;
    const from = world.now;
    const mayBeginBeat = (): boolean => world.now > from && beatLog.dueAt <= world.now;
    driver.stopWhen = mayBeginBeat;
    await driver.advance(Math.min(goal, Math.max(from + 1, dueAt)), mayBeginBeat);
    driver.stopWhen = undefined;
    // A beat begins after all events of its moment.
    world.advance(world.now);
  }
}
