import { beforeEach, describe, expect, it } from 'vitest';
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import type { TraceEvent } from '../../protocol/events.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { TimeState } from '../../protocol/worker-messages.ts';
import { outagesShown, requestedPlayback, useCluster } from './cluster-store.ts';
import { appendEvents, createEventLog, EVENT_CAP, eventWithId, firstEventAt, prependEvents } from './event-log.ts';
import { extrapolate, timeAtStart } from './virtual-now.ts';

const event = (id: number, at = id * 10): TraceEvent => ({ id, at, kind: 'test', cause: 0, objects: [] });
const time = (change: Partial<TimeState> = {}): TimeState => ({
  now: 1_000_000,
  playing: true,
  speed: 1,
  rate: 1,
  slowed: null,
  skipping: null,
  autoSlow: true,
  pace: timeAtStart.pace,
  newest: null,
  ...change,
});
const empty: Snapshot = {
  now: 0,
  epochMs: 0,
  seed: 41,
  eventCount: 0,
  machines: [],
  nodes: [],
  services: [],
  tasks: [],
  messages: [],
  quorum: null,
  error: null,
};

describe('extrapolate', () => {
  it.each([
    ['at rate 1, 50 ms later', time(), 50, 0, 1_050_000],
    ['at rate 0.01, 50 ms later', time({ rate: 0.01 }), 50, 0, 1_000_500],
    ['no further than 200 ms ahead', time(), 5000, 0, 1_200_000],
    ['never backwards while it plays', time(), 10, 1_070_000, 1_070_000],
    ['a paused world stands at its exact time', time({ playing: false }), 500, 1_070_000, 1_000_000],
    ['a clock that jumped back counts as no time', time(), -5, 0, 1_000_000],
  ])('%s', (_, state, elapsed, shown, expected) => {
    expect(extrapolate(state, elapsed, shown)).toBe(expected);
  });
});

describe('a withheld cluster', () => {
  it('shows masked snapshots and no events, until it is revealed', () => {
    const { loadSession, applyDelta, withhold, reveal, addOlderEvents, showBranch } = useCluster.getState();
    const shown = () => {
      const { snapshot, events } = useCluster.getState();
      return { now: snapshot.now, seed: snapshot.seed, events: events.list.map(({ id }) => id) };
    };
    loadSession({ ...empty, seed: 7 }, time(), scenarioNamed('first')!);
    applyDelta({ now: 1, eventCount: 1 }, [event(1)], time());
    withhold((truth) => ({ ...truth, seed: 0 }));
    applyDelta({ now: 2, eventCount: 2 }, [event(2)], time());
    addOlderEvents(useCluster.getState().sessionNumber, [event(1)]);
    showBranch([], 1, 1, [event(2)]);
    useCluster.setState({ outages: [{ kind: 'leader', from: 1, to: null, seenAt: 1, names: [], more: 0 }] });
    expect(shown()).toEqual({ now: 2, seed: 0, events: [] });
    expect(outagesShown(useCluster.getState())).toEqual([]);
    reveal([event(1), event(2)]);
    expect(shown()).toEqual({ now: 2, seed: 7, events: [1, 2] });
    expect(outagesShown(useCluster.getState())).toHaveLength(1);
  });
});

describe('the event log', () => {
  it('finds events by id and by time', () => {
    const log = createEventLog();
    appendEvents(log, [event(1), event(2), event(5), event(9)]);
    expect(eventWithId(log.list, 5)?.id).toBe(5);
    expect(eventWithId(log.list, 4)).toBeUndefined();
    expect([0, 20, 21, 999].map((at) => firstEventAt(log.list, at))).toEqual([0, 1, 2, 4]);
  });

  it('prepends older events without duplicates', () => {
    const log = createEventLog();
    appendEvents(log, [event(4), event(5)]);
    prependEvents(log, [event(1), event(2), event(4)]);
    expect(log.list.map((row) => row.id)).toEqual([1, 2, 4, 5]);
  });

  it('stays under its cap and says how many it dropped', () => {
    const log = createEventLog();
    const count = EVENT_CAP * 2 + 123;
    for (let id = 1; id <= count; id += 500) {
      appendEvents(
        log,
        Array.from({ length: Math.min(500, count - id + 1) }, (_, index) => event(id + index)),
      );
    }
    expect(log.list.length).toBeLessThanOrEqual(EVENT_CAP);
    expect(log.list.length + log.dropped).toBe(count);
    expect(log.list.at(-1)?.id).toBe(count);
  });
});

