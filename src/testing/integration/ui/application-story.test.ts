// @module-tag slow
/** A followed request in the Application view: where its steps are drawn, and that the diagram holds still. */
import { expect, test } from 'vitest';
import { followedAt } from '../../../ui/state/followed.ts';
import { diagramOf } from '../../../ui/views/application/diagram.ts';
import { graphOf } from '../../../ui/views/application/graph.ts';
import { layOut } from '../../../ui/views/application/layout/layout.ts';
import { boxProminence } from '../../../ui/views/application/prominence.ts';
import { stepLine } from '../../../ui/views/application/story/step-line.ts';
import { stepCaption } from '../../../ui/views/shared/request/step-caption.ts';
import { example, follow, stepSnapshots } from '../../fixtures/worker/following.ts';

const VOTE = 'curl -d vote=a node1';
const DB = '$(docker ps -q -f name=db)';

const nameOf = (box) => box.workload?.name ?? box.host ?? box.kind;
const touches = ({ x, y, w, h }, point) => Math.max(x - point.x, point.x - x - w, y - point.y, point.y - y - h) <= 3;

/** Describes each step as `kind from>to (active boxes)`. A dot is a point between the boxes. */
async function drawn(viewer, filter = '', size = { width: 1334, height: 400 }) {
  const snapshots = await stepSnapshots(viewer);
  const diagrams = snapshots.map((snapshot) => diagramOf(snapshot, filter));
  const [layout, ...later] = diagrams.map((diagram) =>
    layOut(
      graphOf(diagram, null, (text, type) => text.length * type * 0.56),
      size,
      false,
    ),
  );
  for (const one of later) expect(one, 'the diagram holds still').toEqual(layout);
  const steps = diagrams.slice(0, -1).map(({ calls, groups }, index) => {
    const followed = followedAt(snapshots[index].followed, index);
    const [group, placed] = [groups, layout.groups].map((all) => all.find(({ id }) => id === calls[index].group));
    const ends = stepLine(followed.step, calls[index], layout)
      .filter((_, at, { length }) => at === 0 || at === length - 1)
      .map(({ x, y }) => placed.boxes.find(({ rect }) => touches(rect, { x: x - placed.x, y: y - placed.y })))
      .map((box) => (box ? nameOf(group.boxes.get(box.id)) : '.'));
    const active = [...group.boxes.values()].filter(
      ({ id }) => boxProminence(followed, calls, group.id, id) === 'active',
    );
    return `${followed.step.kind} ${ends.join('>')} (${active.map(nameOf).sort().join(' ')})`;
  });
  return steps.join(', ');
}

test('the first vote runs along the arrows, also on a phone and past a filter', async () => {
  const viewer = await example('voting-app');
  await follow(viewer, VOTE);
  const steps = await drawn(viewer);
  expect(steps.split(', ')).toEqual([
    'enter clients>. (clients)',
    'balance .>. (clients vote)',
    'send .>vote (clients vote)',
    'lookup vote (vote)',
    'send vote>redis (redis vote)',
    'handover redis>worker (redis worker)',
    'send worker>db (db worker)',
    'reply vote>clients (clients vote)',
    'poll db>result (db result)',
  ]);
  expect(await drawn(viewer, 'redis', { width: 358, height: 500 })).toBe(steps);
});

test.each([
  ['microservices', 80],
  ['blog', 3001],
  ['drupal', 80],
])('a page of %s returns to the clients', async (name, port) => {
  const viewer = await example(name);
  await follow(viewer, `curl node1:${port}`);
  expect(await drawn(viewer)).toMatch(/^enter clients>.* reply [\w-]+>clients/);
});

test('calls that have no arrow at rest are drawn, and failed ones end where they were dropped', async () => {
  const viewer = await example('voting-app');
  const { containerId, machine } = viewer.snapshot.tasks.find(({ serviceName }) => serviceName === 'vote');
  const inVote = `docker run --rm --network container:${containerId} nicolaka/netshoot`;
  for (const [command, expected] of [
    [`${inVote} nslookup redis`, 'lookup vote (vote)'],
    [`${inVote} curl reddis`, 'drop vote (vote)'],
    [`${inVote} curl db`, 'drop vote (vote)'],
    [`${inVote} ping -c 1 redis`, 'send vote>. (vote), reply .>vote (vote)'],
    [`${inVote} curl redis`, 'drop .>redis (redis vote)'],
    [`${inVote} curl vote`, 'balance vote>. (vote), send .>vote (vote), reply vote>vote (vote)'],
    ['curl node2:81', 'drop clients>node2 (clients node2)'],
    ['curl example.com', 'send clients>example.com (clients example.com)'],
    ['docker run --rm --name once nicolaka/netshoot curl -d vote=a 192.168.99.102', 'reply vote>once (once vote)'],
  ]) {
    await follow(viewer, command, machine);
    expect.soft(await drawn(viewer), command).toContain(expected);
  }
});

test('a host-mode port leads to its service only on the node that runs it', async () => {
  const viewer = await example('3+2');
  await viewer.run(
    'docker service create --name one --constraint node.hostname==node5 -p mode=host,published=82,target=80 nginx',
  );
  await follow(viewer, 'curl node5:82');
  expect(await drawn(viewer)).toBe(
    'enter clients>. (clients), send .>one (clients one), reply one>clients (clients one)',
  );
  await follow(viewer, 'curl node4:82');
  expect(await drawn(viewer)).toBe('drop clients>. (clients)');
});

test.each([
  ['a dead database', (viewer) => viewer.kill('node3'), /drop worker>db/],
  ['a paused database', (viewer) => viewer.run(`docker pause ${DB}`, 'node3'), /drop (worker>)?db/],
  [
    'a dropped table',
    (viewer) => viewer.run(`docker exec ${DB} psql -U postgres -c 'drop table votes'`, 'node3'),
    /reply db>worker/,
  ],
  ['a disconnected worker', (viewer) => viewer.fault({ kind: 'cable-cut', machine: 'node2' }), /drop redis>worker/],
  [
    'no worker',
    (viewer) => viewer.run('docker service scale worker=0; sleep 20'),
    /send vote>redis \(redis vote\), reply[^,]*$/,
  ],
])('a vote is not stored with %s', async (_, cause, expected) => {
  const viewer = await example('voting-app');
  await cause(viewer);
  const story = await follow(viewer, VOTE);
  expect(await drawn(viewer)).toMatch(expected);
  const leads = (await stepSnapshots(viewer)).map((one, index) => stepCaption(followedAt(story, index), one).lead);
  expect(leads.join(' ')).not.toMatch(/writes to db|reads the change/);
});
