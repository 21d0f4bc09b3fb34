import { describe, expect, it } from 'vitest';
import type { TraceEvent } from '../../../protocol/events.ts';
import type { ServiceView, TaskView } from '../../../protocol/snapshot.ts';
import { firstSlots, slotLanes } from './slot-lanes.ts';

const web = { id: 's1', name: 'web', mode: 'replicated' } as ServiceView;
let lastId = 0;
const event = (at: number, kind: string, task: string | null, data: TraceEvent['data'] = {}): TraceEvent => ({
  id: ++lastId,
  at,
  kind,
  cause: 0,
  objects: [...(task ? ([`task:${task}`] as const) : []), 'service:s1'],
  data,
});
const state = (at: number, task: string, to: string, hostname: string | null = null) =>
  event(at, 'task.state', task, { state: to, hostname });
const life = (task: string, slot: number, at: number) => [
  event(at, 'task.created', task, { slot }),
  state(at + 1, task, 'pending'),
  state(at + 2, task, 'assigned', 'node2'),
  state(at + 3, task, 'preparing', 'node2'),
  state(at + 5, task, 'running', 'node2'),
];
const lanesOf = (events: TraceEvent[], tasks: Partial<TaskView>[] = [], service = web, from = 0) =>
  slotLanes({ tasks: tasks as TaskView[] }, service, events, from);
const phases = (bar: { segments: { phase: string; from: number; to: number | null }[] } | undefined) =>
  bar?.segments.map(({ phase, from, to }) => `${phase} ${from}-${to ?? ''}`);

describe('a slot as a lane', () => {
  it('shows a task that was there before the trace began in the state that it had', () => {
    const row = { id: 't1', serviceId: 's1', slot: 1, machine: 'node2', createdAt: 2, state: 'shutdown', since: 49 };
    const ended = event(50, 'task.state', 't1', { state: 'shutdown', from: 'running', since: 5, hostname: 'node2' });
    const { lanes } = lanesOf([ended], [row as Partial<TaskView>]);
    expect(phases(lanes[0]!.bars[0])).toEqual(['planned 2-5', 'running 5-50']);
  });

  it('shows its task from New to Running', () => {
    const { lanes } = lanesOf(life('t1', 3, 10));
    expect(lanes).toHaveLength(1);
    expect(lanes[0]).toMatchObject({ key: '3', label: 'web.3', isChanging: false });
    expect(lanes[0]!.bars[0]).toMatchObject({ task: 't1', machine: 'node2', end: null });
    expect(phases(lanes[0]!.bars[0])).toEqual([
      'planned 10-11',
      'planned 11-12',
      'planned 12-13',
      'working 13-15',
      'running 15-',
    ]);
  });

  it('merges a state that both the snapshot and the trace report', () => {
    const row = {
      id: 't9',
      serviceId: 's1',
      slot: 2,
      machine: 'node7',
      createdAt: 10,
      state: 'running',
      since: 15,
    } as const;
    const { lanes } = lanesOf([state(17, 't9', 'running', 'node7')], [row]);
    expect(phases(lanes[0]!.bars[0])).toEqual(['planned 10-17', 'running 17-']);
  });

  it('shows the old one stop before the new one starts', () => {
    const { lanes, marks } = lanesOf([
      ...life('t1', 1, 10),
      event(30, 'service.updated', null, { name: 'web', image: { from: 'nginx:1', to: 'nginx:2' } }),
      event(31, 'task.created', 't2', { slot: 1 }),
      event(31, 'task.desired', 't1', { to: 'shutdown' }),
      state(34, 't1', 'shutdown', 'node2'),
    ]);
    const [old, next] = lanes[0]!.bars;
    expect(phases(old)?.slice(-2)).toEqual(['running 15-31', 'stopping 31-34']);
    expect(old).toMatchObject({ end: { state: 'shutdown', at: 34 }, isNew: false });
    expect(next).toMatchObject({ isNew: true, overlapsPrevious: true });
    expect(lanes[0]!.isChanging).toBe(true);
    expect(marks.map(({ text }) => text)).toEqual(['New image']);
  });

  it('distinguishes scaling from a spec change', () => {
    const { lanes } = lanesOf([
      ...life('t1', 1, 10),
      event(30, 'service.updated', null, { name: 'web', replicas: { from: 1, to: 2 } }),
    ]);
    expect(lanes[0]!.bars[0]!.isNew).toBe(true);
  });

  it('shows a failed task and its replacement', () => {
    const { lanes } = lanesOf([...life('t1', 1, 10), state(20, 't1', 'failed', 'node2'), ...life('t2', 1, 25)]);
    expect(lanes[0]!.bars.map(({ end, overlapsPrevious }) => [end?.state ?? null, overlapsPrevious])).toEqual([
      ['failed', false],
      [null, false],
    ]);
  });

  it('of a global service are its nodes', () => {
    const { lanes } = lanesOf(life('t1', 0, 10), [], { ...web, mode: 'global' } as ServiceView);
    expect(lanes[0]).toMatchObject({ key: 'node2', label: 'node2' });
  });

  it('are ordered by slot, without those that ended earlier', () => {
    const { lanes } = lanesOf(
      [...life('t10', 10, 1), ...life('t2', 2, 1), ...life('t1', 1, 1), state(20, 't1', 'failed')],
      [],
      web,
      50,
    );
    expect(lanes.map(({ key }) => key)).toEqual(['2', '10']);
  });

  it('include tasks that are older than the event log', () => {
    const row = {
      id: 't1',
      serviceId: 's1',
      slot: 1,
      machine: 'node1',
      createdAt: 2,
      state: 'running',
      since: 6,
    } as const;
    expect(phases(lanesOf([], [row]).lanes[0]!.bars[0])).toEqual(['planned 2-6', 'running 6-']);
  });
});

it('builds lanes only for the first slots of a large service', () => {
  const tasks = [5, 4, 3, 2, 1].map(
    (slot) => ({ id: `t${slot}`, serviceId: 's1', slot, machine: `node${slot % 2}`, state: 'running' }) as TaskView,
  );
  expect(firstSlots(tasks, web, null, 5)).toBeNull();
  expect(firstSlots(tasks, web, new Set(['node1']), 2)).toEqual({ slots: new Set([1, 3]), total: 3 });
  const { lanes } = slotLanes({ tasks }, web, life('t9', 9, 10), 0, firstSlots(tasks, web, null, 2)?.slots);
  expect(lanes.map(({ label }) => label)).toEqual(['web.1', 'web.2']);
});

it('draws no task over one that outlives a failed replacement', () => {
  const events = [...life('a', 1, 0), ...life('b', 1, 10), state(16, 'b', 'failed'), ...life('c', 1, 20)];
  expect(lanesOf(events).lanes[0]?.bars.map(({ overlapsPrevious }) => overlapsPrevious)).toEqual([false, true, true]);
});
