import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a lost task is replaced by one of a paused update',
    moves: [docker('service update -d --image ngnix web'), 'wait 2', '!power-off node4', 'wait 45'],
    says: /^The update of web is paused.* web runs only 4 of 6 tasks/,
  },
  {
    name: 'a task that is cut off runs beside its replacement',
    moves: ['!partition node4', 'wait 40'],
    says: /^.* web\.\d runs twice, because the leader cannot stop the old copy on node4/,
  },
  {
    name: 'of several, the database is named',
    start: 'voting-app',
    moves: ['!partition node3 node4 node5', 'wait 70'],
    says: /^.* db\.1 and other tasks run twice/,
  },
  {
    name: 'a powered-off node runs no copy',
    moves: ['!power-off node4', 'wait 40'],
    says: /^All services run normally/,
    never: /twice/,
  },
  {
    name: 'a frozen node runs no copy',
    moves: ['!daemon-pause node4', 'wait 40'],
    says: /^The swarm carries on/,
    never: /twice/,
  },
  {
    name: 'the copy stops when its node is back',
    moves: ['!partition node4', 'wait 40', '!links-mend node4', 'wait 40'],
    says: /^node4 has rejoined(?!.*twice)/,
  },
  {
    name: 'a task is killed after the quorum was lost',
    moves: [
      'clients 0',
      '!power-off node2',
      '!power-off node3',
      'wait 40',
      docker('kill $(docker ps -q)', 4),
      'wait 2',
    ],
    says: /^.* web\.\d has died on node4, and only a leader could replace it/,
  },
]);
