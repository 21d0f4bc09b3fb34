// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a job has used up its attempts',
    moves: [
      docker('service create -d --name j --mode replicated-job --restart-max-attempts 2 alpine false'),
      'wait 40',
    ],
    says: /^j on node3 is not restarted\. Its restart policy allows 2 attempts/,
  },
  {
    name: 'an unhealthy task exits with code 0 and is not restarted',
    moves: [
      docker('service create -d --name h --restart-condition on-failure --health-cmd false --health-interval 2s nginx'),
      'wait 20',
    ],
    says: /^h\.1 is not restarted\. Its restart condition is on-failure.*stopped it as unhealthy/s,
    never: /has finished with code 0/,
  },
  {
    name: 'all tasks of a job fail and may not restart',
    start: '3+2',
    moves: [
      docker('service create -d --name j --mode replicated-job --replicas 2 --restart-condition none alpine false'),
      'wait 20',
    ],
    says: /^2 tasks of j are not restarted/,
  },
  {
    name: 'one task of a global service is killed',
    moves: [
      docker('service create -d --name g --mode global --restart-condition none nginx'),
      'wait 6',
      docker('kill $(docker ps -qf name=^g)', 4),
      'wait 5',
    ],
    says: /^g on node4 is not restarted/,
  },
  {
    name: 'a server that restarts only on failure is stopped',
    moves: [
      docker('service create -d --name a --restart-condition on-failure nginx'),
      'wait 6',
      '{{host:a}}: docker stop $(docker ps -qf name=a.1)',
      'wait 5',
    ],
    says: /exit code 0 is no failure.*ended from outside.*--force a/,
    never: /replicated-job/,
  },
  {
    name: 'a task of an old spec is not restarted',
    moves: [
      docker('service update -d --restart-condition none web'),
      'wait 35',
      docker('service update -d --restart-condition any --update-delay 60s web'),
      'wait 10',
      '!power-off node5',
      'wait 30',
    ],
    says: /restart condition is none\. The task keeps the policy of the spec that it was created with\./,
  },
  {
    name: 'tasks that are not restarted have ended in different ways',
    moves: [
      docker('service update -d --restart-condition none web'),
      'wait 30',
      docker('kill $(docker ps -q)', 4),
      'wait 5',
      '!power-off node5',
      'wait 30',
    ],
    says: /tasks of web are not restarted\. Its restart condition is none\./,
    never: /tasks of web are not restarted.*ended from outside/,
  },
  {
    name: 'a rejected task is not tried again',
    moves: [docker('service create -d --name h --restart-condition none nginx:nope'), 'wait 20'],
    says: /h\.1 is not restarted.*No such image/,
  },
  {
    name: 'several tasks were rejected and are not restarted',
    moves: [docker('service create -d --name r2 --replicas 2 --restart-condition none nginx:nope'), 'wait 20'],
    says: /2 tasks of r2 are not restarted.*No such image/,
  },
]);
