// @module-tag slow
/** No view draws a task as running unless it is known to run, and a service that has finished is no failure. */

import { describe, expect, test } from 'vitest';
import { countsOf } from '../../../diagnosis/assessment/assess.ts';
import type { Fault } from '../../../protocol/faults.ts';
import type { NodeView, Snapshot, TaskView } from '../../../protocol/snapshot.ts';
import { summaryOf } from '../../../ui/features/inspector/summary.ts';
import { machineNamed, nodeOfMachine } from '../../../ui/state/rows.ts';
import { serviceStatus } from '../../../ui/state/service-status.ts';
import { workloadsOf } from '../../../ui/views/application/workloads.ts';
import { MapModelBuilder } from '../../../ui/views/overview/map/map-model.ts';
import { nodeProblems } from '../../../ui/views/shared/node-problems.ts';
import { networkOf } from '../../fixtures/ui/network.ts';
import { modelOf } from '../../fixtures/ui/overview.ts';
import { taskOf, withNode } from '../../fixtures/ui/snapshots.ts';
import { watchedSwarm } from '../../fixtures/ui/watched.ts';
import { connect } from '../../saved-work/page-calls.ts';

type Step = number | Fault | [host: string, command: string];

/** Plays the steps on three managers and two workers with six tasks of `web`. node1 leads. */
async function play(steps: Step[], seconds: number): Promise<Snapshot> {
  const call = connect();
  await call({ call: 'load', start: 'first-swarm', paused: true });
  const run = async (host: string, command: string) => (await call({ call: 'run', host, command })).result.screen;
  const token = (await run('node1', 'docker swarm join-token -q worker')).trim();
  for (const step of steps) {
    if (Array.isArray(step)) await run(step[0], step[1].replace('TOKEN', token));
    else if (typeof step === 'number') await call({ call: 'advance', seconds: step });
    else await call({ call: 'fault', fault: step });
  }
  await call({ call: 'advance', seconds });
  return (await call({ call: 'snapshot' })).snapshot;
}

const cardOf = (snapshot: Snapshot, name: string) => modelOf(snapshot).nodes.find((node) => node.name === name)!;
const cardText = (snapshot: Snapshot, name: string) => {
  const { role, notes } = cardOf(snapshot, name);
  return [role, ...notes.map(({ text, countdown }) => countdown ?? text)];
};
const onMap = (snapshot: Snapshot, name: string) =>
  new MapModelBuilder().describe(snapshot).nodes.find((node) => node.name === name)!;
const workloadOf = (snapshot: Snapshot, name: string) =>
  workloadsOf(snapshot, new Map()).find((one) => one.name === name)!;
const networkTasks = (snapshot: Snapshot, host: string) =>
  networkOf(snapshot)
    .nodes.filter(({ name }) => name === host)
    .flatMap(({ tiles }) => tiles.filter(({ canBeKilled }) => canBeKilled));
const sidebarCount = (snapshot: Snapshot) =>
  serviceStatus(snapshot.services[0]!, countsOf(snapshot, snapshot.services[0]!)).count;
const nodeSummary = (snapshot: Snapshot, name: string) =>
  summaryOf(snapshot, { kind: 'machine', machine: machineNamed(snapshot, name)!, node: nodeOfMachine(snapshot, name) });
const serviceSummary = (snapshot: Snapshot, name: string) =>
  summaryOf(snapshot, { kind: 'service', service: snapshot.services.find((one) => one.name === name)! });

const leave: Step = ['node4', 'docker swarm leave'];
const rejoin: Step = ['node4', 'docker swarm join --token TOKEN 192.168.99.101:2377'];
const loseDisk: Step = { kind: 'disk-lost', machine: 'node4', what: 'everything' };
const loseQuorum: Step[] = ['node2', 'node3'].map((machine) => ({ kind: 'power-off', machine }));

