import { docker, joinSwarm, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

testSentences([
  {
    name: 'a network is in use by a service on another node',
    moves: [
      docker('network create -d overlay n'),
      docker('service create -d --name a --network n --constraint node.hostname==node4 nginx'),
      'wait 15',
      docker('network rm n; true'),
    ],
    says: /the service a uses it/,
    offers: /docker service inspect --pretty a/,
  },
  {
    name: 'a failed docker run leaves its container behind',
    moves: [docker('run -d -p 80:80 --name site nginx; true')],
    says: /Port 80 was taken.*left a container, remove it/,
  },
  {
    name: 'a removed manager tries to leave',
    moves: [
      '!power-off node3',
      'wait 30',
      docker('node demote node3'),
      docker('node rm node3'),
      '!power-on node3',
      'wait 9',
      docker('swarm leave', 3),
    ],
    says: /failed on node3\. .*still believes that it is a manager/,
    never: /still counts towards the quorum/,
  },
  {
    name: 'a host name stands for two nodes',
    moves: [
      docker('swarm leave', 5),
      docker('swarm join --token {{worker-token}} node1:2377', 5),
      'wait 30',
      `${docker('node rm node5')}; true`,
    ],
    says: /^docker node rm failed on node1\. Several nodes are named node5/,
  },
  {
    name: 'a node that is off is removed too early',
    moves: ['!power-off node4', `${docker('node rm node4')}; true`],
    says: /A failed node is marked Down by itself/,
  },
  {
    name: 'a disconnected manager is asked',
    moves: ['!cable-cut node2', 'wait 30', `${docker('node ls', 2)}; true`],
    says: /node2 is out of contact with the leader.*Run the command on another manager/s,
    never: /Wait for the election/,
  },
  {
    name: 'a manager wants to leave while another is off',
    moves: ['!power-off node3', 'wait 30', `${docker('swarm leave', 2)}; true`],
    says: /First bring back the missing managers/,
  },
  {
    name: 'a cut-off manager wants to leave',
    moves: ['!cable-cut node3', 'wait 30', docker('swarm leave; true', 3), 'wait 1'],
    says: /would not learn of a demotion/,
  },
  {
    name: 'no election can succeed for a refused command',
    moves: [docker('swarm leave -f', 2), docker('swarm leave -f', 3), 'wait 30', docker('node ls; true'), 'wait 1'],
    says: /docker node ls failed.*Restore the quorum first\.$/m,
  },
  {
    name: 'a command that only reads times out',
    moves: ['!power-off node1', docker('node ls; true', 2), 'wait 1'],
    says: /docker node ls failed on node2/,
    never: /may take effect/,
  },
  {
    name: 'a host is still trying a wrong address',
    start: 'blank',
    moves: [
      docker('swarm init'),
      '!power-off node3',
      docker('swarm join --token {{worker-token}} node3:2377; true', 2),
      docker('swarm join --token {{worker-token}} node1:2377; true', 2),
    ],
    says: /node2 is still trying to join/,
  },
  {
    name: 'a removed node is no misspelling of another',
    start: '1+1',
    moves: [docker('node rm -f node2'), 'wait 5', docker('node promote node2; true')],
    says: /The swarm has no node named node2\./,
    never: /did you mean/,
  },
  {
    name: 'the last manager of a swarm without a quorum wants to leave',
    start: '2+1',
    moves: [docker('swarm leave -f', 2), 'wait 30', `${docker('swarm leave')} || true`],
    says: /docker swarm leave failed on node1.*demote it first\. Restore the quorum first\.$/,
  },
  {
    name: 'a write fails when its leader steps down',
    moves: ['!power-off node2', '!power-off node3', `${docker('service scale web=10')} || true`],
    says: /docker service scale failed on node1\. No leader confirmed the change, but it may take effect/,
  },
  {
    name: 'a token cannot be read during an election',
    moves: ['!power-off node1', 'wait 3', `${docker('swarm join-token worker', 2)} || true`],
    says: /join-token failed on node2.*Repeat the command/s,
    never: /may take effect/,
  },
  {
    name: 'a swarm command runs on the laptop',
    start: 'laptop',
    moves: ['laptop: docker-machine create m1', 'm1: docker swarm init', 'wait 3', 'laptop: docker node ls'],
    says: /run the command on a manager, such as m1\..*docker-machine env m1/,
  },
  {
    name: 'a host leaves that is in no swarm',
    start: 'blank',
    moves: [docker('swarm init'), 'wait 2', docker('swarm leave --force; true', 2)],
    says: /node2 is not in a swarm, so there is nothing to leave/,
    never: /on a manager/,
  },
  {
    name: 'a swarm command runs outside a swarm that has no leader',
    moves: ['!power-off node1', 'wait 3', docker('swarm leave', 4), docker('node ls; true', 4)],
    says: /run the command on a manager, such as node2/,
  },
  {
    name: 'the last manager is asked for a second swarm',
    moves: ['!power-off node2', '!power-off node3', 'wait 40', docker('swarm init')],
    says: /leaving deletes its copy.*--force-new-cluster/,
  },
  {
    name: 'a returning manager does not know the leader yet',
    moves: ['!partition node2', 'wait 60', '!links-mend node2', 'wait 1', docker('node ls; true', 2)],
    says: /docker node ls/,
    never: /Wait for the election/,
  },
  {
    name: 'with autolock, a second init is not told to force a cluster',
    moves: [
      docker('swarm update --autolock=true'),
      '!power-off node2',
      '!power-off node3',
      'wait 40',
      docker('swarm init; true'),
    ],
    says: /one swarm at a time/,
    never: /add --force-new-cluster/,
  },
  {
    name: 'a command goes to a second swarm',
    moves: [docker('swarm leave', 4), docker('swarm init', 4), `${docker('service scale web=3', 4)}; true`, 'wait 1'],
    says: /node4 is in a separate swarm, which the page does not show/,
    never: /Use the whole name/,
  },
  {
    name: 'the name of a service is taken for that of a container',
    moves: [docker('logs web; true')],
    says: /web is a service, not a container/,
  },
  {
    name: 'a stack needs the name of an existing network',
    moves: [
      docker('network create -d overlay app_default'),
      "node1: printf 'services:\\n  web:\\n    image: nginx\\n' > s.yml; docker stack deploy -c s.yml app; true",
    ],
    says: /declares it as external/,
  },
  {
    name: 'a name differs from an existing one only in case',
    moves: [docker('service create -d --name WEB nginx')],
    says: /A service named web already exists/,
  },
  {
    name: 'a command that changed nothing is not said to have failed in part',
    moves: [docker('service rm wbe'), 'wait 1'],
    says: /wbe was not found/,
    never: /was accepted/,
  },
  {
    name: 'the ID of a task is taken for that of a container',
    moves: [docker('logs $(docker service ps -q -f name=web.1 web); true')],
    says: /That is the ID of the task web\.1, not of its container/,
  },
  ...['node3', 'nodee1'].map((address) => ({
    name: `a join finds no manager at ${address}`,
    start: 'blank',
    moves: [docker('swarm init'), joinSwarm('worker', address)],
    says: /docker swarm join failed on node2\. node2 could not connect to that address/,
  })),
  ...['service rm web wbe', 'service scale -d web=3 wbe=2'].map((command) => ({
    name: `docker ${command} fails in part`,
    moves: [docker(command), 'wait 1'],
    says: /wbe was not found.* At least one of its changes was accepted\./,
  })),
]);
