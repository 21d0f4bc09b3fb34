// @module-tag slow
import { docker, ROLLED_BACK_TYPO, testSentences, UPDATE } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'the quorum is lost during an update',
    moves: [
      docker('service update -d --image nginx:1.27 --update-delay 10s web'),
      'wait 8',
      '!power-off node2',
      '!power-off node3',
      'wait 60',
    ],
    says: /The update of web waits for a leader/,
    never: /being updated(?!, and node2 is powered off)/,
  },
  {
    name: 'an update that changes the port is stuck',
    moves: [docker('service update -d --publish-rm 80 --publish-add 8080:80 web'), '!power-off node4', 'wait 60'],
    says: /The update of web is stuck/,
    never: /health check/,
  },
  {
    name: 'a rollback waits for a dead node',
    moves: [
      docker('service update -d --image nginx:1.27 web'),
      'wait 40',
      docker('service rollback -d web'),
      'wait 2',
      '!power-off node4',
      'wait 50',
    ],
    says: /The rollback of web is stuck/,
  },
  {
    name: 'a mistyped update waits for a dead node',
    moves: ['!power-off node2', docker('service update -d --image nginx:typo web'), 'wait 100'],
    says: /The update of web is stuck/,
  },
  {
    name: 'the node of a start-first task is drained while the old task runs',
    start: 'blog',
    moves: [
      docker('service update -d --image student/blog-app:v2 blogstack_app'),
      'wait 2',
      docker('node update --availability drain node1'),
      'wait 15',
    ],
    says: /blogstack_app/,
    never: /All tasks of blogstack_app are replaced/,
  },
  {
    name: 'an update is repeated while it runs',
    moves: [docker('service update -d --update-delay 10s --image nginx:1.27 web'), 'wait 6', UPDATE, 'wait 30'],
    says: /The update of web is unfinished\. A later command has cleared its status/,
    never: /No task was replaced/,
  },
  {
    name: 'a stuck update is repeated',
    moves: ['!power-off node4', UPDATE, 'wait 40', UPDATE, 'wait 30'],
    says: /The update of web is stuck/,
  },
  {
    name: 'a global service is rolled back from a constraint that no node met',
    start: '1+2',
    moves: [
      docker('service create -d --name a --mode global nginx'),
      'wait 8',
      docker('service update -d --constraint-add node.labels.x==1 a'),
      'wait 20',
      docker('service rollback -d a'),
      'wait 20',
    ],
    says: /^The rollback of a has no task to replace/,
  },
  {
    name: 'an update replaces all tasks at once',
    moves: [docker('service update -d --update-parallelism 0 --image httpd web'), 'wait 1'],
    says: /web is being updated/,
    phase: { is: 'updating', done: 0, tasks: [1, 2, 3, 4, 5, 6].map((slot) => `web.${slot}`) },
  },
  {
    name: 'a slow update gets stuck',
    moves: [
      docker('service update -d --image nginx:1.27 --update-delay 120s web'),
      'wait 124',
      '!power-off node4',
      'wait 25',
    ],
    says: /The update of web is stuck/,
    age: ['update-running', 13],
  },
  {
    name: 'an update waits for a leader',
    moves: [UPDATE, 'wait 8', '!power-off node2', '!power-off node3', 'wait 30'],
    says: /waits for a leader/,
    age: ['update-running', 30],
  },
  {
    name: 'an update is rolled back long after it began',
    moves: [
      docker(
        'service update -d --update-failure-action rollback --health-cmd false --health-interval 20s --rollback-delay 20s --update-monitor 200s web',
      ),
      'wait 66',
    ],
    says: /being rolled back/,
    age: ['update-running', 2],
  },
  {
    name: 'a repeated update awaits a removed node',
    moves: [
      docker('service update -d --image httpd web'),
      'wait 1',
      docker('service update -d --image httpd web'),
      'wait 0.1',
      '!power-off node2',
      'wait 40',
      docker('node demote node2'),
      docker('node rm -f node2'),
      'wait 60',
    ],
    says: /The update of web is unfinished/,
  },
  {
    name: 'a lost node during a rollback',
    moves: [...ROLLED_BACK_TYPO, '!power-off node5', 'wait 25'],
    says: /web is being rolled back/,
  },
]);
