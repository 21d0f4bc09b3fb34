// @module-tag slow
import { describe, expect, it } from 'vitest';
import type { WorkerMessage } from '../../protocol/worker-messages.ts';
import type { DaemonClient } from './daemon-client.ts';
import { readNode, readService, readTask } from './swarm-rows.ts';
import { SwarmState } from './swarm-state.ts';
import { WatchSession } from './watch-session.ts';

const daemon: DaemonClient = {
  close: () => {},
  request: async () => ({ status: 200, headers: {}, body: [] }),
  get: async () => [],
  stream: () => {
    throw new Error('nobody follows anything here');
  },
  events: () => ({ ended: new Promise(() => {}), close: () => {} }),
};
let now = 0;
let timers: (() => void)[] = [];
const wall = {
  now: () => now,
  later: (callback: () => void) => {
    timers.push(callback);
    return () => {};
  },
};
/** Lets so many milliseconds pass. */
function pass(ms: number): void {
  now += ms;
  for (const callback of timers.splice(0)) callback();
}

const node = (state: string) =>
  readNode({
    ID: 'n1',
    Spec: { Role: 'manager' },
    Description: { Hostname: 'm1' },
    Status: { State: state },
    ManagerStatus: { Leader: true, Reachability: 'reachable' },
  })!;

function watched(allowWrite = false) {
  now = 1000;
  timers = [];
  const swarm = new SwarmState(now);
  swarm.setNodes([node('ready')]);
  swarm.setWatchedNode('n1');
  swarm.setServices([readService({ ID: 's1', Spec: { Name: 'web', Mode: { Replicated: { Replicas: 1 } } } })!]);
  swarm.firstReadingDone();
  const session = new WatchSession({ swarm, daemon, wall, allowWrite, title: 'unix:///sock' });
  const said: WorkerMessage[] = [];
  const page = session.attach((message) => said.push(message));
  const change = (ms: number, state: string) => {
    pass(ms);
    swarm.setTime(now);
    swarm.setTasks('s1', [
      readTask(
        { ID: 't1', ServiceID: 's1', Slot: 1, NodeID: 'n1', Status: { State: state }, DesiredState: 'running' },
        1000,
      )!,
    ]);
    session.changed();
    pass(60);
    const last = said.findLast((one) => one.type === 'delta');
    if (last) page.receive({ type: 'drawn', sequence: last.sequence });
  };
  const lastTime = () => said.findLast((one) => one.type === 'delta')?.time;
  const lastDelta = () => said.findLast((one) => one.type === 'delta')?.delta;
  return { page, said, change, session, swarm, lastTime, lastDelta };
}

