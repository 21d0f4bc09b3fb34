import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a follower that is timed out by hand unseats a healthy leader',
    moves: ['!raft-timeout node2', 'wait 2'],
    says: /^node2 has unseated the leader, node1\. You timed it out/,
    never: /heartbeat|came back/,
  },
  {
    name: 'a new cluster is forced beside a working manager',
    start: '5+0',
    moves: [
      ...[3, 4, 5].map((node) => `!power-off node${node}`),
      'wait 30',
      docker('swarm init --force-new-cluster'),
      'wait 1',
    ],
    says: /^node3, node4 and node5 are powered off, and node1 forced a new cluster/,
  },
  {
    name: 'a new cluster is forced on the only manager',
    start: '1+2',
    moves: [docker('swarm init --force-new-cluster'), 'wait 8'],
    says: /node1 now leads as the only manager/,
    phase: { outcome: { is: 'new-cluster' } },
    never: /the other managers/,
  },
  {
    name: 'a leader behind a firewall gives up on a node',
    moves: ['!port-close node1 2377/tcp', 'wait 38'],
    says: /Swarm marked node3 Down for a while/,
  },
  {
    name: 'a leader behind a firewall loses its majority',
    moves: ['!port-close node1 2377/tcp', 'wait 18'],
    says: /^node1 lost its majority, and stepped down as leader\. A firewall on node1/,
  },
  {
    name: 'lossy links cost the leader its majority',
    moves: [...[2, 3].map((node) => `!link-quality node1 node${node} loss=0.9`), 'wait 39'],
    says: /^node2 was elected leader after node1 lost its majority\. A slow or lossy link between node1 and/,
  },
  {
    name: 'slow disks cost the leader its majority',
    moves: [
      ...[2, 3].map((node) => `!disk-slow node${node} 30000`),
      docker('service scale -d web=7 || true'),
      docker('ps'),
      'wait 1',
    ],
    says: /^node1 lost its majority.* The slow disk of node\d/,
  },
  {
    name: 'the recap names the manager with the higher term',
    moves: ['!raft-timeout node2', 'wait 20'],
    says: /^node1 stepped down for node2's higher term, and was elected leader again/,
  },
  {
    name: 'after a handover, the nodes report in at once',
    moves: [docker('node demote node1', 2), 'wait 4'],
    says: /^node\d has taken over\. No node is Unknown any more/,
  },
  {
    name: 'a step-down is not told again between failed elections',
    moves: [
      ...[2, 3, 1].map((node) => `!disk-slow node${node} 9000`),
      'wait 1',
      docker('service scale -d web=7'),
      'wait 28',
    ],
    says: /^A majority of the managers is up, but has no leader/,
  },
]);
