// @module-tag slow
/** The texts of the Application view and the Overview claim no more than is true, also under several faults. */

import { describe, expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { assess, countsOf } from '../../../diagnosis/assessment/assess.ts';
import { NO_SERVICE } from '../../../ui/look/identity.ts';
import { serviceStatusIn } from '../../../ui/state/service-status.ts';
import { diagramOf, linksOf } from '../../../ui/views/application/diagram.ts';
import { explainLink } from '../../../ui/views/application/explain-link.ts';
import { MapModelBuilder } from '../../../ui/views/overview/map/map-model.ts';
import { overviewModel } from '../../../ui/views/overview/model/model.ts';
import { slotsOf } from '../../../ui/views/overview/sidebar/slots.ts';
import { placeTray } from '../../../ui/views/parts/columns/tray.ts';
import { heartbeatRows } from '../../../ui/views/scheduler/heartbeats.ts';
import { nodeProblems } from '../../../ui/views/shared/node-problems.ts';
import { cutsOf } from '../../../ui/views/shared/tools/cuts.ts';
import { after } from '../../fixtures/ui/after-moves.ts';
import { CaptionReader } from '../../fixtures/ui/caption-reader.ts';
import { modelOf } from '../../fixtures/ui/overview.ts';

describe('the arrow from the clients', () => {
  const create = 'node1: docker service create -d --name web -p 80:80 --replicas 5 nginx; 20';
  const ask = (node: string): string => `node1: curl -s -m 1 ${node} || true`;
  test.each([
    [`!power-off node4; ${ask('node4')}`, /^The last client request to web failed\./],
    [`!power-off node4; ${ask('node4')}; 100`, /^The last client request to web failed\./],
    [`node4: docker swarm leave; 40; ${ask('node4')}`, /port 80 was not open on the node that was called\.$/],
    [`${ask('node4')}; node1: docker service scale -d web=0; 20`, /^The last client request to web was answered\./],
    [`${ask('node4')}; node1: docker service rm web; 9; ${create.replace('web', 'api')}`, /^api publishes port 80\./],
  ])('after %s', async (moves, expected) => {
    const { headline, detail } = explainLink(linksOf(diagramOf(await after('3+2', `${create}; ${moves}`), ''))[0]!);
    expect(`${headline} ${detail}`).toMatch(expected);
  });
});

describe('the Services column', () => {
  test.each([
    ['!power-off node4; 30; !power-off node5; 2', '2 missing'],
    ['!link-cut node1 node2; 40; !power-off node3; 60', '1 missing'],
    ['!partition node1 node4; 60; !power-off node2; 5', '2 missing'],
    [
      'node1: docker service scale -d web=1; 20; !power-off node4; node1: docker service scale -d web=5; 5',
      '1 missing',
    ],
  ])('after %s notes "%s"', async (moves, note) => {
    const snapshot = await after('first-swarm', moves);
    expect(serviceStatusIn(snapshot, snapshot.services[0]!).note).toBe(note);
  });
});

describe('the card of node4', () => {
  const cardAfter = async (moves: string) =>
    modelOf(await after('first-swarm', moves)).nodes.find(({ name }) => name === 'node4')!;

  test('does not call a frozen daemon reconnecting', async () => {
    const { notes } = await cardAfter('!daemon-pause node4; !power-off node1; 22');
    expect(notes.map(({ text }) => text)).not.toContain('Unknown: reconnecting');
  });

  test('shows no published port once the node is removed', async () => {
    const card = await cardAfter('!power-off node4; 30; node1: docker node rm node4; !power-on node4; 20');
    expect(card).toMatchObject({ notes: [{ text: 'Not in this swarm' }], ports: [] });
  });

  test('shows a container that was started again after its task had ended', async () => {
    const { tiles } = await cardAfter(
      'node4: docker restart $(docker ps -q); node1: docker service scale -d web=1; 30',
    );
    expect(tiles.filter(({ ref }) => ref.startsWith('container:'))).toMatchObject([
      { label: 'web.5', canBeKilled: true, hueIndex: NO_SERVICE },
    ]);
  });

  test('stops no task of which the node cannot know', async () => {
    const card = await cardAfter('!cable-cut node4; node1: docker service scale -d web=0; 3');
    expect(card).toMatchObject({ isConnected: false, tiles: [{ states: ['Still running', 'Running'] }] });
  });

  test("does not take another node's task of a global job for a replacement", async () => {
    const job = 'node1: docker service create -d --name job --mode global-job alpine sleep 99';
    const { tiles } = await cardAfter(`${job}; 10; !power-off node4; 30`);
    expect(tiles.find(({ label }) => label === 'job')!.states).toEqual(['Stopped']);
  });
});

test('a manager that a new cluster has left out says so', async () => {
  const moves = '!power-off node2; 5; node1: docker swarm init --force-new-cluster; 30; !power-on node2; 40';
  const { notes } = modelOf(await after('first-swarm', moves)).nodes.find(({ name }) => name === 'node2')!;
  expect(notes.map(({ text }) => text)).toEqual(['Not in the Raft group']);
});

test('managers that reach each other only through a worker have no quorum', async () => {
  const snapshot = await after('first-swarm', '!partition node3; !link-cut node1 node2; 1');
  expect(cutsOf(snapshot).partitions.map(({ hasQuorum }) => hasQuorum)).toEqual([false, false]);
});

test('a partition without a daemon keeps no container running', async () => {
  const snapshot = await after('first-swarm', '!partition node3; !daemon-stop node3; 1');
  expect(cutsOf(snapshot).partitions[1]!.verdict).toBe('no daemon is running');
});

test('the side of a partition that has the quorum is not called cut off, even if it is the smaller one', async () => {
  const snapshot = await after('first-swarm', '!partition node1 node2; 40');
  const isCut = snapshot.machines.map((machine) => nodeProblems(snapshot, machine).includes('Cut off'));
  expect(isCut).toEqual([false, false, true, true, true]);
  const { nodes, islands } = modelOf(snapshot);
  expect(nodes.map(({ island }) => !islands[island]!.hasQuorum)).toEqual(isCut);
});

test('the tasks without a node are titled with their state, if they share one', async () => {
  const create = 'node1: docker service create -d --name';
  const unallocated = `node1: docker network create -d overlay --subnet 10.9.0.0/29 tiny; ${create} a --network tiny --replicas 9 nginx; 9`;
  const titleAfter = async (moves: string) =>
    placeTray(modelOf(await after('3+2', moves)).pending, { x: 0, y: 0, w: 900, h: 40 }, (text) => text.length * 7)!
      .title;
  expect(await titleAfter(unallocated)).toBe('New');
  expect(await titleAfter(`${unallocated}; ${create} b --constraint node.labels.a==b nginx; 3`)).toBe('New tasks');
});

test('the data of a shared volume does not stay on one node', async () => {
  const options = '--opt type=nfs --opt o=addr=192.168.99.101 --opt device=:/data';
  const { holdings } = modelOf(await after('3+2', `node1: docker volume create ${options} data`)).nodes[0]!;
  expect(holdings.volumes).toMatchObject([{ name: 'data', isShared: true }]);
});

const drawn = (snapshot, asked, events = []) => overviewModel(snapshot, snapshot, new Map(), events, asked);

test('the open leader claims no task of its predecessor', async () => {
  const snapshot = await after('first-swarm', '20');
  const elected = { id: 1, at: snapshot.now - 1e6, kind: 'manager.leader.started', objects: [] };
  expect(drawn(snapshot, { leader: '' }, [elected]).passage).toBeNull();
});

test('workers outside every zone come last, and totals can be those of one service', async () => {
  const snapshot = await after(
    '1+2',
    'node1: docker node update --label-add rack=a node1; node1: docker service create -d --name a --mode global nginx; node1: docker service create -d --name b --mode global nginx; 20',
  );
  expect(drawn(snapshot, { zone: 'rack' }).nodes[0]!.name).toBe('node1');
  expect(drawn(snapshot, { zone: 'rack b' }).zones[0]!.totals[0]).toBe('1 node, 1 × b');
});

test('a removed node still holds its certificate', async () => {
  const snapshot = await after('1+2', 'node1: docker node rm -f node3; 5');
  expect(drawn(snapshot, { certificate: '' }).nodes[2]!.holdings.certificate).toBe('worker');
});

test.each([
  ['node2: curl -s localhost || true; 5; node1: docker run -d --name mine -p 80:80 nginx; 3', /^mine publishes/],
  [
    'node1: docker run -d --name mine -p 80:80 nginx; 3; node1: curl -s node1; node1: curl -s node2 || true; 1',
    /^Clients? /,
  ],
])('a container is not blamed for a request to another host: %s', async (moves, headline) => {
  const [link] = linksOf(diagramOf(await after('blank', moves), ''));
  expect(explainLink(link).headline).toMatch(headline);
  expect(explainLink(link).headline).not.toContain('failed');
});

test('a card names a port that is closed to one other node', async () => {
  const rule = 'sudo iptables -A INPUT -s 192.168.99.105 -p udp --dport 4789 -j DROP';
  const { notes } = modelOf(await after('3+2', `node1: ${rule}; 1`)).nodes[0]!;
  expect(notes.map(({ text }) => text)).toContain('Partly blocked: 4789/udp');
});

test('a node that is cut off does not publish the port of a new service', async () => {
  const moves = '!cable-cut node4; 30; node1: docker service create -d --name x -p 81:80 nginx; 10';
  const { nodes } = modelOf(await after('first-swarm', moves));
  expect([nodes[3]!.ports, nodes[4]!.ports]).toEqual([[80], [80, 81]]);
});

test.each([
  ['!power-off node4; node1: docker service scale -d web=10; 3', 'Lost', 'Not started'],
  ['node4: docker run -d --restart always nginx; 10; !daemon-stop node4; 15', 'Restarting', 'Stopped'],
])('the tiles after %s', async (moves, never, says) => {
  const states = modelOf(await after('first-swarm', moves)).nodes[3]!.tiles.flatMap(({ states }) => states);
  expect(states).toContain(says);
  expect(states).not.toContain(never);
});

test('a worker that looks for another manager has no countdown, and a frozen leader does not report', async () => {
  const rows = heartbeatRows(await after('first-swarm', '!power-off node3; 6'), [], 0);
  expect(rows.filter(({ grace }) => grace).map(({ machine }) => machine)).toEqual(['node3']);
  expect(heartbeatRows(await after('first-swarm', '!daemon-pause node1; 70'), [], 0)[0]!.reportsToSelf).toBe(false);
});

test.each([
  ['!power-off node3; 45; node1: docker node demote node3; 20', 2, { isManager: false }],
  [
    '!power-off node2; !power-off node3; 30; !daemon-restart node4; 30',
    3,
    { role: 'Worker', session: { state: 'seeking' } },
  ],
])('the map describes a node after %s', async (moves, index, says) => {
  const snapshot = await after('first-swarm', moves);
  expect(new MapModelBuilder().describe(snapshot).nodes[index]).toMatchObject(says);
});

test('a call to the alias of another stack leads to its service', async () => {
  const moves =
    'node1: docker run -d --name cc alpine sleep 1d; 3; node1: docker exec cc wget customers:8080 || true; 1';
  const link = linksOf(diagramOf(await after('microservices', moves), '')).find(({ from }) => from?.name === 'cc')!;
  expect(explainLink(link).detail).toMatch(/share no network/);
});

test('a winner that loses its majority before its first commit is a leader that cannot commit', async () => {
  const reader = await CaptionReader.of(scenarioNamed('first-swarm')!, '!power-off node1', 'wait 14');
  const { world } = reader.player;
  while (world.snapshot().machines[1]!.raft!.role !== 'leader') world.advance(world.now + 200);
  await reader.play('!power-off node3', 'wait 6');
  expect(reader.caption).toMatch(/^The quorum is lost[^.]*\. (?!node2 is the new leader)/);
  expect(assess(world.snapshot()).quorum.staleLeader).toBe('node2');
});

test('a manager that was demoted while it was off returns as a worker, even without a quorum', async () => {
  const moves = '!power-off node3; node1: docker node demote node3; 20; !power-off node2; !power-on node3; 50';
  expect(modelOf(await after('first-swarm', moves)).nodes.find(({ name }) => name === 'node3')!.role).toBe('Worker');
});

test('a task whose container was started again by hand is drawn as stopped, even without a quorum', async () => {
  const restart = 'node4: docker kill $(docker ps -q); 2; node4: docker start $(docker ps -aq); 5';
  const snapshot = await after('first-swarm', `!power-off node2; !power-off node3; 25; ${restart}`);
  const { tiles } = modelOf(snapshot).nodes.find(({ name }) => name === 'node4')!;
  expect(tiles.map(({ states }) => states[0])).toEqual(['Stopped', 'Unmanaged']);
});

test('a waiting command does not deny the winner of an election', async () => {
  const moves = ['!power-off node2', '!power-off node1', 'wait 10', '!power-on node2', 'wait 2'];
  const reader = await CaptionReader.of(scenarioNamed('first-swarm')!, ...moves);
  const { world, sandbox } = reader.player;
  sandbox.runner.start('node3', 'docker service scale web=7', 120);
  await reader.play('wait 0.01');
  const hasWon = () => world.snapshot().machines.some(({ raft }) => raft?.role === 'leader');
  while (!hasWon()) world.advance(world.now + 1000);
  await reader.play('wait 0.0001');
  expect(reader.caption).toMatch(/node\d is the new leader(?!.*No leader has taken over)/);
});

test('slots and counts follow the containers, and a task that never passed its check is in neither', async () => {
  const snapshot = await after('1+0', 'node1: docker service create -d --name web nginx; 20');
  const tasks = snapshot.tasks.map((task) => ({ ...task, state: 'starting' }));
  const [[web], [host]] = [snapshot.services, snapshot.machines];
  expect.soft(slotsOf({ ...snapshot, tasks }, web).get(1)).toBe('running');
  const machines = [{ ...host, containers: host.containers.map((one) => ({ ...one, health: 'unhealthy' })) }];
  expect(countsOf({ ...snapshot, tasks, machines }, web).count).toBe(0);
});

test('a paused task is not called missing', async () => {
  const snapshot = await after('first-swarm', 'node2: docker pause $(docker ps -q); 10');
  expect(serviceStatusIn(snapshot, snapshot.services[0]!)).toMatchObject({ figure: '5/6', note: '1 paused' });
});
