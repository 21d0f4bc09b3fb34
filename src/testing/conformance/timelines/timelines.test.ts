/** Timelines of the routing mesh that were recorded on Docker 28.5.2. experiment.ts gives the method. */
import { describe, expect, test } from 'vitest';
import { seeds } from '../../fixtures/seeds.ts';
import { type Experiment, runExperiment, type Step } from './experiment.ts';
import {
  dropsBackend,
  type Figure,
  fewestBackends,
  lastAffected,
  newLeader,
  nodeDown,
  replaced,
  replacedAfterDown,
  requests,
  staysDown,
  updated,
} from './figures.ts';

interface Recording extends Experiment {
  name: string;
  /** Each figure with its values in the real runs. */
  real: [Figure, ...number[]][];
}

const fault =
  (kind: 'power-off' | 'power-on' | 'cable-cut' | 'cable-mend' | 'daemon-restart', ...machines: string[]): Step =>
  (user) => {
    for (const machine of machines) user.fault({ kind, machine });
  };
const run =
  (host: string, ...commands: string[]): Step =>
  (user) =>
    user.ok(host, commands.join(' && '));
const drop = (protocol: string, port: number): string =>
  `sudo iptables -I INPUT -p ${protocol} --dport ${port} -j DROP`;

const update = run('node2', 'docker service update -d --force web');
const breakImage = run('node2', 'docker service update -d --no-resolve-image --image nginx:nope web');
const kill = run('node4', 'docker kill $(docker ps -q)');
const loseQuorum = fault('power-off', 'node1', 'node3');
const loseWorker = fault('power-off', 'node4');

const SLOW = '--container-label swarmscope.startup=2s';
const HEALTH = "--health-cmd 'wget -qO- 127.0.0.1' --health-interval 2s";
const START_FIRST = '--update-order start-first';
const ONE_ON_WORKER = '--replicas 1 --constraint node.role==worker';

