/**
 * The moves that bring about each wait and each decision. They are not in the test's file, which is not type-checked,
 * so that the compiler asks for a case for each new kind.
 */
import type { Outcome } from '../../../protocol/decision.ts';
import type { WaitReason } from '../../../protocol/wait.ts';

/** A number is a pause in seconds, `!NODE` powers a node off, and anything else is run on node1. */
export type Move = string | number;

export const create = (options: string): string => `docker service create -d --name app ${options}`;
export const update = (options: string): string => `docker service update -d ${options} app`;
const failAfter = (seconds: number): string => `--args "sh -c 'sleep ${seconds}; exit 1'"`;
export const SLEEPER = '--init alpine sleep 1d';
const STUBBORN = 'alpine sleep 1d';
const LABELS = 'docker node update --label-add disk=ssd node2; docker node update --label-add disk=hdd node3';

/** The moves, the setting, and the whole length in seconds if there is a deadline. */
type WaitCase = [moves: Move[], setting: string | null, seconds: number | null];

/** The cases of `findings/long-wait` bring about the blocked demotions, and `tcp-backoff.test.ts` that wait. */
export const WAITS: Record<Exclude<WaitReason, 'demotion' | 'last-manager' | 'tcp-backoff'>, WaitCase> = {
  'restart-delay': [[create('--restart-delay 2m alpine false'), 10], 'restart-delay 2m', 120],
  'old-task': [[create(`--stop-grace-period 5m ${STUBBORN}`), 5, update('--force'), 5], 'stop-grace-period 5m', 60],
  'new-task': [
    [create(SLEEPER), 5, update('--constraint-add node.hostname==none'), 9],
    'update-order stop-first',
    null,
  ],
  'update-turn': [[create(`--replicas 3 ${STUBBORN}`), 5, update('--force'), 3], 'update-parallelism 1', null],
  'update-delay': [
    [create(`--replicas 2 --rollback-delay 90s ${SLEEPER}`), 5, update('--force'), 20, update('--rollback'), 9],
    'rollback-delay 1m30s',
    90,
  ],
  'update-monitor': [[create(`--update-monitor 1h ${SLEEPER}`), 5, update('--force'), 9], 'update-monitor 1h', 3600],
  'job-turn': [
    [create(`--mode replicated-job --replicas 3 --max-concurrent 1 ${SLEEPER}`), 5],
    'max-concurrent 1',
    null,
  ],
  allocation: [
    ['docker network create -d overlay --subnet 10.9.0.0/29 n', create(`--network n --replicas 9 ${SLEEPER}`), 5],
    null,
    null,
  ],
  'eligible-node': [[create(`--reserve-memory 900G ${SLEEPER}`), 5], 'reserve-memory 900G', null],
  heartbeat: [['docker swarm update --dispatcher-heartbeat 5m', 10, '!node3', 30], 'dispatcher-heartbeat 5m', 900],
  'root-rotation': [['!node3', 20, 'docker swarm ca --rotate -d', 9], null, null],
  'image-pull': [[create('nginx'), 0.3], null, 0.5],
  'first-check': [[create(`--health-cmd true --health-interval 15m ${SLEEPER}`), 9], 'health-interval 15m', 900],
  'check-result': [
    [create(`--health-cmd 'sleep 999' --health-interval 1s --health-timeout 5m ${SLEEPER}`), 9],
    'health-timeout 5m',
    300,
  ],
  'start-period': [
    [create(`--health-cmd false --health-start-period 10m ${SLEEPER}`), 20],
    'health-start-period 10m',
    600,
  ],
  'health-retries': [
    [create(`--health-cmd false --health-interval 2s --health-retries 101 ${SLEEPER}`), 9],
    'health-retries 101',
    200,
  ],
  'stop-grace': [[`docker run -d --name box ${STUBBORN}`, 'docker stop -t 99 box >/dev/null &', 5], 't 99', 99],
  convergence: [[`docker service create -q --name app --reserve-cpu 99 ${SLEEPER} >/dev/null 2>&1 &`, 9], null, null],
  'down-node': [
    [create(`--mode global ${SLEEPER}`), 5, '!node3', 30, 'docker service update app >/dev/null 2>&1 &', 9],
    null,
    null,
  ],
  verification: [
    [`docker service create -q --name app --update-monitor 5m ${SLEEPER} >/dev/null 2>&1 &`, 20],
    'update-monitor 5m',
    300,
  ],
};

