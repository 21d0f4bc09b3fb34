// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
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
]);
