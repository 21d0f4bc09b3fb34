// @module-tag slow
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { beginningOf } from '../../../protocol/story.ts';
import { nameOf } from '../../../protocol/task-slot.ts';
import { CaptionReader } from '../../../testing/fixtures/ui/caption-reader.ts';
import { docker, UPDATE } from '../../../testing/fixtures/ui/sentence-cases.ts';
import { describeStory } from '../story-words.ts';

/** The move `kill TASK` kills the task's container, wherever it runs. */
async function read(...moves: string[]): Promise<CaptionReader> {
  const reader = await CaptionReader.of(scenarioNamed('first-swarm')!);
  for (const move of moves) {
    const name = /^kill (.+)/.exec(move)?.[1];
    const { tasks } = reader.player.world.snapshot();
    const host = tasks.find((task) => nameOf(task) === name && task.state === 'running')?.machine;
    await reader.play(name ? `${host}: docker kill $(docker ps -q -f name=${name})` : move);
  }
  return reader;
}

function captionOf({ verdict: { story } }: CaptionReader): string {
  const { lead, rest } = describeStory(story!);
  return `${lead} ${rest}`;
}

const API = [docker('service create -d --name api --replicas 3 nginx:1.26'), 'wait 30'];
const drain = (node: string): string => docker(`node update --availability drain ${node}`);

const BOTH_OFF = /^node4 and node5 are powered off\./;
const RECOVERED = /^All services run normally without node4 and node5\./;

test.each([
  ...[0.5, 5, 18].map((seconds) => ({
    name: `two nodes fail ${seconds} s apart`,
    before: ['!power-off node4', `wait ${seconds}`, '!power-off node5'],
    headline: BOTH_OFF,
    recap: RECOVERED,
  })),
  {
    name: 'a worker fails while the managers have no leader',
    before: ['!power-off node1', 'wait 4', '!power-off node4'],
    headline: /^node1 and node4 are powered off\./,
    recap: /^All services run normally without node1 and node4\. node\d is the new leader/,
  },
  {
    name: 'a container is killed while a node is silent',
    before: [...API, '!power-off node4', 'wait 2', 'kill web.1'],
    headline: /^node4 is powered off, and web\.1 was killed\./,
    recap: /^All services run normally without node4, and web\.1 was replaced\./,
  },
  {
    name: 'containers of two services are killed',
    before: [...API, 'kill web.1', 'wait 1', 'kill api.2'],
    headline: /^api\.2 and web\.1 were killed\./,
    recap: /^api\.2 and web\.1 were replaced\./,
  },
  {
    name: 'two containers of one service are killed',
    before: ['kill web.1', 'wait 7', 'kill web.2'],
    headline: /^web\.1 and web\.2 were killed\./,
    recap: /^web\.1 and web\.2 were replaced\./,
  },
  {
    name: 'two nodes are drained',
    before: [drain('node4'), drain('node5')],
    headline: /^node4 and node5 are drained\./,
    recap: /^node4 and node5 are drained\./,
  },
  {
    name: 'two services are scaled by one command',
    before: [...API, docker('service scale -d web=8 api=5')],
    headline: /^web and api are being scaled\./,
    recap: /^web and api were scaled\./,
  },
  {
    name: 'two services are updated',
    before: [...API, UPDATE, 'wait 1', docker('service update -d --force api'), 'wait 0.1'],
    headline: /^(web and api are being updated|web (is being|was) updated, and api (is being|was) updated)\./,
    recap: /^web and api were updated\./,
  },
  {
    name: 'the leader fails during an update',
    before: [UPDATE, 'wait 2', '!power-off node1'],
    headline: /^(The update of web waits|web (is being|was) updated), and node1 is powered off\./,
    recap: /^web was updated, and all services run normally without node1\./,
  },
  {
    name: 'one node returns while another fails',
    before: ['!power-off node4', 'wait 60', '!power-on node4', 'wait 1', '!power-off node5'],
    headline: /^node4 is back, and node5 is powered off\./,
    recap: /^node4 has rejoined, and all services run normally without node5\./,
  },
  {
    name: 'one node is cut off and another fails',
    before: ['!partition node4', 'wait 0.5', '!power-off node5'],
    headline: /^A partition has cut off node4, and node5 is powered off\./,
    recap: /^The swarm carries on without node4 and node5\./,
  },
  {
    name: 'three actions overlap',
    before: [...API, '!power-off node4', 'wait 1', drain('node5'), 'wait 1', 'kill web.1'],
    headline: /^node4 is powered off, node5 is drained, and web\.1 was killed\./,
    recap: /node4.*node5.*web\.1/,
  },
])('$name', async ({ before, headline, recap }) => {
  const reader = await read(...before);
  for (let left = 600; left > 0 && reader.verdict.story?.phase.is !== 'recap'; left--) {
    expect(captionOf(reader)).toMatch(headline);
    await reader.player.pass(0.25);
  }
  await reader.player.pass(15);
  expect(captionOf(reader)).toMatch(recap);
});

