// @module-tag slow
/** Runs the checker's claims on findings that the seeded simulations rarely or never reach. */
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { parseMove } from '../../../course/format/move.ts';
import { CaptionReader } from '../../fixtures/ui/caption-reader.ts';
import { docker } from '../../fixtures/ui/sentence-cases.ts';
import { FullTrace } from '../../invariants/narration/full-trace.ts';
import { checkFindings } from '../../invariants/narration/sound-findings.ts';
import { TrueState } from '../../invariants/narration/true-state.ts';

const INIT = docker('swarm init');
const JOIN = docker('swarm join --token {{worker-token}} node1:2377', 2);
const create = (rest) => [
  INIT,
  docker('network create -d overlay net'),
  docker(`service create -d --name app --network net ${rest}`),
  'wait 20',
];
const deploy = (keys) => [
  INIT,
  `node1: echo 'services: { db: { image: redis }, app: { image: nginx, ${keys} } }' > s.yml`,
  docker('stack deploy -c s.yml s'),
  'wait 2',
];
const build = (version) => `node1: printf 'FROM nginx\\nENV V=${version}\\n' > Dockerfile; docker build -t own .`;

/** Each case has a code, the moves that lead to it, and figures that would be untrue. */
const CASES = [
  ['separate-databases', create('--replicas 2 redis'), { count: 3 }],
  [
    'name-shared',
    [...create('nginx'), docker('service create --name other --network name=net,alias=app nginx')],
    { name: 'other' },
  ],
  ['container-unmanaged', [...create('nginx'), docker('restart $(docker ps -q)'), 'wait 10'], { container: 'other' }],
  ['several-swarms', [INIT, docker('swarm init', 2), 'wait 5'], { forced: 'node1' }],
  ['node-orphaned', [INIT, JOIN, 'wait 5', docker('swarm leave -f'), INIT, 'wait 30'], null],
  ['mtu-mismatch', [INIT, JOIN, 'wait 5', '!mtu node2 1000'], { needed: 1400 }],
  [
    'subnet-overlap',
    [INIT, docker('network create -d overlay --subnet 192.168.99.0/24 net'), 'wait 1'],
    { isIngress: true },
  ],
  [
    'address-unreachable',
    [docker('swarm init --advertise-addr 192.168.99.102'), 'wait 5'],
    { address: '192.168.99.101' },
  ],
  ['task-paused', [...create('nginx'), docker('pause $(docker ps -q)')], { others: 1 }],
  ['command-refused', [docker('node ls')], { command: 'docker ps' }],
  ['command-failed', ['node1: sleep soon'], { exit: 9 }],
  ['request-failed', ['node1: curl app'], { result: 404 }],
  [
    'login-refused',
    [...create('redis --requirepass a'), docker('exec $(docker ps -q) redis-cli ping')],
    { by: 'program' },
  ],
  ['stack-differs', deploy('restart: always'), { is: 'left-behind' }],
  ['name-as-image', [INIT, docker('service create -d shop nginx'), 'wait 5'], { argument: 'redis' }],
  ['check-needs-own-name', create('--health-cmd "curl -f http://app" --health-interval 2s nginx'), { name: 'db' }],
  ['env-not-read', ['node1: echo A=1 > .env', ...deploy('environment: ["A=$A"]')], { variables: ['B'] }],
  ['port-open-to-all', deploy('ports: ["127.0.0.1:80:80"]'), { port: 81 }],
  ['depends-on-ignored', deploy('depends_on: [db]'), { dependencies: ['app'] }],
  [
    'no-shared-network',
    [
      INIT,
      `node1: echo '{ services: { db: { image: redis }, app: { image: nginx, depends_on: [db], networks: [a] } }, networks: { a: {} } }' > s.yml`,
      docker('stack deploy -c s.yml s'),
      'wait 2',
    ],
    { dependency: 'app' },
  ],
  ['image-rebuilt', [build(1), ...create('own'), build(2)], { node: 'node2' }],
  ['option-after-image', create('nginx -p 80:80'), { option: '-v' }],
  ['port-not-published', [...create('nginx'), 'node1: curl localhost:81; true'], { port: 82 }],
  ['image-not-shared', [build(1), INIT, JOIN, 'wait 5', ...create('--replicas 2 own').slice(1)], { holder: 'node2' }],
  ['stop-waiting', [...create('alpine sleep 1000'), docker('service scale -d app=0'), 'wait 6'], null],
  ['long-wait', [...create('--restart-delay 5m alpine false'), 'wait 15'], { explains: ['none'] }],
  ['setting-decided', [...create('--placement-pref spread=node.labels.x nginx'), 'wait 5'], { explains: ['none'] }],
  [
    'update-drops-requests',
    [
      ...create('-p 80:80 --replicas 2 nginx'),
      'clients 10',
      docker('service update -d --container-label-add swarmscope.startup=5s app'),
      'wait 20',
    ],
    null,
  ],
];

test.each(CASES)('the checker accepts a true %s, and rejects a false one', async (code, moves, untrue) => {
  const reader = await CaptionReader.of(scenarioNamed('blank'));
  for (const move of moves) await reader.player.play(parseMove(move));
  const { world } = reader.player;
  const trace = new FullTrace();
  for (const event of world.events()) trace.note(event);
  const finding = reader.verdict.findings.find((one) => one.code === code);
  const explained = reader.verdict.findings.filter(({ id }) => finding?.figures.explains?.includes(id));
  const check = (one) => checkFindings({ findings: [one, ...explained], truth: new TrueState(world, trace), trace });
  expect(finding).toBeDefined();
  check(finding);
  const lie = untrue
    ? { figures: { ...finding.figures, ...untrue } }
    : { subject: { ...finding.subject, id: 'other' } };
  expect(() => check({ ...finding, ...lie })).toThrow(/untrue that/);
});
