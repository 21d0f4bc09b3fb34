// @module-tag slow
/** The Network view's sentences stay true beside several faults, and after the fault behind a request is gone. */
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { parseMove } from '../../../course/format/move.ts';
import { routeOf } from '../../../diagnosis/requests/route.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { emptyStateText } from '../../../ui/views/network/empty-state-text.ts';
import { examplesFor } from '../../../ui/views/network/examples.ts';
import { gapSentences, membershipSentences } from '../../../ui/views/network/gossip-text.ts';
import { newestFirst } from '../../../ui/views/network/shown-request.ts';
import { publishedPorts } from '../../../ui/views/shared/request/published-ports.ts';
import { routeText } from '../../../ui/views/shared/request/route-text.ts';
import { LessonPlayer } from '../../fixtures/lesson-player.ts';
import { docker } from '../../fixtures/ui/sentence-cases.ts';

/** Plays moves on three managers and two workers with six tasks of `web` on port 80. */
async function after(moves: readonly string[]): Promise<Snapshot> {
  const player = await LessonPlayer.begin({ start: scenarioNamed('first-swarm') });
  player.setClientRate(0);
  for (const move of moves) await player.play(parseMove(move));
  return player.world.snapshot();
}

const curl = (target: string, node = 1): string => `node${node}: curl -m 2 ${target}; true`;
const call = (target: string): string => docker(`exec $(docker ps -qf name=shell) curl -m 4 ${target}; true`);
const create = (options: string, node: number): string =>
  docker(`service create -q --constraint node.hostname==node${node} ${options}`);
const MANAGERS_OFF = ['!power-off node1', '!power-off node2', '!power-off node3'];
const SCALED_TO_0 = [docker('service scale -d web=0'), 'wait 15'];
const PAIR = [
  docker('network create -d overlay --attachable --subnet 10.0.9.0/24 duo'),
  create('--name api --network name=duo,alias=backend nginx', 4),
  create('--name shell --network duo nginx', 1),
];

test.each<[string, string[], RegExp]>([
  ['its node is back', ['!power-off node4', curl('node4'), '!power-on node4'], /At that time: node4 is powered off/],
  [
    'the service was scaled up afterwards',
    [...SCALED_TO_0, curl('node4'), docker('service scale web=1')],
    /Nothing on node4 listened on port 80 at that time\.$/,
  ],
  ['the daemon is stopped', ['!daemon-stop node4', curl('localhost', 4)], /daemon on node4 is not running/],
  [
    'the manager is locked',
    [docker('swarm update --autolock=true'), '!daemon-restart node2', 'wait 10', curl('node2')],
    /node2 is locked/,
  ],
  [
    'no manager knows the services',
    [...MANAGERS_OFF, '!daemon-restart node4', 'wait 10', curl('node4', 5)],
    /node4 has not joined the ingress network/,
  ],
  [
    'the host has a swarm of its own',
    [docker('swarm leave', 4), docker('swarm init', 4), 'wait 5', curl('node4')],
    /node4 is not in the swarm of web/,
  ],
  [
    'the port is published for UDP',
    [create('--name dns -p 53:53/udp nginx', 1), curl('node1:53')],
    /no service publishes 53\/tcp/,
  ],
  [
    'an old task lacks the host port',
    [
      create('--name old nginx', 4),
      docker(
        'service update -d --update-order start-first --image ngnix --publish-add published=81,target=80,mode=host old',
      ),
      curl('node4:81'),
    ],
    /node4 runs no task with that port/,
  ],
  [
    'an old task lacks the ingress port',
    [
      create('--name old --replicas 2 -p 82:80 nginx', 4),
      docker('service update -d --publish-add 81:80 --update-delay 5m old'),
      'wait 20',
      'node1: curl node1:81 && curl node1:81; true',
    ],
    /old\.\d was started before port 81 was published/,
  ],
  [
    'a firewall rejects it',
    ['node4: iptables -I DOCKER-USER -p tcp --dport 80 -j REJECT', curl('node4')],
    /A firewall on node4 rejected/,
  ],
  ['a link holds the request', ['!link-clog node1 node4', curl('node4')], /still on its way from node1 to node4/],
  [
    'a link holds the reply',
    ['!link-quality node1 node4 delayMs=1500', curl('node4')],
    /web\.\d answered, but the reply did not arrive in time/,
  ],
  [
    'a container on the host network answers',
    [create('--name own --network host traefik/whoami --port 81', 4), curl('node4:81')],
    /uses the network of node4/,
  ],
  ['no host has the address', [curl('192.168.99.200')], /No host has the address/],
  [
    'gossip does not reach the client',
    [...PAIR, '!partition node4', 'wait 40', call('api')],
    /node1 knows a running task through gossip/,
  ],
  [
    'an alias has no task',
    [...PAIR, docker('service scale -d api=0'), 'wait 15', call('backend')],
    /No container of api is running/,
  ],
  [
    'the client is gone',
    [...PAIR, '!partition node4', 'wait 40', call('api'), docker('service rm shell'), 'wait 15'],
    /only on a shared network, and while/,
  ],
  [
    'the node has forgotten a running container',
    [...PAIR, '!partition node4', 'wait 40', call('10.0.9.3')],
    /node1 knew no container with the address 10\.0\.9\.3/,
  ],
  [
    'it pings its own gateway',
    [...PAIR, docker('run --rm --network duo alpine ping -c1 172.18.0.1')],
    /node handled the request itself/,
  ],
  [
    'no container on the default bridge has the address',
    [docker('run --rm alpine wget -T2 172.17.0.99; true')],
    /172\.17\.0\.99\.$/,
  ],
  [
    'it comes from an internal network',
    [
      docker('network create -d overlay --internal shut'),
      create('--name shell --network shut nginx', 1),
      call('example.com'),
    ],
    /no route to the outside/,
  ],
])('a request when %s', async (_name, moves, says) => {
  const snapshot = await after(moves);
  const { explanation } = routeText(snapshot, routeOf(snapshot, newestFirst(snapshot.network!.flows)[0]!));
  expect(explanation).toMatch(says);
});

