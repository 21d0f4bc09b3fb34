// @module-tag slow
import { docker, join, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

const create = (options: string): string => docker(`service create -d --name app ${options}`);
const SLEEPER = '--init alpine sleep 1d';

testSentences([
  {
    name: 'a replacement waits for a long restart delay',
    moves: [create(`--restart-delay 10m alpine sh -c 'sleep 9; exit 1'`), 'wait 40'],
    says: /^.*only after 10 min \(--restart-delay 10m\)/,
  },
  {
    name: 'the tasks of a lost node wait for it too',
    moves: [docker('service update -q --restart-delay 3m web'), '!power-off node5', 'wait 60'],
    says: /^.*--restart-delay 3m/,
  },
  {
    name: 'an update sleeps between its batches',
    moves: [docker('service update -d --force --update-delay 1h web'), 'wait 30'],
    says: /^The update of web is waiting\. Swarm waits for 60 min after each batch/,
  },
  {
    name: 'a rollback has a delay of its own',
    moves: [
      docker('service update -q --force --rollback-delay 5m web'),
      docker('service update -d --force web'),
      'wait 40',
      docker('service rollback -d web'),
      'wait 30',
    ],
    says: /^The rollback of web is waiting.*--rollback-delay 5m/,
  },
  {
    name: 'an update is monitored for long',
    moves: [docker('service update -d --force --update-parallelism 0 --update-monitor 30m web'), 'wait 60'],
    says: /^.*monitors the new tasks for 30 min/,
  },
  {
    name: 'a new service is verified for long',
    moves: [`${docker(`service create -q --name app --update-monitor 5m ${SLEEPER}`)} &`, 'wait 40'],
    says: /^docker service create is waiting.*--update-monitor 5m/,
  },
  {
    name: 'the first health check is far away, and the user does something else',
    moves: [
      create(`--health-cmd true --health-interval 10m ${SLEEPER}`),
      'wait 20',
      docker('node update --label-add a=b node2'),
      'wait 200',
    ],
    says: /^.*first health check only after 10 min/,
  },
  {
    name: 'a request finds no task, because none has been checked',
    moves: [
      create('-p 81:80 --health-cmd true --health-interval 10m nginx'),
      'wait 20',
      'node1: curl -s localhost:81; true',
      'wait 3',
    ],
    says: /^.*--health-interval 10m/,
  },
  {
    name: 'a start period hides failing checks',
    moves: [create(`--health-cmd false --health-start-period 1h ${SLEEPER}`), 'wait 60'],
    says: /^.*--health-start-period 1h/,
  },
  {
    name: 'a health check hangs',
    moves: [create(`--health-cmd 'sleep 1d' --health-interval 2s --health-timeout 20m ${SLEEPER}`), 'wait 60'],
    says: /^.*--health-timeout 20m/,
  },
  {
    name: 'a broken task has many retries left',
    moves: [
      create(
        `--health-cmd 'test ! -e /tmp/x' --health-interval 5s --health-retries 100 alpine sh -c 'sleep 9; touch /tmp/x; sleep 1d'`,
      ),
      'wait 60',
    ],
    says: /^.*about 8 min.*--health-retries 100/,
  },
  {
    name: 'a dead node is given a long time',
    moves: [docker('swarm update --dispatcher-heartbeat 5m'), 'wait 10', '!power-off node5', 'wait 60'],
    says: /^.*Down only after 15 min of silence \(--dispatcher-heartbeat 5m\)/,
  },
  {
    name: 'a node is lost during an update, and its tasks wait for the restart delay',
    moves: [docker('service update -d --restart-delay 10m web'), 'wait 20', '!power-off node4', 'wait 60'],
    says: /^.*node4.*--restart-delay 10m/,
  },
  {
    name: 'a dead node is given a long time, and another is drained',
    moves: [
      docker('swarm update --dispatcher-heartbeat 10m'),
      'wait 20',
      '!power-off node4',
      docker('node update --availability drain node5'),
      'wait 60',
    ],
    says: /^node4 .*node5.* 30 min of silence \(--dispatcher-heartbeat 10m\)/,
  },
  {
    name: 'a job runs one task at a time',
    moves: [create(`--mode replicated-job --replicas 4 --max-concurrent 1 ${SLEEPER}`), 'wait 60'],
    says: /^.*--max-concurrent 1/,
  },
  {
    name: 'a command waits for a node that is Down, until its entry is removed',
    moves: [
      create(`--mode global ${SLEEPER}`),
      'wait 5',
      '!power-off node5',
      'wait 30',
      `${docker('service update -q app')} &`,
      'wait 9',
      docker('node rm node5'),
      'wait 15',
      'node1: test -z "$(jobs | grep Running)"',
    ],
    says: /^(?![\s\S]*is waiting)/,
  },
  {
    name: 'a command waits for a global service that no node suits',
    moves: [
      `${docker(`service create -q --name app --mode global --constraint node.hostname==x ${SLEEPER}`)} &`,
      'wait 20',
    ],
    says: /docker service create is still waiting for the tasks of app/,
  },
  {
    name: 'the defaults are no long waits',
    moves: [create(`--health-cmd true ${SLEEPER}`), '!power-off node1', 'wait 70'],
    says: /node1/,
    neverShows: { code: 'long-wait' },
  },
  {
    name: 'a task of a second swarm is stopping',
    moves: [
      docker('swarm leave', 5),
      docker('swarm init', 5),
      docker('service create -d --name z alpine sleep 999', 5),
      'wait 8',
      docker('service update -d --force z', 5),
      'wait 6',
    ],
    says: /z\.1\S* on node5 has not exited/,
    never: /The removed task/,
  },
  {
    name: 'the task of a removed service is slow to stop beside its namesake',
    moves: [
      docker('service create -d --name s alpine sleep 1d'),
      'wait 6',
      docker('service rm s'),
      docker('service create -d --name s alpine sleep 1d'),
      'wait 5',
    ],
    says: /The removed task s\.1 on node\d has not exited on SIGTERM/,
  },
  {
    name: 'a shell keeps the stop signal from its server',
    moves: [
      docker('service create -q --name s redis sh -c redis-server'),
      docker('service update -d --force s'),
      'wait 7',
    ],
    says: /has not exited on SIGTERM.*The signal went to the shell/s,
  },
  {
    name: 'a rotation waits for a node that is Down',
    moves: ['!power-off node5', 'wait 20', docker('swarm ca --rotate -d'), 'wait 60'],
    says: /The rotation of the root certificate cannot finish without node5.*Bring node5 back/,
  },
  {
    name: 'a rotation waits for the old entry of a host',
    moves: [
      docker('swarm leave', 5),
      'wait 20',
      docker('swarm ca --rotate -d'),
      'wait 9',
      join('worker', 5),
      'wait 30',
    ],
    says: /cannot finish while an old entry of node5 remains/,
    never: /Bring node5 back/,
  },
  {
    name: 'a demotion would cost the quorum',
    moves: ['!disk-full node2', 'wait 5', docker('node demote node1'), 'wait 40'],
    says: /The demotion of node1 has not taken effect\..*node2 is Unreachable/,
  },
]);
