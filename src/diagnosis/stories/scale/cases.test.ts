import { expect } from 'vitest';
import { DATABASE, docker, LONG_JOB, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'long names of deployed services are counted',
    start: '1+2',
    moves: [
      "node1: echo 'services: {frontend: {image: nginx}, backend: {image: nginx}}' > stack.yml",
      'node1: docker stack deploy -c stack.yml polyglot-cloud-migration',
      'wait 10',
    ],
    says: /^2 services were deployed/,
  },
  {
    name: 'one command scales two services',
    start: 'voting-app',
    moves: [docker('service scale -d vote=4 worker=0'), 'wait 30'],
    says: /^vote and worker were scaled\. 2 new tasks started/,
  },
  {
    name: 'another service takes the port of one with a wrong target',
    moves: [
      docker('service update -d --publish-rm 80 --publish-add 80:8080 web'),
      'wait 50',
      docker('service rm web; docker service create -d --name site -p 80:80 nginx:1.26'),
      'wait 4',
    ],
    says: /^(?!.*port 8080).*site/s,
  },
  {
    name: 'scaling down removes a task on a dead node',
    moves: ['!power-off node4', docker('service scale -d web=2'), 'wait 1'],
    says: /removes 4 tasks/,
  },
  {
    name: 'the tasks of a job run',
    moves: [docker('service create -d --name j --mode replicated-job --replicas 3 alpine sleep 20'), 'wait 10'],
    phase: { running: 3 },
    says: /completed 0 of 3 tasks/,
  },
  {
    name: 'tasks on a dead node are among those that are scaled away',
    moves: [
      docker('service scale -d web=12'),
      'wait 20',
      '!power-off node5',
      docker('service scale -d web=2'),
      'wait 1',
    ],
    says: /removes 10 tasks/,
  },
  {
    name: 'the last task of a new service gets a node a minute late',
    moves: [
      docker('service create -d --name a --replicas 3 --replicas-max-per-node 1 --constraint node.role==worker nginx'),
      'wait 60',
      docker('node demote node3'),
      'wait 3',
    ],
    says: /^a is being deployed, and node3 was demoted\. a\.3 has started/,
  },
  {
    name: 'a service of the voting app is scaled',
    start: 'voting-app',
    moves: [docker('service scale -d vote=4'), 'wait 30'],
    says: /^vote was scaled from 2 to 4/,
  },
  {
    name: 'the task of a job runs on a disconnected node',
    moves: [LONG_JOB, 'wait 4', '!cable-cut node4', 'wait 25'],
    phase: { running: 5 },
    says: /One old container still runs/,
  },
  {
    name: 'a Pending task gets a node while another waits for its health check',
    moves: [
      'node1: cd examples/blog; docker stack deploy -c compose.yaml b',
      'wait 20',
      docker('node update --label-add storage=fast node4'),
      'wait 0.4',
    ],
    phase: { placements: expect.arrayContaining([{ task: 'b_db.1', node: 'node4' }]) },
    says: /^b_app and b_db are being deployed\. The scheduler places/,
  },
  {
    name: 'a service is scaled to 0 while a disconnected node runs its task',
    moves: ['!cable-cut node4', 'wait 20', docker('service scale -d web=0'), 'wait 5'],
    says: /^web was scaled.*because web has 0 replicas.*wants no tasks/s,
    phase: { outcome: { services: [{ from: 6, to: 0 }] } },
    finding: { code: 'scaled-to-zero' },
  },
  {
    name: 'the tasks of a global service are created with their nodes',
    moves: ['node1: (sleep 0.2; docker service create -d --name agent --mode global nginx) &', 'wait 0.14'],
    says: /The orchestrator creates 5 tasks of agent\. The scheduler picks a node/,
    phase: { is: 'created' },
  },
  {
    name: 'a service is scaled while its rollback is watched',
    moves: [
      docker('service update -d --image nginx:1.27 web'),
      'wait 1.5',
      docker('service rollback -d web'),
      'wait 4',
      docker('service scale -d web=5'),
      'wait 30',
    ],
    says: /web/,
    never: /is unfinished/,
  },
  {
    name: 'scaling down waits for the old task of a slot that is being updated',
    moves: [
      docker('service create -q --name s alpine sleep 9999'),
      docker('service update -d --update-order start-first --constraint-add node.labels.x==y s'),
      'wait 10',
      docker('service scale -d s=0'),
      'wait 15',
    ],
    phase: { seconds: 11 },
    says: /s was scaled from 1 to 0 replicas/,
  },
  {
    name: 'a health check has just passed',
    moves: [
      docker('service create -d --name hc --health-cmd true --health-interval 10s nginx'),
      'wait 10',
      ...Array(100).fill('wait 0.02'),
      'wait 8',
    ],
    says: /hc was deployed/,
    never: /waits for a health check.*pulls the image/s,
  },
  {
    name: 'a database is created again on its node',
    moves: [
      docker(`${DATABASE} --constraint node.hostname==node4 postgres:16`),
      'wait 30',
      docker('service rm db'),
      'wait 15',
      docker(`${DATABASE} --constraint node.hostname==node4 postgres:16`),
      'wait 30',
    ],
    says: /db was deployed/,
    never: /new volume|its data on \S+ is gone/,
  },
  {
    name: 'a list of tasks ends with a global service',
    moves: [
      `node1: printf 'services:\\n  api: {image: nginx, deploy: {replicas: 4}}\\n  logs: {image: nginx, deploy: {mode: global}}\\n' > s.yml; docker stack deploy -d -c s.yml s`,
      'wait 2',
    ],
    says: /s_api\.3 and 6 more have started/,
  },
  {
    name: 'a task without an address is not called Pending',
    moves: [
      docker('network create -d overlay --subnet 10.9.0.0/30 tiny'),
      docker('service create -d --name a --network tiny nginx'),
      'wait 2',
    ],
    says: /^The orchestrator creates a\.1\. A task is New until/,
  },
  {
    name: 'a service shrinks before its tasks run',
    moves: [
      docker('service create -d --name shop --replicas 4 --health-cmd true --health-interval 20s nginx'),
      'wait 3',
      docker('service scale -d shop=2'),
      'wait 21',
    ],
    says: /^shop was scaled from 4 to 2 replicas/,
  },
]);
