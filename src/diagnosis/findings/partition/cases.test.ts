// @module-tag slow
import { testSentences, WEB } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'one end of a cut link is off',
    moves: ['!link-cut node4 node5', '!power-off node5', 'wait 1'],
    says: /link from node4 to node5 is cut\. Only that direction is cut/,
    finding: { code: 'partition', figures: { isOneWay: true } },
  },
  {
    name: 'a manager is cut off from the managers alone',
    moves: ['!link-cut node1 node2', '!link-cut node1 node3', 'wait 5'],
    says: /cut off node1\..*no majority of the managers/,
  },
  {
    name: 'a worker is cut off',
    moves: ['!partition node4', 'wait 40'],
    says: /cut off node4\..*no majority of the managers/,
  },
  {
    name: 'one direction of a link is cut',
    moves: ['!link-cut node4 node5'],
    says: /^The link from node4 to node5 is cut/,
  },
  {
    name: 'the only manager of a stack is disconnected',
    start: 'microservices',
    moves: ['!cable-cut node1', 'wait 12'],
    says: /node1 is disconnected/,
    never: /name is unknown/,
  },
  {
    name: 'a daemon restarts beside a cut link',
    start: 'microservices',
    moves: ['!link-cut node2 node3', 'wait 60', '!daemon-stop node1', 'wait 40', '!daemon-start node1', 'wait 15'],
    says: /link from node2 to node3 is cut/,
    never: /Gossip does not cross/,
  },
  {
    name: 'a link that is cut one way may pass nothing the other way either',
    moves: ['!link-cut node4 node5', '!power-off node5', 'wait 40'],
    says: /link from node4 to node5 is cut\. Only that direction is cut, but a connection needs both/,
    finding: { code: 'partition', figures: { isOneWay: true } },
  },
  {
    name: 'no command is offered on a host that is off',
    moves: ['!link-cut node4 node5', '!link-cut node5 node4', '!power-off node4', 'wait 30'],
    says: /node4 and node5/,
    offers: /^(?!.*ping)/s,
  },
  {
    name: 'a swarm of one node is disconnected',
    start: '1+0',
    moves: [...WEB, '!cable-cut node1', 'wait 20'],
    says: /^node1 is disconnected\. Requests to web fail, because every task of web is cut off/,
  },
  {
    name: 'a restarted manager is ahead in its term behind a link that stays cut',
    moves: [
      '!daemon-restart node2',
      'wait 13',
      '!link-cut node1 node2',
      'wait 37',
      '!power-off node3',
      'wait 4',
      '!power-on node3',
      'wait 12',
    ],
    says: /node1 to node2 is cut/,
    never: /Restored links|Some links to .* are restored/,
  },
  {
    name: 'a leader that is cut off is asked to scale just before another is elected',
    moves: ['!partition node1 node4', 'wait 8', 'node1: timeout 1 docker service scale -d web=10 || true', 'wait 10'],
    says: /cut off/,
    never: /was scaled|is being scaled/,
  },
]);
