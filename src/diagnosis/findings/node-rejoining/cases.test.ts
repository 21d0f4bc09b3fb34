// @module-tag slow
import { testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'the only manager restarts',
    start: '1+2',
    moves: ['!daemon-restart node1'],
    says: /^node1 is back\. It still has its Raft log, a manager’s record/,
    phase: { is: 'returning', isOnlyManager: true },
  },
  {
    name: 'one of two isolated managers is reconnected',
    moves: ['!partition node1', '!partition node2', 'wait 40', '!links-mend node1', 'wait 5'],
    says: /node1/,
    never: /node4 is back|bring .*node4/,
  },
  {
    name: 'a worker waits for the quorum beside a later fault',
    moves: [
      '!power-off node2',
      '!power-off node3',
      'wait 25',
      '!daemon-restart node4',
      'wait 130',
      '!cable-cut node5',
      'wait 5',
    ],
    says: /node4 is back, and has not rejoined the swarm yet/,
  },
]);
