// @module-tag slow
import { testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

const LEADERLESS = ['!raft-hold', '!raft-tick 20', '!raft-drop-all', 'wait 80'];

testSentences([
  {
    name: 'a hold is not blamed on the network, and no timer is awaited',
    moves: LEADERLESS,
    says: /^Raft messages are held.*\nYou are holding the Raft messages/,
    never: /timer|2377|elections fail/,
  },
  {
    name: 'the time of a hold does not count as failed elections',
    moves: [...LEADERLESS, '!raft-timeout node2', '!raft-timeout node3', '!raft-drop-all', '!raft-release'],
    says: /^The swarm has no leader\. Running containers go on/,
    age: ['no-leader', 0],
  },
]);
