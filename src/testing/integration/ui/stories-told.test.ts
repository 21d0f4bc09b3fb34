// @module-tag slow
/** Tests the captions of combined faults and mistakes. Each case lists captions that must appear, in order; the last one stays. */

import { expect, test } from 'vitest';
import { lessonScenario } from '../../../content/scenarios/lesson-scenario.ts';
import { scenarioNamed, scenarioOfSize } from '../../../content/scenarios/scenarios.ts';
import { findingTextOf } from '../../../diagnosis/findings/finding-words.ts';
import { cutsOf } from '../../../ui/views/shared/tools/cuts.ts';
import { CaptionReader } from '../../fixtures/ui/caption-reader.ts';
import { expectNeverSaid, expectNeverShown } from '../../fixtures/ui/never-shown.ts';

const docker = (command) => `node1: docker ${command}`;
const play = (...moves) => CaptionReader.of(scenarioNamed('first-swarm'), ...moves);

test.each([
  {
    name: 'a crash loop, and its repair',
    moves: [
      docker('service create -d --name db postgres'),
      'wait 30',
      docker('service update -d --env-add POSTGRES_PASSWORD=x db'),
      'wait 20',
    ],
    told: [/^db\.1 keeps exiting with code 1\. .*superuser password/, /^Updating db/, /^db was updated/],
    never: /deployed/,
  },
  {
    name: 'a command that ends',
    moves: [docker('service create -d --name box ubuntu'), 'wait 30'],
    told: [/^box\.1 keeps exiting with code 0\. .*sleep infinity/],
    never: /deployed/,
  },
  {
    name: 'a health check that never passes',
    moves: [docker('service create -d --name site --health-cmd "exit 1" --health-interval 2s nginx'), 'wait 30'],
    told: [/^site\.1 fails its health check/, /^site\.1 keeps failing its health check/],
    never: /deployed/,
  },
  {
    name: 'a one-shot service',
    moves: [docker('service create -d --name once --restart-condition none alpine true'), 'wait 30'],
    told: [/^A task of once has finished with code 0/],
    never: /deployed|not restarted/,
  },
  {
    name: 'scaling down after a failover',
    moves: ['!power-off node1', 'wait 70', 'node2: docker service scale -d web=5', 'wait 8'],
    told: [/^All services run normally without node1\. node2 is the new leader/, /^web was scaled from 6 to 5/],
  },
  {
    name: 'a leader that leaves',
    moves: [docker('swarm leave --force'), 'wait 70'],
    told: [
      /^node1 has left the swarm\. It was the leader/,
      /^node1 has left the swarm\. .* still counts for the quorum/,
    ],
  },
  {
    name: 'a quorum lost by leaving, and a forced new cluster',
    moves: [
      'node3: docker swarm leave -f',
      'node2: docker swarm leave -f',
      'wait 40',
      docker('swarm init --force-new-cluster'),
      'wait 50',
    ],
    told: [
      /^The quorum is lost: node3 and node2 have left the swarm/,
      /accepts no changes/,
      /node1 forced a new cluster/,
      /^node3 and node2 have left the swarm, and node1 forced a new cluster\. The lost tasks run again/,
    ],
  },
  {
    name: 'a worker that fails without a quorum',
    moves: ['!power-off node2', '!power-off node3', 'wait 35', '!power-off node4', 'wait 5'],
    told: [
      /^The quorum is lost, and .*node4 are powered off\. .*web\.5 has died on node4, and only a leader/,
      /^The swarm has no quorum.* web\.5 has died on node4/,
    ],
    never: /Without node4|leader does not know/,
  },
  {
    name: 'an election during the wait for another node',
    moves: ['!power-off node4', 'wait 10', '!power-off node1', 'wait 54'],
    told: [/^All services run normally without node4 and node1\. node\d is the new leader/],
  },
  {
    name: 'a closed VXLAN port',
    moves: ['!port-close node4 4789/udp', 'wait 20', '!port-open node4 4789/udp', 'wait 5'],
    told: [/4789\/udp.* Requests to web are failing as a result/, /^A swarm of 5 nodes runs/],
  },
  {
    name: 'a partition whose healing unseats the leader',
    moves: ['!partition node1', 'wait 70', '!links-mend node1', 'wait 90'],
    told: [
      /^A partition has cut off node1/,
      /other tasks run twice/,
      /^The links to node1 are restored/,
      /^node1 has unseated the leader, node2/,
      /^node1 has rejoined.* made node2 step down/,
    ],
  },
  {
    name: 'a drain, after which nothing moves back',
    moves: [
      docker('node update --availability drain node4'),
      'wait 20',
      docker('node update --availability active node4'),
      'wait 5',
    ],
    told: [/^node4 is drained, and replacement tasks run on other nodes/, /^node4 is available, but runs no task/],
  },
  {
    name: 'a job',
    moves: [
      docker('service create -d --name report --mode replicated-job --replicas 4 --max-concurrent 2 alpine sleep 5'),
      'wait 30',
    ],
    told: [/completed 0 of 4/, /completed 2 of 4/, /^The job report has finished in \d+ s\. Its 4 tasks completed/],
  },
  {
    name: 'a power cut of all managers, with autolock',
    moves: [
      docker('swarm update --autolock'),
      'wait 5',
      ...[1, 2, 3].map((number) => `!power-off node${number}`),
      'wait 5',
      ...[1, 2, 3].map((number) => `!power-on node${number}`),
      'wait 20',
    ],
    told: [
      /^The quorum is lost: node1, node2 and node3 are locked\. The swarm has no leader/,
      /accepts no changes\. node1, node2 and node3 are locked/,
    ],
    never: /rejoin|is starting/,
    neverShows: { is: 'returning' },
  },
  {
    name: 'a locked manager that boots beside a worker',
    moves: [
      docker('swarm update --autolock'),
      '!power-off node3',
      '!power-off node4',
      'wait 40',
      '!power-on node3',
      '!power-on node4',
      'wait 5',
    ],
    told: [/^node4 is back/, /node3|node4/],
    never: /node3 (is|are) back|node3 and node4 are back/,
  },
  {
    name: 'a manual rollback',
    moves: [
      docker('service update -d --image nginx:1.27 web'),
      'wait 40',
      docker('service rollback -d web'),
      'wait 40',
    ],
    told: [/^web was updated/, /^web is rolling back/, /^web was rolled back to nginx:1\.26/],
    never: /update delay/,
  },
  {
    name: 'an update that outlives the story of a node',
    moves: [
      docker('service update -d --image nginx:1.27 --update-delay 40s web'),
      'wait 12',
      '!power-off node5',
      'wait 60',
    ],
    told: [/waits for the update delay/, /^web is being updated, and node5 is powered off/, /off\. Updating web/],
  },
  {
    name: 'a service whose node fails after it was deployed',
    moves: [
      docker('service create -d --name db --constraint node.hostname==node5 redis'),
      'wait 15',
      '!power-off node5',
      'wait 40',
    ],
    told: [/^db was deployed/, /^node5 is powered off/, /^db\.1 stays Pending.* Suitable but Down: node5\./],
  },
  {
    name: 'an update that hands a task to a dead node',
    moves: ['!power-off node4', 'wait 1', docker('service update -d --image nginx:1.27 web'), 'wait 60'],
    told: [/^The update of web is stuck\. It waits for a task on node4/],
    never: /update delay/,
  },
  {
    name: 'a stuck update that is started again',
    moves: [
      '!power-off node4',
      'wait 1',
      docker('service update -d --image nginx:1.27 web'),
      'wait 60',
      docker('service update -d --force web'),
      'wait 32',
    ],
    told: [/^The update of web is stuck/, /^web was updated/],
  },
  {
    name: 'a second fault long after a partition',
    moves: ['!partition node1', 'wait 100', '!power-off node3', 'wait 2'],
    told: [/^Without node1 and node3, the quorum is lost/],
  },
  {
    name: 'a global service whose constraint no node meets',
    moves: [docker('service create -d --name g --mode global --constraint node.role==wroker nginx'), 'wait 10'],
    told: [/^g runs nowhere/],
    never: /deployed/,
  },
  {
    name: 'the tasks of a global service, which have no numbers',
    moves: [docker('service create -d --name g --mode global nginx'), 'wait 10'],
    told: [/^5 tasks of g have started/, /^g was deployed/],
    never: /g, g/,
  },
  {
    name: 'a second swarm',
    moves: [
      'node5: docker swarm leave',
      'wait 30',
      'node5: docker swarm init --advertise-addr 192.168.99.105',
      'wait 10',
    ],
    told: [/^node1 and node5 lead separate swarms/],
  },
  {
    name: 'a worker that is promoted while it is Down',
    moves: ['!power-off node4', 'wait 30', docker('node promote node4'), 'wait 5'],
    told: [/^node4 is marked Down/],
    never: /counts as a manager/,
  },
  {
    name: 'a new cluster that is forced beside a working majority',
    moves: ['!partition node3', 'wait 30', 'node3: docker swarm init --force-new-cluster', 'wait 50'],
    told: [/^node1 and node3 lead separate swarms/],
  },
  {
    name: 'a paused container',
    moves: ['node4: docker pause $(docker ps -q)', 'wait 40'],
    told: [/^The container of web\.5 on node4 is paused/],
    never: /cause is unknown|A swarm of 5/,
  },
  {
    name: 'a slow health check',
    moves: [docker('service create -d --name site --health-cmd true --health-interval 25s nginx'), 'wait 35'],
    told: [/waits for a health check/, /has started\. The next seconds show/, /^site was deployed/],
  },
  {
    name: 'a job that loses a node',
    moves: [
      docker('service create -d --name j --mode replicated-job --replicas 5 alpine sleep 30'),
      'wait 5',
      '!power-off node5',
      'wait 90',
    ],
    told: [/^The job j is stuck at 4 of 5 tasks\. It waits for .* on node5/],
  },
  {
    name: 'a job whose tasks fail without a restart policy',
    moves: [
      docker('service create -d --name j --mode replicated-job --replicas 2 --restart-condition none alpine false'),
      'wait 20',
    ],
    told: [/exiting with code 1/],
    never: /not restarted/,
  },
  {
    name: 'a global service that loses its last label',
    moves: [
      docker('node update --label-add x=y node4'),
      docker('service create -d --name g --mode global --constraint node.labels.x==y nginx'),
      'wait 8',
      docker('node update --label-rm x node4'),
      'wait 10',
    ],
    told: [/^g runs nowhere/],
  },
  {
    name: 'a crash loop in every slot',
    moves: [docker('service create -d --name c --replicas 5 alpine false'), 'wait 20'],
    told: [/^Tasks of c keep exiting with code 1/],
  },
  {
    name: 'a rollback of a scaling',
    moves: [docker('service scale -d web=8'), 'wait 10', docker('service rollback -d web'), 'wait 15'],
    told: [/^web was rolled back, .* Changes: replicas 8 to 6/],
  },
  {
    name: 'a leader whose disk is full',
    moves: ['!disk-full node1', 'wait 2', '!container-crash node4 web 1', 'wait 60'],
    told: [
      /node1 stepped down as leader\. The disk of node1 was too full/,
      /node[23] cannot know yet/,
      /^The disk of node1 is full\. A manager stops/,
    ],
  },
  {
    name: 'a node that is Down, named once',
    moves: ['!power-off node4', 'wait 40', docker('volume create data'), 'wait 1'],
    told: [/^node4 is marked Down\. All services run normally/],
  },
  {
    name: 'a split brain that heals',
    moves: [
      '!partition node3',
      'wait 30',
      'node3: docker swarm init --force-new-cluster',
      'wait 50',
      '!links-mend node3',
      'wait 90',
    ],
    told: [/lead separate swarms\. The page shows only the swarm of node3\./, /have rejoined/],
    never: /node3 has rejoined/,
  },
  {
    name: 'a forced new cluster that the other managers join again',
    moves: [docker('swarm init --force-new-cluster'), 'wait 90'],
    told: [/^node1 now leads as the only manager/, /^A swarm of 5 nodes/],
  },
  {
    name: 'a partition that heals after a new cluster was forced',
    moves: [
      '!power-off node2',
      '!partition node1 node4',
      'wait 40',
      docker('swarm init --force-new-cluster'),
      'wait 70',
      '!links-mend node1 node4',
      'wait 5',
    ],
    told: [/^Links to node3 and node5 are restored/],
    never: /kept starting elections/,
  },
  ...['!power-off node5', '!partition node5', docker('node update --availability drain node5')].map((move) => ({
    name: `a task that its restart policy does not replace after ${move}`,
    moves: [
      docker('service create -d --name o --replicas 5 --restart-condition none nginx'),
      'wait 10',
      move,
      'wait 40',
    ],
    told: [/^o\.\d is not restarted\. Its restart condition is none\./],
    never: /replaces .*\bo\.\d|has ended/,
  })),
  {
    name: 'nodes that are cut off, and have not failed',
    moves: ['!partition node4 node5', 'wait 40'],
    told: [/node4 is marked Down/, /^The swarm carries on without node4 and node5/],
    never: /services run normally/,
  },
  {
    name: 'a removed node that is powered on again',
    moves: ['!power-off node4', docker('node rm -f node4'), 'wait 20', '!power-on node4', 'wait 10'],
    told: [/^node4 was removed from the swarm, but has not left it/],
  },
  {
    name: 'a drain, which lets the task of a job finish',
    moves: [
      docker('service create -d --name j --mode replicated-job --replicas 5 alpine sleep 20'),
      'wait 5',
      docker('node update --availability drain node5'),
      'wait 30',
    ],
    told: [/^The job j has finished/],
    never: /stops j\./,
  },
  {
    name: 'a node that returns without its containers during an update',
    moves: [
      docker('service update -d --image nginx:1.27 web'),
      'wait 5',
      '!power-off node2',
      '!power-off node3',
      'wait 40',
      '!power-on node2',
      'wait 50',
    ],
    told: [/^web was updated/],
    never: /not listening/,
  },
])('$name', async ({ moves, told, never, neverShows }) => {
  const { shown, transcript, subjects, services } = await play(...moves);
  const texts = shown.map(({ text }) => text);
  let from = 0;
  for (const pattern of told) {
    from = texts.findIndex((text, at) => at >= from && pattern.test(text));
    expect(from, `${pattern} in\n${transcript}`).toBeGreaterThanOrEqual(0);
  }
  expect(texts.at(-1), transcript).toMatch(told.at(-1));
  if (never) expectNeverSaid(transcript, never, [...services]);
  if (neverShows) expectNeverShown(subjects, neverShows);
});

