// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'Docker gives an error that has no rule',
    moves: [docker('network create -d overlya n')],
    says: /^docker network create failed on node1\. Docker says: “plugin "overlya" not found”/,
  },
  {
    name: 'a program fails',
    moves: ['node1: sh -c "exit 3"'],
    says: /^The command failed on node1\. Its exit status is 3/,
  },
  { name: 'the next line succeeds', moves: ['node1: sh -c "exit 3"', 'node1: ls'], says: /^A swarm of/ },
  { name: 'grep finds nothing', moves: ['node1: echo a | grep b'], says: /^A swarm of/ },
  { name: 'a story is moving', moves: ['!power-off node5', 'node1: sh -c "exit 3"'], says: /^node5 is powered off/ },
]);