describe('a page that watches', () => {
  it('receives the outages from before it connected, and new ones while it shows the past', () => {
    const { session, swarm, change } = watched();
    swarm.setStale({ cause: 'unreachable', reason: 'refused', lastGoodAt: 0, manager: 'm1' });
    change(1000, 'running');
    swarm.setStale(null);
    change(5000, 'running');
    const said: WorkerMessage[] = [];
    const late = session.attach((message) => said.push(message));
    const outages = () => said.findLast((one) => one.type === 'outages')?.outages;
    expect(outages()).toMatchObject([{ kind: 'unreadable', from: 0, to: 6_060_000 }]);
    late.receive({ type: 'call', id: 1, call: { call: 'look', target: { at: 2e6 } } });
    swarm.setNodes([node('down')]);
    change(1000, 'running');
    expect(outages()).toContainEqual(expect.objectContaining({ kind: 'down', names: ['m1'], to: null }));
  });

  it('receives the swarm and its permissions', () => {
    const { said } = watched(true);
    expect(said[0]).toMatchObject({
      type: 'world',
      start: { watched: { terminal: 'm1', allowWrite: true }, title: 'unix:///sock' },
    });
  });

  it('gets changes and events', () => {
    const { change, said } = watched();
    change(1000, 'preparing');
    change(1000, 'running');
    const kinds = said.flatMap((one) =>
      one.type === 'delta' ? one.events.map(({ kind, data }) => `${kind} ${data?.state ?? ''}`) : [],
    );
    expect(kinds).toEqual(['watch.began ', 'task.created ', 'task.state preparing', 'task.state running']);
  });

  it('that never draws is still updated now and then, so its backlog stays small', () => {
    const { session, swarm } = watched();
    const told: string[] = [];
    session.attach((message) => {
      if (message.type === 'delta') told.push(message.delta.nodes?.at(-1)?.state ?? '');
    });
    for (let turn = 0; turn < 1000; turn++) {
      swarm.putNode(node(turn % 2 ? 'ready' : 'down'));
      session.changed();
      pass(60);
    }
    expect(told.length).toBeGreaterThan(2);
    expect(told.length).toBeLessThan(10);
  });

  it("steps through the past by an export's frames", () => {
    const { change, page, lastTime } = watched();
    change(5000, 'running');
    page.receive({ type: 'call', id: 1, call: { call: 'look', target: { at: 1e6 } } });
    const times = [2, 3].map((id) => {
      page.receive({ type: 'call', id, call: { call: 'play-frame', ms: 40, until: 1_050_000 } });
      return lastTime()!.now;
    });
    expect(times).toEqual([1_040_000, 1_050_000]);
  });

  it('rewinds and returns to the present', async () => {
    const { change, page, lastTime, lastDelta, said } = watched();
    change(1000, 'preparing');
    const then = lastTime()!.now;
    change(5000, 'running');
    page.receive({ type: 'call', id: 1, call: { call: 'look', target: { at: then + 1000 } } });
    await Promise.resolve();
    expect(lastTime()).toMatchObject({ playing: false, newest: expect.any(Number) });
    expect(lastDelta()?.tasks?.[0]?.state).toBe('preparing');
    const before = said.length;
    change(1000, 'failed');
    expect(said.slice(before).some((one) => one.type === 'delta' && one.delta.tasks?.length)).toBe(false);
    page.receive({ type: 'call', id: 2, call: { call: 'look', target: 'now' } });
    await Promise.resolve();
    expect(lastTime()).toMatchObject({ playing: true, newest: null });
    expect(lastDelta()?.tasks?.[0]?.state).toBe('failed');
  });

  it.each([
    { call: 'fault', fault: { kind: 'power-off', machine: 'm1' } },
    { call: 'advance', seconds: 10 },
    { call: 'run', host: 'm1', command: 'docker node ls' },
    { call: 'fault', fault: { kind: 'raft-hold' } },
  ] as const)('cannot do $call', async (call) => {
    const { page, said } = watched();
    page.receive({ type: 'call', id: 7, call });
    await Promise.resolve();
    expect(said.at(-1)).toEqual({
      type: 'failed',
      id: 7,
      message: 'A real swarm is watched: only a simulated one can do this.',
    });
  });

  it('is told in the terminal when another manager takes its commands, and the prompt names that one', () => {
    const { page, said, swarm, change } = watched();
    const output = () => said.map((one) => (one.type === 'terminal-output' ? one.data : '')).join('');
    page.receive({ type: 'terminal-input', host: 'm1', data: 'docker no' });
    swarm.putNode(readNode({ ID: 'n2', Spec: { Role: 'manager' }, Description: { Hostname: 'm2' } })!);
    swarm.setWatchedNode('n2');
    change(100, 'starting');
    change(100, 'running');
    expect(output().match(/Commands now go to .*\./g)).toEqual(['Commands now go to the manager m2.']);
    expect(output().split('Commands now go')[1]).toMatch(/docker@m2.*docker no/);
  });

  it('may not change the swarm through a panel’s request', async () => {
    const { page, said } = watched(true);
    page.receive({
      type: 'call',
      id: 8,
      call: { call: 'request', host: 'm1', request: { method: 'DELETE', path: '/services/s1' } },
    });
    for (let turn = 0; turn < 5; turn++) await Promise.resolve();
    expect(said.at(-1)).toMatchObject({ type: 'result', result: { response: { status: 403 } } });
  });
});
