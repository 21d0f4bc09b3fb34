// @module-tag slow
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'the firewall opens after a long loss of the quorum',
    moves: ['!port-close node3 2377/tcp', '!power-off node2', 'wait 120', '!port-open node3 2377/tcp', 'wait 0.2'],
    says: /have not elected a leader/,
    never: /elections fail/,
  },
  {
    name: 'a leader has lost its majority and does not know yet',
    moves: ['!port-close node1 2377/tcp', 'wait 1'],
    says: /node1 still acts as leader/,
    never: /has no leader/,
  },
  {
    name: 'a manager is removed during an election',
    moves: [
      '!partition node4 node1',
      'wait 45',
      '!links-mend node4 node1',
      'wait 15',
      '!machine-remove node5',
      'wait 6',
      '!machine-remove node2',
      'wait 6',
    ],
    says: /The swarm has no leader/,
    never: /node2 was removed.*\n.*still waits for.*\n.*node2 was removed/,
  },
  {
    name: 'an election after an unseating takes several rounds',
    moves: ['!partition node1 node4', 'wait 50', '!links-mend node1', 'wait 25'],
    says: /leader/,
    never: /has unseated[\s\S]*The election for term[\s\S]*has unseated/,
  },
  {
    name: 'a majority is back, and has not elected a leader',
    moves: ['!partition node1 node4', 'wait 60', '!power-off node2', 'wait 30', '!links-mend node1 node4', 'wait 3'],
    says: /have not elected a leader since the last repair/,
  },
  {
    name: 'a manager returns that has missed two promotions',
    moves: [
      '!power-off node2',
      docker('node promote node4 node5'),
      'wait 20',
      '!power-off node1',
      '!power-off node3',
      '!power-on node2',
      'wait 100',
    ],
    says: /node2 has missed a change of the managers, and does not know node4 and node5/,
    never: /still waits for node2|port 2377(?! there)|next random timeout/,
  },
]);
