// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'requests were refused before the first of a new service’s tasks ran',
    moves: [
      docker('service rm web'),
      'wait 3',
      '!cable-cut node5',
      docker(
        'service create -d --name web -p 80:80 --replicas 5 nginx; for i in $(seq 25); do curl -sm1 node1 node2; sleep 0.05; done; true',
      ),
      'wait 1',
    ],
    says: /web has 4 of 5 tasks running/,
    neverShows: { code: 'requests-failing', figures: { reason: 'no backend' } },
  },
  {
    name: 'a node is Down, and its task is not replaced yet',
    moves: ['wait 0.2', '!link-quality node1 node2 loss=0.9', '!link-quality node1 node3 delayMs=8000', 'wait 40'],
    says: /web has 5 of 6 tasks running\./,
  },
  {
    name: 'only a manager with an outdated store runs',
    moves: ['!partition node3', 'wait 40', '!power-off node1', '!power-off node2', 'wait 60'],
    says: /Some tasks of web are not running/,
    never: /web has 2 of 6/,
  },
  {
    name: 'the only manager left has missed a scaling',
    moves: [
      '!power-off node1',
      'wait 60',
      docker('service scale -d web=2', 2),
      'wait 20',
      '!power-off node2',
      '!power-off node3',
      '!power-on node1',
      'wait 30',
    ],
    says: /Some tasks of web are not running/,
    never: /web has \d of 6 tasks running\. Without/,
  },
  {
    name: 'the successor of a frozen leader is lost',
    moves: [
      '!daemon-pause node1',
      'wait 60',
      docker('service scale -d web=9', 2),
      'wait 20',
      '!power-off node2',
      'wait 60',
    ],
    says: /web has \d of 9 tasks running.*node1 is marked Down/s,
  },
  {
    name: 'a node fails whose tasks may not restart',
    moves: [docker('service update -d --restart-condition none web'), 'wait 60', '!power-off node4', 'wait 1'],
    says: /restart condition is none/,
    never: /replaces no task/,
  },
  {
    name: 'a node fails with the task of a global service',
    moves: [
      docker('service rm web'),
      docker('service create -d --name mon --mode global nginx'),
      'wait 10',
      '!power-off node4',
      'wait 1',
    ],
    says: /not replaced elsewhere/,
    never: /replaces no task/,
  },
  {
    name: 'a drained task is slow to stop',
    moves: [
      docker('service create -d --name a --stop-grace-period 60s --replicas 5 alpine sleep 9999'),
      'wait 6',
      docker('node update --availability drain node4'),
      'wait 10',
    ],
    says: /a has 4 of 5 tasks running\./,
  },
  {
    name: 'a health check has a long start period',
    moves: [
      docker("service create -d --name a --health-cmd 'exit 1' --health-interval 2s --health-start-period 5m nginx"),
      'wait 150',
    ],
    says: /stay Starting until their health check passes/,
    never: /do not run yet/,
  },
  {
    name: 'a node fails beside a mistyped global service',
    moves: [
      docker('service create -d --name g --mode global nginx:1.26'),
      'wait 6',
      docker('service update -d --image nginx:typo g'),
      'wait 4',
      '!power-off node1',
      'wait 22',
    ],
    says: /g has 0 of 5 tasks running\./,
  },
  {
    name: 'a service starts beside a dead node that never ran it',
    start: 'voting-app',
    moves: [
      '!power-off node4',
      'wait 60',
      docker('service scale -d db=0'),
      'wait 15',
      docker('service scale -d db=1'),
      'wait 0.2',
    ],
    says: /db has 0 of 1 tasks running\. New tasks/,
  },
  {
    name: 'a node is drained just after another has died',
    moves: ['!power-off node4', 'wait 3', docker('node update --availability drain node5'), 'wait 1'],
    says: /web has 4 of 6 tasks running\./,
  },
  {
    name: 'the node with the new volume fails',
    start: 'voting-app',
    moves: [docker('node update --availability drain node3'), 'wait 25', '!power-off node4', 'wait 8'],
    says: /^(?!.*db\.1 now runs).*db has 0 of 1/s,
  },
  {
    name: 'a node fails that only had rejected tasks',
    moves: [docker('service update -d --image ngnix web'), 'wait 10', '!power-off node2', '!power-off node3', 'wait 5'],
    says: /web has 4 of 6 tasks running/,
  },
  {
    name: 'the quorum is lost in the gap of an update',
    moves: [
      docker('service update -d --image httpd --update-parallelism 3 web'),
      'wait 2',
      '!power-off node2',
      '!power-off node3',
      'wait 60',
    ],
    says: /web has 3 of 6 tasks running/,
  },
  {
    name: 'one node with a task is Down after leaving, and another is only silent',
    moves: [docker('swarm leave', 4), 'wait 11', '!power-off node2', 'wait 4'],
    says: /The leader replaces no task of node2 until/,
  },
  {
    name: 'a stuck update does not account for missing tasks',
    moves: [
      docker('service update -d --restart-delay 40s web'),
      'wait 60',
      docker('service update -d --force --update-parallelism 0 web'),
      '!power-off node4',
      'wait 30',
    ],
    says: /web has 4 of 6 tasks running/,
  },
  {
    name: 'a task that was started again by hand does not count as running',
    moves: [
      '!power-off node2',
      '!power-off node3',
      'wait 25',
      'node4: docker kill $(docker ps -q)',
      'wait 2',
      'node4: docker start $(docker ps -aq)',
      'wait 5',
    ],
    says: /web has 3 of 6 tasks running/,
  },
  {
    name: 'the only task left is paused',
    moves: [
      'node5: docker pause $(docker ps -q)',
      '!power-off node2',
      '!power-off node3',
      '!power-off node4',
      '!daemon-restart node1',
      'wait 30',
    ],
    says: /web has 0 of 6 tasks running\./,
    finding: { code: 'tasks-missing', figures: { running: 0 } },
  },
  {
    name: 'the next attempt has found the node with the image',
    moves: [
      docker('pull nginx', 4),
      docker('tag nginx myapp:1', 4),
      docker('service create -d --name app myapp:1'),
      'wait 14',
    ],
    says: /^app has 0 of 1 tasks running/,
  },
]);
