// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

const create = (options: string): string => docker(`service create -d --name app ${options}`);
const SLEEPER = '--init alpine sleep 1d';
const breakAfter = (seconds: number): string[] => [
  'wait 9',
  docker(`service update -d --args "sh -c 'sleep ${seconds}; exit 1'" app`),
  'wait 120',
];
const SOCKET = '--mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock';

testSentences([
  {
    name: 'an update continues whatever fails',
    moves: [create(`--replicas 2 --update-failure-action continue ${SLEEPER}`), ...breakAfter(1)],
    says: /^.*keep exiting.*--update-failure-action continue/,
  },
  {
    name: 'the failure ratio prevents the rollback',
    moves: [
      create(`--replicas 2 --update-failure-action rollback --update-max-failure-ratio 1 ${SLEEPER}`),
      ...breakAfter(1),
    ],
    says: /^.*--update-max-failure-ratio 1/,
  },
  {
    name: 'tasks exit after the monitor period',
    moves: [create(`--update-failure-action rollback ${SLEEPER}`), ...breakAfter(20)],
    says: /^.*after the monitor period.*\n[\s\S]*docker service rollback app/,
  },
  {
    name: 'the rollback by hand ends the note',
    moves: [
      create(`--update-failure-action rollback ${SLEEPER}`),
      ...breakAfter(20),
      docker('service rollback -d app'),
      'wait 30',
    ],
    says: /^(?![\s\S]*monitor period)/,
  },
  {
    name: 'one killed task is not put down to the update',
    moves: [
      create(`--constraint node.hostname==node1 --update-failure-action rollback ${SLEEPER}`),
      'wait 9',
      docker('service update -q --force app'),
      'wait 20',
      docker('kill $(docker ps -qf name=app)'),
      'wait 20',
    ],
    says: /app/,
    neverShows: { code: 'setting-decided' },
  },
  {
    name: 'a new limit per node moves nothing',
    moves: [docker('service update -d --replicas-max-per-node 1 web'), 'wait 20'],
    says: /^The new placement of web has moved no task.*--replicas-max-per-node 1[\s\S]*docker service update --force web/,
  },
  {
    name: 'a preference names no label',
    moves: [create(`--replicas 4 --placement-pref spread=node.role ${SLEEPER}`), 'wait 20'],
    says: /^The placement preference of app had no effect/,
  },
  {
    name: 'stop-first does not wait for a long grace period',
    moves: [
      create('--stop-grace-period 10m alpine sleep 1d'),
      'wait 9',
      docker('service update -d --force app'),
      'wait 80',
    ],
    says: /^.*--stop-grace-period 10m[\s\S]*started before the old task had stopped/,
  },
  {
    name: 'a history limit deletes the evidence',
    moves: [docker('swarm update --task-history-limit 1'), create('alpine false'), 'wait 60'],
    says: /^.*--task-history-limit 1/,
  },
  {
    name: 'the command that a refused program is offered puts it on a manager',
    moves: [
      create(`--constraint node.role==worker ${SOCKET} traefik:v3.6 --providers.swarm=true`),
      'wait 20',
      docker('service update -q --constraint-rm node.role==worker --constraint-add node.role==manager app'),
    ],
    says: /^(?![\s\S]*cannot read the swarm)/,
  },
]);