const RECORDINGS: Recording[] = [
  {
    name: 'a worker loses power and returns',
    steps: { 0: loseWorker, 30: fault('power-on', 'node4') },
    duration: 40,
    real: [
      [dropsBackend(), 6.8, 5.3],
      [requests('late'), 8, 5],
      [requests('failed'), 0],
      [nodeDown, 11.2, 15.3],
      [replacedAfterDown, 16.7, 20.8],
    ],
  },
  {
    name: 'the leader loses power and returns',
    steps: { 0: fault('power-off', 'node1'), 55: fault('power-on', 'node1') },
    duration: 62,
    real: [
      [requests('late'), 8, 7, 7],
      [requests('failed'), 0],
      [lastAffected, 5.2, 5.8],
      [newLeader, 15.8, 14.2, 11.6],
      [nodeDown, 46.4, 44.4, 39],
      [replacedAfterDown, 51.9, 49.9, 44.5],
    ],
  },
  {
    name: 'a node is drained',
    steps: { 0: run('node2', 'docker node update --availability drain node4') },
    duration: 10,
    real: [
      [requests('failed'), 0],
      [replaced, 4, 4.1],
    ],
  },
  {
    name: 'one task of four is killed',
    steps: { 0: kill },
    duration: 10,
    real: [
      [requests('failed'), 1, 0],
      [replaced, 6, 5.9],
    ],
  },
  {
    name: 'the only task is killed',
    flags: ONE_ON_WORKER,
    steps: { 0: kill },
    duration: 10,
    real: [
      [requests('connection refused'), 29],
      [lastAffected, 6],
    ],
  },
  {
    name: 'a service is scaled down',
    steps: { 0: run('node2', 'docker service scale -d web=2') },
    duration: 6,
    real: [[requests('failed'), 0]],
  },
  {
    name: 'a stop-first update of tasks that listen after 2 s',
    flags: SLOW,
    steps: { 0: update },
    duration: 24,
    real: [
      [requests('connection refused'), 11],
      [lastAffected, 17.8],
      [updated, 21.1],
    ],
  },
  {
    name: 'a start-first update of tasks that listen after 2 s',
    flags: `${SLOW} ${START_FIRST}`,
    steps: { 0: update },
    duration: 12,
    real: [
      [requests('connection refused'), 7],
      [lastAffected, 4],
      [updated, 7.8],
    ],
  },
  {
    name: 'a stop-first update with a health check',
    flags: `${SLOW} ${HEALTH}`,
    steps: { 0: update },
    duration: 36,
    real: [
      [requests('failed'), 0],
      [updated, 29.8],
    ],
  },
  {
    name: 'a start-first update with a health check',
    flags: `${SLOW} ${HEALTH} ${START_FIRST}`,
    steps: { 0: update },
    duration: 22,
    real: [
      [requests('failed'), 0],
      [updated, 17],
    ],
  },
  {
    name: 'a stop-first update of one task',
    flags: '--replicas 1',
    steps: { 0: update },
    duration: 8,
    real: [
      [requests('connection refused'), 13],
      [lastAffected, 4.4],
    ],
  },
  {
    name: 'a start-first update of one task',
    flags: `--replicas 1 ${START_FIRST}`,
    steps: { 0: update },
    duration: 8,
    real: [[requests('failed'), 0]],
  },
  {
    name: 'port 4789 is closed for 20 s',
    steps: { 0: run('node4', drop('udp', 4789)), 20: run('node4', 'sudo iptables -F INPUT') },
    duration: 25,
    real: [
      [requests('timed out'), 16],
      [requests('late'), 9],
      [requests('timed out', 'node4'), 18, 19],
      [requests('late', 'node4'), 11, 12],
    ],
  },
  {
    name: 'port 7946 is closed',
    steps: { 0: run('node4', drop('udp', 7946), drop('tcp', 7946)) },
    duration: 70,
    real: [
      [dropsBackend(), 6.2, 5.4],
      [requests('failed'), 0],
      [fewestBackends('node4'), 4, 4],
    ],
  },
  {
    name: 'a worker is disconnected for 30 s',
    steps: { 0: fault('cable-cut', 'node4'), 30: fault('cable-mend', 'node4') },
    duration: 40,
    real: [
      [requests('late'), 8],
      [requests('failed'), 0],
      [nodeDown, 14.9],
      [dropsBackend('node4'), 25.5],
    ],
  },
  {
    name: "a worker's daemon restarts",
    steps: { 0: fault('daemon-restart', 'node4') },
    duration: 25,
    real: [
      [requests('failed'), 0],
      [replaced, 8.8, 9.1],
    ],
  },
  {
    name: 'two managers lose power',
    steps: { 0: loseQuorum },
    duration: 30,
    real: [
      [requests('affected'), 33, 33, 38],
      [requests('timed out'), 16, 14, 20],
      [lastAffected, 13.2, 15.6],
    ],
  },
  {
    name: 'a worker loses power 30 s after two managers',
    steps: { [-30]: loseQuorum, 0: loseWorker },
    duration: 30,
    real: [
      [dropsBackend(), 26.6, 25.6],
      [requests('timed out'), 49, 46],
    ],
  },
  {
    name: 'a worker loses power 60 s after two managers',
    steps: { [-60]: loseQuorum, 0: loseWorker },
    duration: 35,
    real: [
      [dropsBackend(), 5.6],
      [requests('late'), 13],
      [requests('failed'), 0],
    ],
  },
  {
    name: 'a worker loses power behind a VIP',
    throughVip: true,
    steps: { 0: loseWorker },
    duration: 25,
    real: [
      [requests('late'), 7],
      [requests('failed'), 0],
      [lastAffected, 5.1],
      [nodeDown, 14.2],
      [replacedAfterDown, 19.6],
    ],
  },
  {
    name: 'an update to a missing image continues',
    flags: '--replicas 3 --update-failure-action continue',
    steps: { 0: breakImage },
    duration: 25,
    real: [[staysDown, 8.4]],
  },
  {
    name: 'an update to a missing image pauses',
    flags: '--replicas 3',
    steps: { 0: breakImage },
    duration: 25,
    real: [[requests('failed'), 0]],
  },
  {
    name: 'a task with one restart attempt is killed twice',
    flags: `${ONE_ON_WORKER} --restart-max-attempts 1`,
    steps: { 0: kill, 10.5: kill },
    duration: 25,
    real: [
      [requests('failed'), 102],
      [staysDown, 10.7],
    ],
  },
];

describe.each(RECORDINGS)('$name', (recording) => {
  for (const seed of seeds(1))
    test(`seed ${seed}`, async () => {
      const timeline = await runExperiment(recording, seed);
      expect(requests('answered').of(timeline)).toBeGreaterThan(0);
      for (const [{ name, of, tolerance }, ...values] of recording.real) {
        const allowed = values.some((value) => value > 0) ? tolerance : 0;
        expect.soft(of(timeline), name).toBeGreaterThanOrEqual(Math.min(...values) - allowed);
        expect.soft(of(timeline), name).toBeLessThanOrEqual(Math.max(...values) + allowed);
      }
    });
});
