// @module-tag slow
import { docker, ROLLED_BACK_TYPO, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'one of two replacements finds no node',
    start: 'blog',
    moves: [docker('node update --availability drain node2'), 'wait 2'],
    says: /places blogstack_app\.1 on node1\. Only some of the new tasks find a node/,
    never: /places each/,
  },
  {
    name: 'a drain skips the restart delay',
    moves: [docker('node update --availability drain node4'), 'wait 1'],
    says: /wait for the old ones to stop/,
    never: /restart delay/,
  },
  {
    name: 'a drain meets a task that waits to start',
    moves: [...ROLLED_BACK_TYPO, docker('node update --availability drain node2'), 'wait 30'],
    phase: { delayed: ['web.4'] },
    says: /A task that waits to start on node2 may stay.*One of its tasks has not ended yet/s,
    never: /stops web\.4/,
  },
]);