test.each<[string, string[], RegExp]>([
  ['a daemon has stopped', ['!daemon-stop node4', 'wait 10'], /^4 nodes saw node4 leave the gossip cluster\.$/],
  ['all nodes are off', [...MANAGERS_OFF, '!power-off node4', '!power-off node5'], /^No node takes part\.$/],
  ['a slot has two running tasks', ['!partition node4', 'wait 40'], /4 nodes do not know web\.\d on node4\./],
])('gossip when %s', async (_name, moves, says) => {
  const snapshot = await after(moves);
  expect([...gapSentences(snapshot), ...membershipSentences(snapshot.network!.gossip)].join(' ')).toMatch(says);
});

test.each<[string, string[], string]>([
  ['the service has no task', SCALED_TO_0, 'No node accepts port 80 until web has a task that can answer.'],
  ['all managers have left', [1, 2, 3].map((node) => docker('swarm leave -f', node)), 'No manager is running.'],
  [
    'only a UDP port is published',
    [docker('service update -d --publish-rm 80 --publish-add 53:53/udp web')],
    'No fixed TCP port is published.',
  ],
])('the invitation when %s', async (_name, moves, lead) => {
  const snapshot = await after(moves);
  expect(emptyStateText(snapshot, publishedPorts(snapshot, snapshot.services)[0], false, true).lead).toBe(lead);
});

test('the examples avoid nodes that cannot run their tasks, and ports that are closed', async () => {
  const faults = [docker('node update --availability drain node1'), '!daemon-stop node5', ...SCALED_TO_0];
  const examples = examplesFor(await after(faults));
  expect(JSON.stringify(examples)).not.toMatch(/node1|node5|localhost:80"|--name web /);
});

test.each(['first-swarm', 'microservices'])(
  'every step of the examples works in %s, also a second time',
  async (scenario) => {
    const player = await LessonPlayer.begin({ start: scenarioNamed(scenario) });
    for (const title of [
      'Virtual IP or task addresses',
      'Virtual IP or task addresses',
      'Ingress or host mode',
      'Local or remote task',
    ]) {
      const { steps } = examplesFor(player.world.snapshot()).find((example) => example.title === title)!;
      for (const { host, command } of steps) {
        const { exit, screen } = await player.sandbox.runner.run(host, command, 150, 60);
        expect(exit, `${command}: ${screen.join('\n')}`).toBe(0);
      }
    }
  },
);

test('a server error is not told as a plain answer', async () => {
  const player = await LessonPlayer.begin({ start: scenarioNamed('voting-app') });
  for (const move of [docker('service scale -d redis=0'), 'wait 10', curl('-d vote=a localhost')])
    await player.play(parseMove(move));
  const snapshot = player.world.snapshot();
  expect(routeText(snapshot, routeOf(snapshot, newestFirst(snapshot.network!.flows)[0]!)).lead).toMatch(/error 500/);
});

test('examples that need a task on a manager are left out while every manager is drained', async () => {
  const drains = [1, 2, 3].map((node) => docker(`node update --availability drain node${node}`));
  expect(JSON.stringify(examplesFor(await after(drains)))).not.toMatch(/docker exec|hostname==node[123]/);
});