test('a recap goes as soon as a task that it names has ended', async () => {
  const reader = await play(docker('service create -d --name nap alpine sleep 20'), 'wait 10');
  expect(reader.caption).toMatch(/^nap was deployed/);
  await reader.play('wait 13');
  expect(reader.caption).not.toMatch(/deployed/);
});

test('a node that fails again before it has rejoined stays Down since the first time', async () => {
  const reader = await play('!power-off node5', 'wait 30');
  const sinceOfDown = () => reader.verdict.findings.find(({ code }) => code === 'node-down').since;
  const since = sinceOfDown();
  await reader.play('!power-on node5', '!power-off node5', 'wait 5');
  expect(sinceOfDown()).toBe(since);
});

test('requests fail for as long as every node is drained', async () => {
  const drains = [1, 2, 3, 4, 5].map((node) => docker(`node update --availability drain node${node}`));
  const { verdict } = await play(...drains, 'wait 40');
  expect(verdict.findings.map(({ code }) => code)).toContain('requests-failing');
});

test('workers of a swarm that was left and created again are named', async () => {
  const moves = [docker('swarm leave --force'), docker('swarm init --advertise-addr 192.168.99.101'), 'wait 10'];
  const { caption } = await CaptionReader.of(scenarioNamed('1+2'), ...moves);
  expect(caption).toMatch(/^node[23] still belongs to a swarm that no longer exists/);
});

