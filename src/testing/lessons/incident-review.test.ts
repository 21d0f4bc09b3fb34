// @module-tag slow
/** Fixes incidents in other ways than their solutions do, and compares the review with what was really done. */
import { expect, test } from 'vitest';
import { parseMove } from '../../course/format/move.ts';
import { INCIDENT_STEPS, incidentWithId } from '../../course/incidents/incident.ts';
import { reviewSince } from '../fixtures/incidents.ts';
import { LessonPlayer } from '../fixtures/lesson-player.ts';

const update = (flags: string, service = 'NAME'): string => `node1: docker service update -d ${flags} ${service}`;
const join = (node: string): string => `${node}: docker swarm join --token {{worker-token}} 192.168.99.101:2377`;
const addWorker = (number: number, architecture = ''): string[] => [
  `!machine-create node${number} 192.168.99.10${number} ${architecture}`.trim(),
  'wait 10',
  join(`node${number}`),
];

/** `NAME` stands for the service that the report is about. */
type Case = [title: string, id: string, moves: readonly string[]];

const CASES: Case[] = [
  ['half a fix', 'incident-3-drained', ['node1: docker node update --availability active node4']],
  [
    'a fix after guesswork',
    'incident-8-medium',
    [
      update('--no-such-flag'),
      update('--force'),
      'node5: sudo systemctl restart docker',
      'node1: docker service scale -d intranet_api=1',
      update('--replicas 2', 'intranet_cache'),
      update('--replicas 1', 'intranet_cache'),
      'node1: docker node update --availability pause node4',
      update('--env-add POSTGRES_PASSWORD=secret'),
    ],
  ],
  ['no password', 'incident-3-crash-loop', [update('--env-add POSTGRES_HOST_AUTH_METHOD=trust')]],
  [
    'a false lead that was chased',
    'incident-2-hard',
    [
      'node2: sudo iptables -F INPUT; sudo ip addr del 172.30.0.9/24 dev eth0; sudo ip link set eth0 mtu 1500',
      'node3: sudo iptables -F INPUT; sudo ip addr del 172.30.0.9/24 dev eth0; sudo ip link set eth0 mtu 1500',
    ],
  ],
  [
    'images pulled by hand',
    'incident-3-registry-auth',
    ['node2', 'node3'].map(
      (node) => `${node}: docker login -u deploy -p sesame 127.0.0.1:5000 && docker pull 127.0.0.1:5000/NAME:1`,
    ),
  ],
  ['a reboot', 'incident-6-easy', ['node4', 'node5'].flatMap((node) => [`!power-off ${node}`, `!power-on ${node}`])],
  ['a demoted manager', 'incident-3-drained', ['node1: docker node demote node3']],
  ['one manager back', 'incident-3-quorum-lost', ['!power-on node1']],
  [
    'a new swarm',
    'incident-3-backup-restore',
    [
      'node1: docker swarm init',
      'wait 5',
      ...['node2', 'node3'].flatMap((node) => [`${node}: docker swarm leave`, join(node)]),
      'node1: docker service create -d --name NAME --replicas 2 nginx:1.26',
    ],
  ],
  [
    'a service created anew',
    'incident-3-scaled-to-zero',
    ['node1: docker service rm NAME', 'node1: docker service create -d --name NAME --replicas 2 -p 80:80 nginx:1.27'],
  ],
  [
    'scaling up and down',
    'incident-3-not-refilled',
    ['node1: docker service scale web=10', 'node1: docker service scale web=8'],
  ],
  [
    'killed containers',
    'incident-3-not-refilled',
    ['node1', 'node2', 'node3'].map((node) => `${node}: docker kill $(docker ps -q | head -1)`),
  ],
  ['no reservation', 'incident-3-too-large', [update('--reserve-memory 0 --reserve-cpu 0')]],
  ['more nodes', 'incident-3-host-ports', [6, 7, 8].flatMap((number) => addWorker(number))],
  ['a newer image', 'incident-3-bad-image', [update('--image nginx:1.27', 'web')]],
  ['an ARM node', 'incident-3-wrong-platform', addWorker(6, 'aarch64')],
  ['no limit', 'incident-3-out-of-memory', [update('--limit-memory 0')]],
  [
    'the page that the check requests',
    'incident-3-never-healthy',
    ['node1: echo ok | docker config create ok -', update('--config-add source=ok,target=/usr/share/nginx/html/ping')],
  ],
  [
    'a stack removed and deployed',
    'incident-3-immutable-config',
    ['node1: docker stack rm NAME', 'wait 20', 'node1: docker stack deploy -d -c stack.yaml NAME'],
  ],
  ['the other node drained', 'incident-3-volume-left-behind', ['node1: docker node update --availability drain node3']],
  [
    'a label for the data',
    'incident-3-volume-left-behind',
    ['node1: docker node update --label-add db=true node2', update('--constraint-add node.labels.db==true', 'db')],
  ],
  [
    'a forced new cluster',
    'incident-3-advertise-address',
    ['node1: docker swarm init --force-new-cluster --advertise-addr 192.168.99.101', 'wait 20', join('node2')],
  ],
  [
    'a rule in front',
    'incident-3-data-port-closed',
    ['node3', 'node4', 'node5'].map((node) => `${node}: sudo iptables -I INPUT -p udp --dport 4789 -j ACCEPT`),
  ],
  [
    'no VIP',
    'incident-3-idle-timeout',
    [update('--endpoint-mode dnsrr', 'db'), 'wait 20', update('--force'), 'wait 1020'],
  ],
  ['no overlay', 'incident-3-subnet-overlap', [update('--network-rm back')]],
];

async function reviewOf(id: string, moves: readonly string[]): Promise<string> {
  const lesson = incidentWithId(id);
  const name = /`(\w+)`/.exec(lesson.about.replace(/`\w+\.\w+`/g, ''))?.[1];
  const player = await LessonPlayer.begin(lesson);
  const before = player.world.inventory();
  player.watch(lesson.steps[INCIDENT_STEPS.repair]);
  const played = moves.map((move) => move.replaceAll('NAME', name));
  for (const move of played) await player.play(parseMove(move));
  expect(await player.passUntilDone(90), [...player.log, ...player.state.seen].join('\n')).toBe(true);
  const { summary, items } = reviewSince(before, lesson, player);
  return [lesson.about, ...played, '---', summary, ...items.map(({ is, text }) => `${is}: ${text}`), ''].join('\n');
}

test.for(CASES)('the review of %s', async ([title, id, moves]) => {
  const file = `testdata/incident-reviews/${title.toLowerCase().replaceAll(' ', '-')}.txt`;
  await expect(await reviewOf(id, moves)).toMatchFileSnapshot(file);
});
