// @module-tag slow
import { docker, dropFrom, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a firewall drops gossip',
    start: 'microservices',
    moves: ['!port-close node2 7946/udp', '!port-close node2 7946/tcp', 'wait 40'],
    says: /^A firewall on node2 blocks port 7946\/... and 7946\/.*as a result/,
    never: /Check that a service has that name/,
  },
  {
    name: 'gossip is blocked on a node that takes no part in a failing request',
    start: 'voting-app',
    moves: [
      docker('service scale -d redis=0'),
      'wait 9',
      docker('service scale -d redis=1'),
      '!port-close node4 4789/udp',
      '!port-close node5 7946/udp',
      '!port-close node5 7946/tcp',
      'wait 3',
    ],
    says: /A firewall on node5 blocks port 7946/,
    never: /Gossip is blocked on node5/,
  },
  {
    name: 'a node without gossip keeps backends that an update has replaced',
    moves: [
      '!port-close node5 7946/udp',
      '!port-close node5 7946/tcp',
      'wait 40',
      docker('service update -d --force web'),
      'wait 90',
    ],
    says: /requests to web .*Gossip is blocked on node5/,
    never: /cause is unknown/,
  },
  {
    name: 'the only task is replaced while gossip is blocked',
    start: 'microservices',
    moves: [
      '!port-close node3 7946/tcp',
      'wait 20',
      docker('service update -d --image embair/swarm-demo:customers-v2 demo_customers'),
      'wait 10',
    ],
    says: /^(?!.*customers:8080 fail\. Gossip is blocked).*blocks port 7946/s,
  },
  {
    name: 'the leader drops Raft from the other managers only',
    moves: [dropFrom('node1', 102, 'tcp', 2377), dropFrom('node1', 103, 'tcp', 2377), 'wait 3'],
    says: /A firewall on node1 blocks port 2377\/tcp from node2 and node3/,
  },
  {
    name: 'a rule for one worker does not explain the silence of another',
    moves: [dropFrom('node1', 105, 'tcp', 2377), 'node4: sudo iptables -P INPUT DROP', 'wait 1'],
    says: /A firewall on node1 blocks port 2377\/tcp from node5/,
    never: /hear from node4\. A firewall on node1/,
  },
  {
    name: 'a firewall rejects a published port',
    moves: ['node5: sudo iptables -I DOCKER-USER -p tcp --dport 80 -j REJECT', 'wait 30'],
    says: /^A firewall on node5 blocks port 80\/tcp\..*Requests to web are failing as a result/,
    never: /cause is unknown/,
  },
  ...['DROP', 'REJECT'].map((target) => ({
    name: `a node is promoted behind a rule with ${target}`,
    moves: [
      `node4: sudo iptables -A INPUT -p tcp --dport 2377 -j ${target}`,
      'wait 5',
      docker('node promote node4'),
      'wait 15',
    ],
    says: /^.*2377.*node4 cannot become a manager until/,
  })),
]);