test.each([26, 20])('a prebuilt cluster, whose tasks have no events, is scaled to %i', async (replicas) => {
  const start = { ...scenarioOfSize(6, 24), prebuilt: true };
  const { caption } = await CaptionReader.of(start, docker(`service scale -d web=${replicas}`), 'wait 8');
  expect(caption).toMatch(`web was scaled from 24 to ${replicas} replicas`);
});

test('a manager that a forced new cluster has dropped is no follower until it is a member again', async () => {
  const reader = await play('!power-off node2', docker('swarm init --force-new-cluster'), 'wait 90', '!power-on node2');
  await reader.play('wait 2');
  for (let second = 0; second < 90; second++) {
    await reader.play('wait 1');
    const isMember = reader.player.world.snapshot().quorum.members.some(({ machine }) => machine === 'node2');
    if (!isMember) expect(reader.caption).not.toMatch(/follower/);
  }
  expect(reader.transcript).not.toMatch(/node2 has rejoined.*node2 is back/s);
});

test('in a split brain, the nodes of the other swarm are not called cut off from the managers', async () => {
  const reader = await play('!partition node3', 'wait 30', 'node3: docker swarm init --force-new-cluster', 'wait 50');
  const { findings } = reader.verdict;
  const said = findings.map((finding) => Object.values(findingTextOf(finding, findings)).join(' ')).join('\n');
  expect(said).toContain('node4 is marked Down. It works in the other swarm, which node1 leads.');
  expect(said).not.toMatch(/has cut off|out of the managers/);
  const verdicts = cutsOf(reader.player.world.snapshot()).partitions.map(({ verdict }) => verdict);
  expect(verdicts).toEqual(['2 of 3 managers: led by node1', 'the only manager: led by node3']);
});

