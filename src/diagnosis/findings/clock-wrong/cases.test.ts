// @module-tag slow
import { testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a clock is wrong without harm',
    moves: ['!clock-jump node4 3600'],
    says: /The clock of node4 is 3600 s ahead/,
  },
  {
    name: 'a fast clock on the leader misses only the agent of a manager',
    moves: ['!clock-rate node1 5', 'wait 40'],
    says: /clock of node1/,
    never: /is unreachable/,
  },
  ...['node1 10', 'node4 0.1'].map((fault) => ({
    name: `a clock runs at a wrong rate: ${fault}`,
    moves: [`!clock-rate ${fault}`, 'wait 60'],
    says: /^The clock of node\d runs at/,
    never: /heartbeats stopped reaching|does not rebalance/,
  })),
]);