describe.each<[string, string, Step[], string]>([
  ['a worker leaves', 'node4', [leave], 'node4 left the swarm'],
  ['a manager leaves', 'node2', [['node2', 'docker swarm leave --force']], 'node2 left the swarm'],
  ['the leader leaves', 'node1', [['node1', 'docker swarm leave --force']], 'node1 left the swarm'],
  ['a worker leaves and joins again', 'node4', [leave, rejoin], 'node4 left the swarm'],
  ['a worker starts its own swarm', 'node4', [leave, ['node4', 'docker swarm init']], 'node4 left the swarm'],
  ['a host loses power', 'node4', [{ kind: 'power-off', machine: 'node4' }], 'node4 is powered off'],
  ['a daemon stops', 'node4', [{ kind: 'daemon-stop', machine: 'node4' }], 'The daemon on node4 is not running'],
  ['a disk is lost', 'node4', [loseDisk, { kind: 'power-on', machine: 'node4' }], 'node4 left the swarm'],
  ['a host is removed', 'node4', [{ kind: 'machine-remove', machine: 'node4' }], 'node4 no longer exists'],
  [
    'a container exits without a quorum',
    'node4',
    [...loseQuorum, ['node4', 'docker kill $(docker ps -q)']],
    'has stopped',
  ],
  [
    'a container is removed without a quorum',
    'node4',
    [...loseQuorum, ['node4', 'docker rm -f $(docker ps -q)']],
    'has stopped',
  ],
])('when %s', (_, host, steps, cause) => {
  test.each([6, 70])('no view shows its tasks as running after %i s', async (seconds) => {
    const snapshot = await play(steps, seconds);
    const running = snapshot.machines.flatMap(({ power, containers }) =>
      containers.filter(({ state }) => power && state === 'running').map(({ taskId }) => `task:${taskId}`),
    );
    const believed = snapshot.tasks.filter(
      ({ id, machine, state }) => machine === host && state === 'running' && !running.includes(`task:${id}`),
    );
    expect(believed).not.toEqual([]);

    const tiles = modelOf(snapshot).nodes.flatMap((node) => node.tiles);
    expect(
      tiles
        .filter(({ look }) => look === 'running')
        .map(({ ref }) => ref)
        .sort(),
    ).toEqual(running.toSorted());
    const marks = new MapModelBuilder().describe(snapshot).nodes.flatMap((node) => node.tiles);
    expect(
      marks
        .filter(({ look }) => look === 'running')
        .map(({ ref }) => ref)
        .sort(),
    ).toEqual(running.toSorted());

    const hosts = snapshot.tasks.filter(({ id }) => running.includes(`task:${id}`)).map(({ machine }) => machine);
    expect(workloadOf(snapshot, 'web')).toMatchObject({ running: running.length, nodes: [...new Set(hosts)].sort() });
    expect(sidebarCount(snapshot)).toBe(running.length);
    expect(serviceSummary(snapshot, 'web').status).toMatch(new RegExp(`^${running.length} of 6 running`));
    expect(running).toEqual(expect.arrayContaining(networkTasks(snapshot, host).map(({ ref }) => ref)));
    if (seconds === 6) expect(workloadOf(snapshot, 'web').replicas.note).toBe(`${6 - running.length} missing`);
    for (const task of believed) {
      const { status, isFailing } = summaryOf(snapshot, { kind: 'task', task });
      const isReplaced = snapshot.tasks.some(({ id, state }) => id === task.successor && state === 'running');
      expect([status, isFailing]).toEqual([expect.stringContaining(cause), !isReplaced]);
    }
  });
});

describe.each<[string, Step]>([
  ['is frozen', { kind: 'daemon-pause', machine: 'node4' }],
  ['is partitioned', { kind: 'partition', machines: ['node4'] }],
  ['is disconnected', { kind: 'cable-cut', machine: 'node4' }],
])('when a worker %s', (_, step) => {
  test.each([
    [6, 6, 'running', '6 of 6 running'],
    [70, 7, 'stranded', '6 of 6 running'],
  ])('every view shows that its task still runs after %i s', async (seconds, running, look, summary) => {
    const snapshot = await play([step], seconds);
    expect(cardOf(snapshot, 'node4').tiles).toMatchObject([{ look }]);
    expect(onMap(snapshot, 'node4').tiles).toMatchObject([{ look }]);
    expect(networkTasks(snapshot, 'node4')).toHaveLength(1);
    expect(workloadOf(snapshot, 'web')).toMatchObject({ running, nodes: expect.arrayContaining(['node4']) });
    expect(sidebarCount(snapshot)).toBe(6);
    expect(workloadOf(snapshot, 'web').replicas.count).toBe(6);
    expect(serviceSummary(snapshot, 'web').status).toBe(summary);
  });
});

