// @module-tag slow
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { CaptionReader } from '../../../testing/fixtures/ui/caption-reader.ts';
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';
import { addNode, cost } from '../../../testing/remedies/rush.ts';

const scale = (to: string): string => docker(`service scale -d ${to}`);
const create = (flags: string): string[] => [docker(`service create -d --name web -p 80:80 ${flags} nginx`), 'wait 8'];
const FULL = [...create('--replicas 9'), cost('web', 500), 'clients 13', 'wait 20'];
const CHECK = '--health-cmd "curl -f localhost" --health-interval 3s --health-timeout 2s --health-retries 2';

test('the first screen goes from overload to recovery, and says each thing once', async () => {
  const moves = [cost('web', 200), 'clients 36', 'wait 8', scale('web=7'), 'wait 4', scale('web=10'), 'wait 15'];
  const { shown } = await CaptionReader.of(scenarioNamed('first-swarm')!, ...moves);
  expect(shown.map(({ text }) => text).filter((text) => !/^(A swarm|The scheduler)/.test(text))).toEqual([
    'A request to web costs 200 ms of CPU time. That is an assumption, and no task was restarted.',
    'web gets 36 requests a second and can answer 30. It needs more replicas, and Swarm does not add them by itself.',
    'web gets 36 requests a second and can answer 35. 7 tasks are still not enough.',
    '10 tasks of web now keep up. The old ones still have to work off their queues.',
    'web has caught up. The backlog is gone, and its 10 tasks keep up.',
  ]);
});

testSentences([
  {
    name: 'a CPU limit is raised',
    start: '1+2',
    moves: [...create('--limit-cpu 0.1'), cost('web', 20), 'clients 8', 'wait 8'],
    says: /^web gets 8 requests a second and can answer 5\. Each task is limited to 0\.1 CPUs.*--limit-cpu 0\.5 web/s,
  },
  { name: 'a full cluster needs nodes', start: '1+2', moves: FULL, says: /More replicas cannot fix that.*Add 3 nodes/ },
  {
    name: 'replicas are not advised for the cores that they would take from a neighbour',
    start: '1+2',
    moves: [
      ...create('--replicas 6'),
      docker('service create -d --name other --replicas 3 -p 81:80 nginx'),
      'wait 8',
      cost('web', 500),
      cost('other', 250),
      'clients 18',
      'wait 25',
    ],
    says: /web gets 9 .*Add \d nodes/s,
  },
  {
    name: 'new nodes need tasks',
    start: '1+2',
    moves: [...FULL, ...addNode('node4'), ...addNode('node5'), 'wait 15'],
    says: /^web gets 13 .* 12\. node\d is full, and other nodes help only once they get more tasks.*--force web/s,
  },
  {
    name: 'a global service is not scaled',
    start: '1+2',
    moves: [...create('--mode global'), cost('web', 500), 'clients 8', 'wait 10'],
    says: /A global service has only one task on each node\. Add 4 nodes/,
  },
  {
    name: 'scaling vote does not help its worker',
    start: 'voting-app',
    moves: [cost('worker', 400), 'visitors 15', 'wait 10', scale('vote=4'), 'wait 4'],
    says: /^worker gets \d items a second and can process 2\.5\. They pile up in redis, and scaling vote does not help/,
  },
  {
    name: 'a database that holds up the worker is not scaled',
    start: 'voting-app',
    moves: [cost('db', 400), cost('worker', 50), 'visitors 15', 'wait 12'],
    finding: { code: 'overloaded', figures: { fixed: 'data', relief: null } },
    says: /^db gets .* It stores data/,
  },
  {
    name: 'a front end times out on its back end',
    start: 'microservices',
    moves: ['wait 20', cost('demo_products', 3000), 'clients 6', 'wait 40'],
    says: /^demo_products gets .* It is the bottleneck.*Client requests .* because demo_products is behind/s,
    never: /The cause is unknown|is paused/,
  },
  {
    name: 'load fails a health check',
    start: '1+2',
    moves: [...create(`--replicas 2 ${CHECK}`), cost('web', 500), 'clients 6', 'wait 25'],
    says: /^web\.\d .* Load is the cause/,
    never: /The check says/,
  },
  {
    name: 'a lost node overloads the rest',
    start: '1+2',
    moves: [...create('--replicas 6'), cost('web', 500), 'clients 10', 'wait 5', '!power-off node3', 'wait 40'],
    says: /^web gets 10 requests a second and can answer 8\. Without node3, the load is too much/,
  },
  {
    name: 'visitors at 70 % of the capacity are no overload',
    start: 'voting-app',
    moves: [cost('vote', 200), 'visitors 21', 'wait 60'],
    says: /^A request to vote costs/,
    never: /now keep up|can answer/,
  },
]);
