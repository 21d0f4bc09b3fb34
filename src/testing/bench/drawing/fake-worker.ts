/// <reference lib="webworker" />
/**
 * Replaces the page's worker in the drawing benchmark. It sends fake snapshots of any size in the real worker's message
 * format. They imitate a swarm during an update: tasks change state, heartbeats travel and managers' timers run.
 */

import type { Micros } from '../../../protocol/events.ts';
import { TRAFFIC_HORIZON } from '../../../protocol/highlight.ts';
import type { MachineView, MessageView, Snapshot, SnapshotDelta, TaskView } from '../../../protocol/snapshot.ts';
import type { PageMessage, TimeState, WorkerMessage } from '../../../protocol/worker-messages.ts';
import { steadySwarm } from '../../fixtures/ui/snapshots.ts';

/** Task state changes per second. */
const CHANGES = 100;
/** The engine's sample of the nodes' heartbeats, per second. */
const HEARTBEATS = 3;
const PICTURE_MS = 30;
const MANAGERS = 5;
const SERVICES = 8;

const post = (message: WorkerMessage): void => self.postMessage(message);

let snapshot: Snapshot | null = null;
let now: Micros = 60_000_000;
let playing = true;
let drawn = 0;
let sequence = 0;
let lastWall = 0;
let nextMessage = 1;
let turn = 0;
let changesDue = 0;
let heartbeatsDue = 0;

self.onmessage = ({ data }: MessageEvent<PageMessage>) => {
  if (data.type === 'drawn') drawn = data.sequence;
  else if (data.type === 'time') {
    playing = data.playing ?? playing;
    emit({});
  } else if (data.type === 'call') answer(data);
};

function answer({ id, call }: Extract<PageMessage, { type: 'call' }>): void {
  if (call.call === 'load') {
    const start = call.start;
    const name = typeof start === 'string' ? start : start.title;
    const [machines = 50, tasks = 1000] = (name.match(/\d+/g) ?? []).map(Number);
    snapshot = snapshotOf(machines, tasks);
    post({ type: 'world', snapshot, time: time(), start: start as Exclude<typeof start, string> });
    post({ type: 'result', id, result: { call: 'load', now: snapshot.now } });
    lastWall = performance.now();
    setInterval(play, PICTURE_MS);
  } else if (call.call === 'snapshot')
    post({
      type: 'result',
      id,
      result: { call: 'snapshot', snapshot: { ...snapshot!, now, tasks: [], machines: [] } },
    });
  else if (call.call === 'events') post({ type: 'result', id, result: { call: 'events', events: [] } });
}

function snapshotOf(machines: number, tasks: number): Snapshot {
  const services = Array.from({ length: SERVICES }, (_, index) => ({
    name: ['web', 'api', 'queue', 'thumb', 'auth', 'mail', 'log', 'jobs'][index]!,
    replicas: Math.ceil((tasks - index) / SERVICES),
  }));
  const swarm = steadySwarm({ managers: MANAGERS, workers: machines - MANAGERS, services, now });
  const of = new Map<string, TaskView[]>();
  for (const task of swarm.tasks) {
    const list = of.get(task.machine!);
    if (list) list.push(task);
    else of.set(task.machine!, [task]);
  }
  const withContainers = swarm.machines.map(
    (machine): MachineView => ({
      ...machine,
      containers: (of.get(machine.name) ?? []).map((task) => ({
        id: `c${task.id}`,
        name: `${task.serviceName}.${task.slot}.${task.id}`,
        image: task.image,
        state: 'running',
        exitCode: 0,
        taskId: task.id,
        startedAt: now,
        finishedAt: null,
      })),
    }),
  );
  return { ...swarm, machines: withContainers };
}

/** Auto speed is off. */
const pace = { elections: false, scheduling: false, waiting: false };

function time(): TimeState {
  return { now, playing, speed: 1, rate: 1, slowed: null, skipping: null, autoSlow: true, pace, newest: null };
}

/** Sends a snapshot if the page has drawn the previous one. */
function play(): void {
  const wall = performance.now();
  const passed = playing ? wall - lastWall : 0;
  lastWall = wall;
  now += Math.round(passed * 1000);
  changesDue += (passed / 1000) * CHANGES;
  heartbeatsDue += (passed / 1000) * HEARTBEATS;
  if (drawn < sequence || !playing) return;
  const tasks = Array.from({ length: Math.floor(changesDue) }, () => changedTask());
  changesDue -= tasks.length;
  const messages = Array.from({ length: Math.floor(heartbeatsDue) }, () => heartbeat());
  heartbeatsDue -= messages.length;
  const known = snapshot!.recentMessages ?? [];
  const gone = known.filter(({ arrives }) => arrives < now - TRAFFIC_HORIZON).map(({ id }) => id);
  snapshot!.recentMessages = [...known.slice(gone.length), ...messages];
  const timers = snapshot!.machines.slice(0, MANAGERS).map((machine, index) => restarted(machine, index));
  emit({
    ...(tasks.length > 0 && { tasks }),
    ...(messages.length > 0 && { recentMessages: messages }),
    ...(gone.length > 0 && { removedRecentMessages: gone }),
    machines: timers,
  });
}

function restarted(machine: MachineView, index: number): MachineView {
  const next = { ...machine, raft: machine.raft && { ...machine.raft, electionTimerStarted: now - 20_000 } };
  snapshot!.machines[index] = next;
  return next;
}

const states = ['assigned', 'preparing', 'starting', 'running'] as const;

/** Cycles one task after another through its states. */
function changedTask(): TaskView {
  const { tasks } = snapshot!;
  const step = turn++;
  const index = (Math.floor(step / states.length) * 7919) % tasks.length;
  const task = { ...tasks[index]!, state: states[step % states.length]!, since: now };
  tasks[index] = task;
  return task;
}

function heartbeat(): MessageView {
  const id = nextMessage++;
  const { machines } = snapshot!;
  return {
    id,
    from: machines[(id * 37) % machines.length]!.name,
    to: 'node2',
    departs: now,
    arrives: now + 300,
    kind: 'dispatcher.heartbeat',
  };
}

function emit(change: Partial<SnapshotDelta>): void {
  sequence++;
  const delta: SnapshotDelta = { now, eventCount: 100, ...change };
  post({ type: 'delta', sequence, delta, events: [], time: time() });
}