test('the inspector quotes the count of docker service ls', async () => {
  const snapshot = await play(
    [{ kind: 'power-off', machine: 'node4' }, 30, { kind: 'power-off', machine: 'node5' }],
    2,
  );
  expect(serviceSummary(snapshot, 'web').remark).toMatch(/^Docker says 7\/6 for web/);
});

test('the inspector says why docker service ls counts more, for as long as the node is Down', async () => {
  const off: Step = { kind: 'power-off', machine: 'node4' };
  const web = async (steps: Step[], seconds: number) => serviceSummary(await play(steps, seconds), 'web');
  expect(await web([off], 30)).toMatchObject({
    status: '6 of 6 running',
    remark: 'Docker says 7/6 for web, because it still counts tasks on nodes that are Down.',
    isFailing: false,
  });
  expect((await web([off], 2)).remark).toMatch(/6\/6 .* last reported/);
  expect((await web([off, 30, { kind: 'power-on', machine: 'node4' }], 30)).remark).toBeUndefined();
});

test('a global job’s task on another node replaces none', async () => {
  const job = 'docker service create -d --name job --mode global-job alpine sleep 60';
  const { tasks } = await play([['node1', job], 10, { kind: 'power-off', machine: 'node4' }], 30);
  expect(tasks.filter(({ serviceName }) => serviceName === 'job').map(({ successor }) => successor)).toEqual(
    Array(5).fill(null),
  );
});

test('no view shows a paused container as running', async () => {
  const snapshot = await play([['node4', 'docker pause $(docker ps -q)']], 1);
  const task = snapshot.tasks.find(({ machine }) => machine === 'node4')!;
  expect(cardOf(snapshot, 'node4').tiles).toMatchObject([{ states: ['Paused'] }]);
  expect(summaryOf(snapshot, { kind: 'task', task }).status).toContain('is paused');
  expect(sidebarCount(snapshot)).toBe(5);
});

test('every view shows a container that runs before the managers know it', async () => {
  const steady = await play([], 1);
  const tasks = steady.tasks.map(
    (task): TaskView => (task.machine === 'node4' ? { ...task, state: 'starting' } : task),
  );
  const snapshot = { ...steady, tasks, services: [{ ...steady.services[0]!, running: 5 }] };
  expect(cardOf(snapshot, 'node4').tiles).toMatchObject([{ look: 'running' }]);
  expect(onMap(snapshot, 'node4').tiles).toMatchObject([{ look: 'running' }]);
  expect(sidebarCount(snapshot)).toBe(6);
  expect(serviceSummary(snapshot, 'web')).toMatchObject({
    status: '6 of 6 running',
    remark: expect.stringContaining('Docker says 5/6'),
    isFailing: false,
  });
});

describe('a node that left', () => {
  test('says so beside what the managers list', async () => {
    const snapshot = await play([leave], 0.1);
    expect(cardText(snapshot, 'node4')).toEqual(['Left the swarm', 'Still listed as Ready']);
    expect(onMap(snapshot, 'node4').role).toBe('Left the swarm');
    expect(nodeProblems(snapshot, machineNamed(snapshot, 'node4')!)).toEqual(['Left the swarm']);
    expect(nodeSummary(snapshot, 'node4').status).toBe('Left the swarm · Worker · Still listed as Ready');
    expect(cardText(await play([leave], 8), 'node4')).toEqual(['Left the swarm', 'down']);
    expect(cardText(await play([leave], 70), 'node4')).toEqual(['Left the swarm', 'Marked Down']);
  });

  test('is an ordinary host once its node is removed', async () => {
    const snapshot = await play([leave, ['node1', 'docker node rm -f node4']], 1);
    expect(cardText(snapshot, 'node4')).toEqual(['Not in a swarm', '192.168.99.104']);
  });

  test('says that it has joined again, or another swarm', async () => {
    expect(cardText(await play([leave, rejoin], 1), 'node4')).toEqual(['Worker', 'Rejoined with a new ID']);
    expect(cardText(await play([leave, ['node4', 'docker swarm init']], 1), 'node4')).toContain('Left this swarm');
  });
});