test('a manager whose daemon has stopped gives its side of a partition no vote', async () => {
  const { player } = await play('!partition node3', '!daemon-stop node2', 'wait 1');
  expect(cutsOf(player.world.snapshot()).partitions[0].verdict).toBe('1 of 3 managers: no quorum');
});

test.each([
  ['soon', '', 'sh -c "for i in 1 2 3 4; do sleep 1; wget -q db; done; exit 1"'],
  ['after a long delay', '--restart-delay 25s', 'sh -c "for i in 1 2 3 4; do sleep 1; wget -q db; done; exit 1"'],
  ['as unhealthy', '--health-cmd "wget -q db" --health-interval 2s --health-retries 4', 'sleep 1d'],
])('the count of problems stays while a caller of a missing service is restarted %s', async (_, options, command) => {
  const reader = await play(
    docker('network create -d overlay back'),
    docker(`service create -d --name app --network back ${options} alpine ${command}`),
    'wait 45',
  );
  for (let second = 0; second < 60; second++) {
    await reader.play('wait 1');
    const problems = reader.verdict.findings.filter(({ severity }) => severity === 'problem');
    expect(problems.map(({ code }) => code).slice(1)).toEqual(['requests-failing']);
  }
  await reader.play(docker('service create -d --name db --network back nginx'), 'wait 45');
  expect(reader.verdict.findings.map(({ code }) => code)).not.toContain('requests-failing');
});

