import { expect, it } from 'vitest';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { steadySwarm, withMachine, withNode, withTaskContainers } from '../../testing/fixtures/ui/snapshots.ts';
import { watchedSwarm } from '../../testing/fixtures/ui/watched.ts';
import { assess, countsOf } from './assess.ts';

const steady = withTaskContainers(steadySwarm({ managers: 1, workers: 2, services: [{ name: 'web', replicas: 6 }] }));
const count = (snapshot: Snapshot): number => countsOf(snapshot, steady.services[0]!).count;

it('follows changes of power, tasks and nodes in any order', () => {
  const off = withMachine(steady, 'node2', { power: false });
  const stopping: Snapshot = {
    ...steady,
    tasks: steady.tasks.map((task) => (task.machine === 'node3' ? { ...task, desiredState: 'shutdown' } : task)),
  };
  const cutOff = withNode(stopping, 'node3', { state: 'down' });
  const removed = { ...steady, tasks: steady.tasks.slice(1) };
  const sequence = [steady, off, stopping, cutOff, stopping, removed, off, steady];
  expect(sequence.map(count)).toEqual([6, 4, 4, 4, 4, 5, 4, 6]);
  expect(sequence.map((one) => countsOf(one, one.services[0]).old)).toEqual([0, 0, 0, 2, 0, 0, 0, 0]);
});

it("follows the managers' records in any order", () => {
  const [web] = steady.services;
  const { id: node3 } = steady.nodes[2];
  const onNode3 = (change) => ({
    ...steady,
    services: [{ ...web, left: 2 }],
    tasks: steady.tasks.map((task) => (task.nodeId === node3 ? { ...task, ...change } : task)),
  });
  const figures = (snapshot) => {
    const { listed, finished, withoutContainer } = countsOf(snapshot, web);
    return [listed, finished, withoutContainer.get(node3) ?? 0];
  };
  const started = onNode3({ containerId: 'abc' });
  expect(figures(started)).toEqual([6, 0, 0]);
  expect(figures(withNode(started, 'node3', { state: 'down' }))).toEqual([6, 0, 0]);
  expect(figures(onNode3({ state: 'assigned', containerId: null }))).toEqual([4, 0, 2]);
  expect(figures(withMachine(started, 'node2', { power: false }))).toEqual([6, 0, 0]);
  expect(figures(onNode3({ state: 'complete', desiredState: 'shutdown', containerId: 'abc' }))).toEqual([4, 2, 0]);
  expect(figures(started)).toEqual([6, 0, 0]);
});

const twoServices = () =>
  withTaskContainers(
    steadySwarm({
      managers: 3,
      workers: 1,
      services: [
        { name: 'web', replicas: 3 },
        { name: 'db', replicas: 1 },
      ],
    }),
  );

it('keeps the identity of what has not changed, even while another cluster is assessed in between', () => {
  const [swarm, other] = [twoServices(), twoServices()];
  const [web, db] = swarm.services;
  const before = assess(swarm);
  assess(other);
  expect(assess({ ...swarm, now: swarm.now + 1 })).toBe(before);
  const after = assess(withMachine(swarm, 'node4', { power: false }));
  expect(after.services.get(db.id)).toMatchObject({ desired: 1, running: 0, believed: 1 });
  expect(after.deadTasks.map(({ serviceName }) => serviceName)).toEqual(['db']);
  expect(after.nodes.get('node4')).toEqual({ believed: 'ready', outage: 'power', hasContact: false });
  expect(after.services.get(web.id)).toBe(before.services.get(web.id));
  expect(after.nodes.get('node1')).toBe(before.nodes.get('node1'));
  expect(after.quorum).toBe(before.quorum);
});

it('does not read the rows of tasks that have not changed', () => {
  const swarm = withTaskContainers(steadySwarm({ managers: 1, workers: 2, services: [{ name: 'web', replicas: 60 }] }));
  const read = new Set<string>();
  const spy = {
    get(task, field) {
      read.add(task.id);
      return task[field];
    },
  };
  const tasks = swarm.tasks.map((task) => new Proxy(task, spy));
  assess({ ...swarm, tasks });
  const stopping = { ...tasks[30], desiredState: 'shutdown' };
  read.clear();
  expect(countsOf({ ...swarm, tasks: tasks.with(30, stopping) }, swarm.services[0]).running).toBe(59);
  expect([...read]).toEqual([stopping.id]);
});

it('says unknown for what a real swarm cannot reveal, and shows what its managers believe', () => {
  const watched = withNode(watchedSwarm(), 'node4', { state: 'disconnected' });
  const { nodes, quorum, deadTasks, decisions } = assess(watched);
  const db = { running: 'unknown', believed: 1, count: 1, inDoubt: 1, confirmed: 0, failingSince: 'unknown' };
  expect(countsOf(watched, watched.services[1])).toMatchObject(db);
  expect(nodes.get('node4')).toEqual({ believed: 'disconnected', outage: 'unknown', hasContact: 'unknown' });
  expect(quorum).toMatchObject({ leader: 'node2', hasQuorum: true, term: 'unknown' });
  expect([deadTasks, decisions]).toEqual([[], 'unknown']);
});

it('dates failing requests from the first failure of their series, whatever its kind, until 15 s after the last', () => {
  const [web] = steady.services;
  const failures = [
    { since: 1e6, at: 2e6 },
    { since: 30e6, at: 40e6 },
    { since: 45e6, at: 50e6 },
  ];
  const connection = {
    key: 'api>web',
    from: { kind: 'container', id: 'api' },
    to: { kind: 'service', id: web.id },
    target: { host: 'web', port: 80 },
    lastSuccessAt: 29e6,
    lastFailure: failures[2],
    failures,
  };
  const at = (now) => ({ ...steady, now, network: { endpoints: [], connections: [connection] } });
  expect(assess(at(51e6)).failing.get('api>web')).toMatchObject({ service: web.id, share: 'all', lastAt: 50e6 });
  expect([51e6, 64e6, 65e6].map((now) => countsOf(at(now), web).failingSince)).toEqual([30e6, 30e6, null]);
});
