import { beforeEach, expect, test } from 'vitest';
import type { Check } from '../../../course/format/check.ts';
import type { TraceEvent } from '../../../protocol/events.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { createEventLog } from '../../state/event-log.ts';
import { notStarted, updateVisit, useLesson, visitOf } from '../store/lesson-store.ts';
import { historyFrom } from '../store/step-history.ts';
import { stopWatchingGoals, watchGoals } from './goal-watch.ts';

const events = (from: number, to: number, delay = 0): TraceEvent[] =>
  Array.from(
    { length: to - from + 1 },
    (_, index) => ({ id: from + index, at: from + index + delay, kind: 'raft.vote' }) as TraceEvent,
  );

/** Shows the moment of an event, with the failed requests so far. The newest moment is that of event 30. */
function show(eventCount: number, failed = 0, power = false): void {
  const snapshot = {
    now: eventCount,
    eventCount,
    machines: [{ name: 'node1', power, containers: [], closedPorts: [] }],
    services: [],
    network: { loads: [{ ambient: true, running: true, failed }] },
  } as unknown as Snapshot;
  useCluster.setState(({ time }) => ({ snapshot, time: { ...time, newest: eventCount < 30 ? 30 : null } }));
}

/** Begins a step at event 10, when 5 requests have failed. Its second goal is to switch node1 on. */
function begin(check: Check): void {
  show(10, 5);
  const goals = [check, { machine: 'node1', power: true }].map((one) => ({ say: '', check: one }));
  const start = useCluster.getState().snapshot!;
  useLesson.setState({ lesson: { id: 'own', title: '', steps: [{ title: '', text: [], goals }] } });
  updateVisit(0, { isDone: false, start, history: historyFrom(start) });
  watchGoals();
}

const watched = () => useLesson.getState().watched;

beforeEach(() => {
  stopWatchingGoals();
  useLesson.setState(notStarted);
  useCluster.setState({ events: createEventLog() });
  useCluster.getState().showBranch([], 1, 0, events(1, 30));
});

test('going back within a step keeps the requests that had failed by then', () => {
  begin({ failedRequests: 0 });
  show(30, 12);
  show(20, 8);
  expect(watched().failedRequests).toBe(3);
});

test('a look at an earlier step adds nothing to this one', () => {
  begin({ failedRequests: 0 });
  show(30, 5);
  show(2, 0);
  show(30, 5);
  expect(watched()).toMatchObject({ failedRequests: 0, broken: [false, false] });
});

test('another branch does not inherit the failures of this one', () => {
  begin({ failedRequests: 0 });
  show(30, 12);
  useCluster.getState().showBranch([], 2, 15, events(16, 40, 0.5));
  show(40, 5);
  expect(watched()).toMatchObject({ failedRequests: 0, broken: [false, false] });
});

test('a goal stays met while a followed request shows a moment before that', () => {
  begin({ happened: 'raft.vote', times: { min: 15 } });
  show(30);
  useCluster.setState(({ snapshot, time }) => ({
    snapshot: { ...snapshot, now: 12, eventCount: 12, followed: {} } as Snapshot,
    time: { ...time, newest: 30 },
  }));
  expect(watched().goals).toEqual([true, false]);
});

test('an earlier moment at which the goals held does not complete the step', () => {
  begin({ machine: 'node1' });
  show(30);
  show(2, 0, true);
  show(3, 0, true);
  expect(visitOf(useLesson.getState()).isDone).toBe(false);
});

test.each<Check>([{ ever: { machine: 'node1', power: true } }, { happened: 'raft.vote', times: { min: 25 } }])(
  'going back keeps what %j had seen by then, and nothing later',
  (check) => {
    begin(check);
    useCluster.getState().showBranch([], 1, 30, events(31, 50));
    show(40, 0, true);
    show(50);
    show(45);
    expect(watched().goals[0]).toBe(true);
    show(32);
    expect(watched().goals[0]).toBe(false);
  },
);