describe('the store', () => {
  beforeEach(() => useCluster.getState().loadSession(empty, time(), scenarioNamed('blank')!));

  it('ignores a delta before the first snapshot', () => {
    useCluster.setState({ snapshot: null });
    useCluster.getState().applyDelta({ now: 5, eventCount: 1 }, [event(1)], time());
    expect(useCluster.getState().snapshot).toBeNull();
  });

  it('increments the version only when there are events', () => {
    const before = useCluster.getState().eventsVersion;
    useCluster.getState().applyDelta({ now: 5, eventCount: 0 }, [], time());
    expect(useCluster.getState().eventsVersion).toBe(before);
    useCluster.getState().applyDelta({ now: 6, eventCount: 1 }, [event(1)], time());
    expect(useCluster.getState().eventsVersion).toBe(before + 1);
  });

  it('keeps the same time state when only the clock advanced', () => {
    const before = useCluster.getState().time;
    useCluster.getState().applyDelta({ now: 5, eventCount: 0 }, [], time({ now: 2_000_000 }));
    expect(useCluster.getState().time).toBe(before);
    useCluster.getState().applyDelta({ now: 5, eventCount: 0 }, [], time({ now: 2_000_000, playing: false }));
    expect(useCluster.getState().time.playing).toBe(false);
  });

  it('clears the selection, events and crash when another cluster is loaded', () => {
    useCluster.getState().select('machine:node1');
    useCluster.getState().applyDelta({ now: 6, eventCount: 1 }, [event(1)], time());
    useCluster.getState().crashed('broken', '{}');
    expect(useCluster.getState().crash).toMatchObject({ seed: 41, at: 6, message: 'broken' });
    const { sessionNumber } = useCluster.getState();
    useCluster.getState().loadSession(empty, time(), scenarioNamed('blank')!);
    expect(useCluster.getState()).toMatchObject({ selection: null, crash: null, sessionNumber: sessionNumber + 1 });
    expect(useCluster.getState().events.list).toEqual([]);
  });

  it('selects the object that a menu is opened on', () => {
    useCluster.getState().openMenu('machine:node2', 10, 20);
    expect(useCluster.getState()).toMatchObject({ selection: 'machine:node2', menu: { x: 10, y: 20 } });
  });
});

describe('a playback request', () => {
  beforeEach(() => useCluster.getState().loadSession(empty, time(), scenarioNamed('blank')!));
  const heard = (change: Partial<TimeState>) =>
    useCluster.getState().applyDelta({ now: 0, eventCount: 0 }, [], time(change));

  it('shows at once, and survives older snapshots until it is confirmed', () => {
    useCluster.getState().requestTime({ speed: 2 });
    useCluster.getState().requestTime({ playing: false });
    heard({});
    expect(requestedPlayback(useCluster.getState())).toEqual({
      speed: 2,
      playing: false,
      autoSlow: true,
      pace: timeAtStart.pace,
    });
    heard({ speed: 2 });
    expect(useCluster.getState().requestedTime).toEqual({ playing: false });
    heard({ speed: 2, playing: false });
    heard({ speed: 3 });
    expect(requestedPlayback(useCluster.getState())).toEqual({
      speed: 3,
      playing: true,
      autoSlow: true,
      pace: timeAtStart.pace,
    });
  });

  it('to play is dropped if the worker has paused again before the next snapshot', () => {
    const pausedAfter = (requests: number): boolean => {
      useCluster.getState().applyDelta({ now: 0, eventCount: 0 }, [], time({ playing: false }), requests);
      return !requestedPlayback(useCluster.getState()).playing;
    };
    useCluster.getState().requestTime({ playing: true });
    const { timeRequests } = useCluster.getState();
    expect([pausedAfter(timeRequests - 1), pausedAfter(timeRequests)]).toEqual([false, true]);
  });

  it('is dropped when another cluster is loaded', () => {
    useCluster.getState().requestTime({ playing: false });
    useCluster.getState().loadSession(empty, time(), scenarioNamed('blank')!);
    expect(requestedPlayback(useCluster.getState()).playing).toBe(true);
  });
});
