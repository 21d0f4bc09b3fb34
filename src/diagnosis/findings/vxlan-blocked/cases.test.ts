// @module-tag slow
import { docker, dropFrom, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'overlay traffic uses another port',
    start: 'blank',
    moves: [
      docker('swarm init --data-path-port 7777 --advertise-addr 192.168.99.101'),
      '!port-close node1 4789/udp',
      '!port-close node1 7777/udp',
      'wait 3',
    ],
    says: /blocks port 7777\/udp\. That port carries overlay traffic/,
    never: /4789/,
  },
  {
    name: 'two managers accept port 2377 and no replies',
    moves: [
      ...['node2', 'node3'].map(
        (node) => `${node}: sudo iptables -A INPUT -p tcp --dport 2377 -j ACCEPT; sudo iptables -P INPUT DROP`,
      ),
      'wait 30',
    ],
    says: /A firewall on node2 blocks/,
    never: /no quorum|quorum is lost/,
  },
  {
    name: 'a rule drops VXLAN from one node',
    moves: [dropFrom('node4', 105, 'udp', 4789), 'wait 5'],
    says: /A firewall on node4 blocks port 4789\/udp from node5\..*overlay traffic/,
  },
]);