test('a kill stays in the headline after its replacement is lost too', async () => {
  const reader = await read('kill web.1', 'wait 1');
  const { tasks } = reader.player.world.snapshot();
  const host = tasks.find((task) => nameOf(task) === 'web.1' && task.desiredState === 'ready')!.machine;
  await reader.play(`!power-off ${host}`, 'wait 90');
  expect(captionOf(reader)).toMatch(`web.1 was killed, and all services run normally without ${host}.`);
});

test('two managers that take the quorum with them are named in each step', async () => {
  const reader = await read('!power-off node2', 'wait 5', '!power-off node3', 'wait 6');
  expect(reader.caption).toMatch(/^The quorum is lost: node2 and node3 are powered off\./);
});

test.each([
  ['a deployment', [docker('service create -d --name q --replicas 4 redis'), 'wait 0.3']],
  ['a service that is stuck', [docker('service create -d --name q --constraint node.labels.a==b nginx'), 'wait 1']],
  ['an update', [UPDATE, 'wait 1']],
  ['a killed task', ['kill web.1', 'wait 1']],
  ['a drain', [drain('node5')]],
])('a lost quorum leads the headline, which leaves out %s', async (_, before) => {
  const reader = await read(...before, '!power-off node2', 'wait 1', '!power-off node3', 'wait 2');
  expect(reader.caption).toMatch(/^The quorum is lost: node2 and node3 are powered off\./);
  await reader.player.pass(40);
  expect(reader.caption).toMatch(/^With 1 of 3 managers in contact, the swarm accepts no changes\./);
});

test('a service whose task has finished as it should is not called stuck', async () => {
  const create = docker('service create -d --name q --restart-condition none alpine true');
  const reader = await read(create, 'wait 1', docker('service scale -d web=10'), 'wait 10');
  expect(reader.caption).toMatch(/^q was deployed, and web was scaled\./);
});

test('more actions than a headline has room for are counted', async () => {
  const moves = ['!power-off node4', '!cable-cut node5', drain('node2'), UPDATE, docker('service scale -d api=6')];
  const reader = await read(...API, ...moves);
  expect(captionOf(reader)).toMatch(/^Several changes have affected 3 nodes and 2 services\./);
});

test('an action that had ended before the next one began is not part of its story', async () => {
  const reader = await read('!power-off node4', 'wait 60', '!power-off node5', 'wait 5');
  expect(reader.verdict.story?.parts).toBeUndefined();
  expect(reader.caption).toMatch(/^The leader waits before it gives up on node5\./);
});

test('an action that is stuck is not part of the next story', async () => {
  const stuck = docker('service create -d --name gpu --constraint node.labels.gpu==yes nginx');
  const reader = await read(stuck, 'wait 5', '!power-off node5', 'wait 5');
  expect(reader.verdict.story?.parts).toBeUndefined();
});

test('a joint story begins with its first action, and has the findings of all', async () => {
  const reader = await read('wait 1', '!power-off node4', 'wait 5', '!power-off node5', 'wait 8');
  const { story, findings } = reader.verdict;
  expect(story!.startedAt - beginningOf(story!)).toBeCloseTo(5_000_000, -6);
  const subjects = findings.filter(({ id }) => story!.findings.includes(id)).map(({ subject }) => subject.name);
  expect(subjects).toEqual(expect.arrayContaining(['node4', 'node5']));
});

test('the second sentence tells the steps of the older action too', async () => {
  const reader = await read('!power-off node4', 'wait 11', 'kill web.1', 'wait 4');
  expect(reader.verdict.story?.phase.is).toBe('restart-delay');
  expect(reader.transcript).toMatch(/A new web\.1 is assigned.*\n(.*\n)?.*The scheduler places/);
});
