// @module-tag slow
/** The inspector's heading, rows and buttons claim no more than is true, also under several faults. */
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { parseMove } from '../../../course/format/move.ts';
import type { ObjectRef } from '../../../protocol/events.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { actionsFor, subjectOf } from '../../../ui/actions/actions.ts';
import { detailRowsOf } from '../../../ui/features/inspector/detail-rows.ts';
import { resolveSelection } from '../../../ui/features/inspector/subject.ts';
import { summaryOf } from '../../../ui/features/inspector/summary.ts';
import { machineNamed, taskName } from '../../../ui/state/rows.ts';
import { serviceStatusIn } from '../../../ui/state/service-status.ts';
import { after } from '../../fixtures/ui/after-moves.ts';
import { CaptionReader } from '../../fixtures/ui/caption-reader.ts';
import { readInspector } from '../../fixtures/ui/inspector-reader.ts';
import { modelOf } from '../../fixtures/ui/overview.ts';

const statusOf = (snapshot: Snapshot, ref: ObjectRef): string =>
  summaryOf(snapshot, resolveSelection(snapshot, [], ref)).status;

function rowsOf(snapshot: Snapshot, ref: ObjectRef): Record<string, string> {
  const { main, more } = detailRowsOf(snapshot, resolveSelection(snapshot, [], ref));
  return Object.fromEntries(
    [...main, ...more].map(({ name, values }) => [name, values.map(({ text }) => text).join()]),
  );
}

function whyDisabled(snapshot: Snapshot, ref: ObjectRef, action: string): string | null {
  const subject = subjectOf(snapshot, ref)!;
  return actionsFor(subject)
    .find(({ id }) => id === action)!
    .disabledReason(subject);
}

const containerOn = (snapshot: Snapshot, host: string) => machineNamed(snapshot, host)!.containers[0]!;
const REMOVE = '!cable-cut node4; node1: docker node rm -f node4; 20';

test.each([
  [REMOVE, '6 of 6 running'],
  [`${REMOVE}; node1: docker service scale -d web=0; 30`, '0 of 0 running'],
  ['!cable-cut node4; node1: docker service scale -d web=0; 6', '0 of 0 running'],
  [`${REMOVE}; node1: docker service rm web; node1: docker service create -d --name web nginx; 20`, '1 of 1 running'],
])('after %s, the inspector and the Services column count %s', async (moves, count) => {
  const snapshot = await after('first-swarm', moves);
  const web = snapshot.services[0]!;
  expect(serviceStatusIn(snapshot, web).summary).toBe(count);
  expect(statusOf(snapshot, `service:${web.id}`)).toBe(count);
});

test('a removed node and its task are described by what the host still does', async () => {
  const snapshot = await after('first-swarm', REMOVE);
  const task = snapshot.tasks.find(({ id }) => id === containerOn(snapshot, 'node4').taskId)!;
  expect.soft(whyDisabled(snapshot, `task:${task.id}`, 'kill')).toBeNull();
  expect.soft(rowsOf(snapshot, `task:${task.id}`)['Container state']).toBe('running');
  expect.soft(taskName({ ...task, slot: 0 })).toBe('web');
  expect.soft(whyDisabled(snapshot, 'machine:node4', 'drain')).toMatch(/have no record of this node/);
  expect
    .soft(JSON.stringify(modelOf(snapshot).nodes.find(({ name }) => name === 'node4')!.tiles))
    .not.toMatch(/standalone/);
});

test('hosts without a running manager or without power', async () => {
  const moves = '!power-off node1; !power-off node2; !daemon-stop node3; !daemon-pause node5; 1';
  const snapshot = await after('first-swarm', moves);
  expect.soft(whyDisabled(snapshot, 'machine:node4', 'drain')).toBe('No manager is running.');
  expect.soft(whyDisabled(snapshot, `container:${containerOn(snapshot, 'node1').id}`, 'crash')).toMatch(/powered off/);
  expect.soft(rowsOf(snapshot, 'machine:node1')).not.toHaveProperty('Network');
  expect.soft(rowsOf(snapshot, 'machine:node3')).not.toHaveProperty('Swarm state');
  expect.soft(rowsOf(snapshot, 'machine:node5')['Docker daemon']).toBe('frozen');
});

test('a paused container can be killed', async () => {
  const snapshot = await after('first-swarm', 'node4: docker pause $(docker ps -q); 1');
  expect(whyDisabled(snapshot, `container:${containerOn(snapshot, 'node4').id}`, 'kill')).toBeNull();
});

test('a node that joined again does not have the tasks of its earlier identity', async () => {
  const token = '$(docker-machine ssh node1 docker swarm join-token -q worker)';
  const moves = `node4: docker swarm leave; node4: docker swarm join --token ${token} 192.168.99.101:2377; 3`;
  expect(rowsOf(await after('first-swarm', moves), 'machine:node4')).not.toHaveProperty('Tasks');
});

test('a node whose host was deleted is still listed', async () => {
  const snapshot = await after('first-swarm', 'node1: docker-machine rm -y node4; 1');
  const { id } = snapshot.nodes.find(({ machine }) => machine === 'node4')!;
  expect(statusOf(snapshot, `node:${id}`)).toBe('Its host no longer exists, but the managers still list this node.');
});

test('a bridge network exists, although no manager lists it', async () => {
  const moves = 'node1: docker network create mine; node1: docker run -d --network mine nginx; 3';
  const snapshot = await after('blank', moves);
  const { network } = snapshot.network!.endpoints[0]!.interfaces[0]!;
  expect(statusOf(snapshot, `network:${network}`)).toBe('It exists only on node1.');
});

test('a task that has not started has no exit code', async () => {
  const snapshot = await after('first-swarm', 'node4: docker kill $(docker ps -q); 2');
  const { id } = snapshot.tasks.find(({ state }) => state === 'ready')!;
  expect(rowsOf(snapshot, `task:${id}`)).not.toHaveProperty('Exit code');
});

test('a global task that failed, was restarted and then drained is not left without a restart', async () => {
  const moves = [
    'node1: docker service create -d --name g --mode global nginx; 10',
    'node4: docker kill $(docker ps -qf name=^g); 20',
    'node1: docker node update --availability drain node4; 20',
  ];
  const { services } = await after('first-swarm', moves.join('; '));
  expect(services.find(({ name }) => name === 'g')!.left).toBeUndefined();
});

test('the volume of a stopped container is not unused', async () => {
  const moves = 'node4: docker run -d --name solo -v data:/data redis; 3; node4: docker stop solo; 1';
  expect(rowsOf(await after('first-swarm', moves), 'machine:node4')['Local volumes']).toMatch(/kept by solo/);
});

test('the old entry of a host that has joined again is not asked about the new one', async () => {
  const { player } = await CaptionReader.of(scenarioNamed('first-swarm')!);
  const join = 'docker swarm join --token $(ssh node1 docker swarm join-token -q worker) node1';
  for (const move of ['node4: docker swarm leave', 'wait 30', `node4: ${join}`, 'wait 10'])
    await player.play(parseMove(move));
  const { snapshot, asks } = readInspector(player.world);
  const idle = snapshot.nodes
    .filter(({ machine }) => machine === 'node4')
    .map(({ id, state }) => [state, asks(`node:${id}`).includes('Why does node4 run no task?')]);
  expect(Object.fromEntries(idle)).toEqual({ down: false, ready: true });
});