test('a node that is removed by force shows its container for as long as it runs', async () => {
  const remove: Step = ['node1', 'docker node rm -f node4'];
  expect(cardOf(await play([remove], 6), 'node4').tiles).toEqual([]);
  const cutOff = await play([{ kind: 'cable-cut', machine: 'node4' }, remove], 6);
  expect(cardOf(cutOff, 'node4').tiles).toMatchObject([{ ref: expect.stringMatching(/^container:/), look: 'running' }]);
  expect(onMap(cutOff, 'node4')).toMatchObject({
    notes: [{ text: 'Not in this swarm' }, { text: 'Disconnected' }],
    tiles: [{ ref: cardOf(cutOff, 'node4').tiles[0]!.ref, look: 'running' }],
  });
});

describe('a watched swarm', () => {
  const unreachable = { leader: false, reachability: 'unreachable', address: '' } as const;

  test.each<[string, Partial<NodeView>]>([
    ['Unreachable', { manager: unreachable }],
    ['Unknown', { state: 'unknown' }],
    ['Disconnected', { state: 'disconnected' }],
  ])('draws neither a node that is %s nor its tasks as healthy', (word, change) => {
    const snapshot = withNode(watchedSwarm(), 'node1', change);
    expect(cardText(snapshot, 'node1')).toEqual(['Manager', word]);
    expect(cardOf(snapshot, 'node1')).toMatchObject({ tone: 'unreachable', tiles: [{ look: 'unconfirmed' }] });
    expect(cardOf(snapshot, 'node3')).toMatchObject({ tone: 'member', tiles: [{ look: 'running' }] });
    expect(onMap(snapshot, 'node1')).toMatchObject({
      tone: 'unreachable',
      tiles: [{ look: 'unconfirmed' }],
    });
    expect(workloadOf(snapshot, 'web')).toMatchObject({
      replicas: { isFailing: true, note: 'out of contact' },
      nodes: ['node2', 'node3'],
    });
    expect(workloadOf(snapshot, 'db').replicas.isFailing).toBe(false);
    expect(nodeSummary(snapshot, 'node1').isFailing).toBe(true);
    expect(serviceSummary(snapshot, 'web').isFailing).toBe(true);
    expect(summaryOf(snapshot, { kind: 'task', task: snapshot.tasks[0]! }).isFailing).toBe(true);
  });

  test('does not draw the tasks of a node that is Down as ended', () => {
    const snapshot = withNode(watchedSwarm(), 'node1', { state: 'down' });
    for (const { tiles } of [cardOf(snapshot, 'node1'), onMap(snapshot, 'node1')])
      expect(tiles).toMatchObject([{ look: 'unconfirmed' }]);
    expect(cardOf(snapshot, 'node1').tiles[0]!.states[0]).toBe('May still run');
  });

  test('does not doubt the leader, which is Unknown for a moment after its election', () => {
    const snapshot = withNode(watchedSwarm(), 'node2', { state: 'unknown' });
    expect(cardOf(snapshot, 'node2')).toMatchObject({ tone: 'leader', tiles: [{ look: 'running' }] });
  });

  test.each<[TaskView['state'], boolean]>([
    ['complete', false],
    ['failed', true],
  ])('a one-shot service whose task is %s fails: %s', (state, isFailing) => {
    const swarm = watchedSwarm();
    const snapshot = {
      ...swarm,
      services: [{ ...swarm.services[1]!, running: 0, live: 0, left: 1 }],
      tasks: [taskOf('db', 1, 1, 'node4', state, swarm.now, { desiredState: 'shutdown' })],
    };
    expect(workloadOf(snapshot, 'db').replicas.isFailing).toBe(isFailing);
    expect(serviceSummary(snapshot, 'db').isFailing).toBe(isFailing);
  });
});

test.each([
  ['--restart-condition none --replicas 2 alpine true', false],
  ['--restart-condition on-failure alpine true', false],
  ['--restart-condition on-failure --mode global alpine true', false],
  ['--restart-condition none alpine false', true],
])('a simulated service created with %s fails: %s', async (options, isFailing) => {
  const snapshot = await play([['node1', `docker service create -d --name once ${options}`]], 20);
  expect(workloadOf(snapshot, 'once').replicas).toMatchObject({
    isFailing,
    note: isFailing ? '1 not restarted' : 'completed',
  });
  expect(serviceSummary(snapshot, 'once').isFailing).toBe(isFailing);
});