test('the caption of a silent crash loop does not change with each restart', async () => {
  const reader = await play(docker('service create -d --name c alpine false'), 'wait 15');
  const before = reader.shown.length;
  await reader.play('wait 60');
  expect(reader.shown.length, reader.transcript).toBe(before);
  expect(reader.caption).toBe('c.1 keeps exiting with code 1. Its log is empty, or its log driver keeps none.');
});

test("a node that was cut off by another's failure does not owe its own to that fault", async () => {
  const cuts = ['!link-cut node4 node1', '!link-cut node4 node2'];
  const { verdict } = await play(...cuts, '!power-off node3', 'wait 1', '!cable-cut node4', 'wait 1');
  const silent = verdict.findings.find(({ code, subject }) => code === 'node-silent' && subject.name === 'node4');
  expect(silent.cause).toEqual({ finding: 'partition' });
});

test('a task that is not restarted has no step for a restart delay', async () => {
  const reader = await play(
    docker('service update -d --restart-condition none web'),
    'wait 30',
    'node4: docker kill $(docker ps -q)',
    'wait 5',
  );
  expect(reader.verdict.story.steps).toEqual(['task-fails', 'new-task']);
});

test('the list agrees with the caption at the moment of an election', async () => {
  const reader = await play('!power-off node1', 'wait 14');
  const { world } = reader.player;
  for (let left = 20_000; left > 0 && !reader.caption.includes('is the new leader'); left--)
    world.advance(world.now + 500);
  const { findings } = reader.verdict;
  const symptoms = findings.map((finding) => findingTextOf(finding, findings).symptom);
  expect(symptoms).toContain('node2 has won the election, and is taking over.');
});

test.each([1, 2, 3, 4])('with pre-vote, the election after a cut cable is no handover (seed %i)', async (seed) => {
  const reader = await CaptionReader.of(lessonScenario('', { managers: 3, seed, preVote: true }), '!cable-cut node1');
  const { world } = reader.player;
  await reader.play('wait 1');
  const timeouts = world
    .snapshot()
    .machines.flatMap(({ raft }) =>
      raft?.role === 'follower' ? raft.electionTimerStarted + raft.electionTimeout : [],
    );
  await reader.play(
    `wait ${((Math.min(...timeouts) - world.now) / 1e6 - 0.001).toFixed(4)}`,
    ...Array(30).fill('wait 0.0005'),
  );
  expect(reader.transcript).toMatch(/timed out/);
  expect(reader.transcript).not.toMatch(/asked node\d to take over/);
});

test('a demoted leader hands over, and no timer is said to run out', async () => {
  const reader = await play();
  await reader.followClosely('node1', 'docker node demote node1', 10);
  expect(reader.transcript).toMatch(
    /The leader is being demoted, and has asked node\d to take over\..*\n.*is the new leader/,
  );
  expect(reader.transcript).not.toMatch(/timer|timed out/);
});