export const DECISIONS: Record<Outcome, [moves: Move[], setting: string, defeats?: true]> = {
  restarted: [[create('alpine false'), 5], 'restart-condition any'],
  delayed: [[create('alpine false'), 5], 'restart-delay 5s'],
  'not-restarted': [[create('--restart-max-attempts 1 alpine false'), 15], 'restart-max-attempts 1'],
  'attempts-not-counted': [
    [create('--restart-max-attempts 1 --restart-window 2s alpine false'), 20],
    'restart-window 2s',
    true,
  ],
  'started-beside-old': [
    [create(`--stop-grace-period 5m ${STUBBORN}`), 5, update('--force'), 70],
    'stop-grace-period 5m',
    true,
  ],
  'job-retried': [
    [
      create(
        `--mode replicated-job --replicas 2 --restart-condition none -e N={{.Task.Slot}} alpine sh -c 'sleep $N; false'`,
      ),
      9,
    ],
    'restart-condition none',
    true,
  ],
  batched: [
    [create(`--replicas 2 --update-parallelism 0 ${SLEEPER}`), 5, update('--force'), 1],
    'update-parallelism 0',
  ],
  'stopped-first': [[create(SLEEPER), 5, update('--force'), 1], 'update-order stop-first'],
  'started-first': [[create(SLEEPER), 5, update('--force --update-order start-first'), 1], 'update-order start-first'],
  'nothing-to-update': [[create(SLEEPER), 5, update(''), update(''), 1], 'force'],
  'not-moved': [
    [create(`--replicas 6 ${SLEEPER}`), 5, update('--replicas-max-per-node 1'), 2],
    'replicas-max-per-node 1',
    true,
  ],
  paused: [[create(SLEEPER), 5, update(failAfter(1)), 12], 'update-failure-action pause'],
  'rolled-back': [
    [create(`--update-failure-action rollback ${SLEEPER}`), 5, update(failAfter(1)), 12],
    'update-failure-action rollback',
  ],
  'failure-ignored': [
    [create(`--update-failure-action continue ${SLEEPER}`), 5, update(failAfter(1)), 12],
    'update-failure-action continue',
    true,
  ],
  'failure-tolerated': [
    [create(`--update-max-failure-ratio 1 ${SLEEPER}`), 5, update(failAfter(1)), 12],
    'update-max-failure-ratio 1',
    true,
  ],
  'failure-unmonitored': [
    [create(`--update-failure-action rollback ${SLEEPER}`), 5, update(failAfter(9)), 20],
    'update-monitor 5s',
    true,
  ],
  'nothing-to-undo': [[create('--update-failure-action rollback alpine false'), 5], 'update-failure-action rollback'],
  'nodes-excluded': [[create(`--constraint 'node.role != manager' ${SLEEPER}`), 2], 'constraint node.role != manager'],
  spread: [
    [LABELS, create(`--constraint node.role==worker --placement-pref spread=node.labels.disk ${SLEEPER}`), 2],
    'placement-pref spread=node.labels.disk',
  ],
  'unlabelled-share': [
    [LABELS, create(`--replicas 3 --placement-pref spread=node.labels.disk ${SLEEPER}`), 2],
    'placement-pref spread=node.labels.disk',
    true,
  ],
  'preference-ignored': [
    [LABELS, create(`--placement-pref spread=node.labels.dsk ${SLEEPER}`), 2],
    'placement-pref spread=node.labels.dsk',
    true,
  ],
  evicted: [
    [create(`--replicas 3 ${SLEEPER}`), 5, 'docker node update --availability drain node2', 2],
    'availability drain',
  ],
  'marked-down': [['!node3', 20], 'dispatcher-heartbeat 5s'],
  'history-pruned': [
    ['docker swarm update --task-history-limit 1', create('alpine false'), 9],
    'task-history-limit 1',
    true,
  ],
  'marked-unhealthy': [[create(`--health-cmd false --health-interval 1s ${SLEEPER}`), 9], 'health-retries 3'],
  'killed-after-grace': [[create(STUBBORN), 5, update('--force'), 15], 'stop-grace-period 10s'],
  'out-of-memory': [[create('--limit-memory 8M -e MYSQL_ROOT_PASSWORD=x mysql:8'), 9], 'limit-memory 8M'],
  'api-refused': [
    [
      create(
        '--constraint node.role==worker --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock traefik:v3.6 --providers.swarm=true',
      ),
      9,
    ],
    'constraint node.role==worker',
    true,
  ],
};
