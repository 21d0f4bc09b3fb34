/** Sentences that are true of one fault and false beside a second. Each case reads the caption and the whole problem list. */
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { wordsOf } from '../../../content/words/findings/finding-words.ts';
import { CaptionReader } from '../../fixtures/ui/caption-reader.ts';

const docker = (command, node = 1) => `node${node}: docker ${command}`;
const WEB = [docker('service create -d --name web --replicas 3 -p 80:80 nginx'), 'clients 2', 'wait 10'];
const reboot = (node, off = 40) => [`!power-off ${node}`, `wait ${off}`, `!power-on ${node}`];

/** `says` is on the page at the end. `never` is in no caption on the way, and not in the list at the end. */
const CASES = [
  {
    name: 'a drained node returns',
    moves: [docker('node update --availability drain node5'), ...reboot('node5'), 'wait 6'],
    says: /gets no tasks while it is drained/,
    never: /new tasks can go there/,
  },
  {
    name: 'a manager returns with a full disk',
    moves: ['!disk-full node3', ...reboot('node3'), 'wait 6'],
    says: /node3 is Ready again, but takes no part in Raft/,
    never: /as a worker|can take new tasks|new tasks (can )?go there/,
  },
  { name: "a worker's disk is full", moves: ['!disk-full node4'], says: /is full/, never: /manager stops/ },
  {
    name: 'a node returns that a constraint rules out',
    moves: [docker('service update -d --constraint-add node.role==manager web'), ...reboot('node5', 60), 'wait 6'],
    says: /node5 has rejoined/,
    never: /Scale a service up/,
  },
  {
    name: 'two managers have left',
    moves: [docker('swarm leave -f', 2), docker('swarm leave -f', 3), 'wait 45'],
    says: /cannot come back by itself/,
    never: /recovers once/,
  },
  {
    name: 'of three missing managers, only one can return',
    start: '5+0',
    moves: ['!power-off node2', ...[3, 4, 5].map((node) => docker('swarm leave -f', node)), 'wait 45'],
    says: /Too few managers can return/,
    never: /Bring back enough|recovers once/,
  },
  {
    name: 'a manager without its Raft log returns to a swarm without a quorum',
    moves: ['!disk-lost node2 raft', '!power-off node3', 'wait 40', '!power-on node2', 'wait 20'],
    says: /node2 has lost its Raft log.*docker-machine start node3/,
    never: /still has its Raft log|A manager is starting/,
  },
  {
    name: 'the only manager loses its Raft log',
    start: '1+2',
    moves: ['!disk-lost node1 raft', 'wait 5', '!power-on node1', 'wait 30'],
    says: /node1 has lost its Raft log.*Restore a backup/,
    never: /A manager is starting|manager that is left/,
  },
  {
    name: 'a node fails whose tasks may not restart',
    moves: [docker('service update -d --restart-condition none web'), 'wait 60', '!power-off node4', 'wait 1'],
    says: /restart condition is none/,
    never: /replaces the tasks/,
  },
  {
    name: 'a node fails with the task of a global service',
    moves: [
      docker('service rm web'),
      docker('service create -d --name mon --mode global nginx'),
      'wait 10',
      '!power-off node4',
      'wait 1',
    ],
    says: /not replaced elsewhere/,
    never: /replaces the tasks/,
  },
  {
    name: 'a node leaves and founds its own swarm',
    moves: [docker('swarm leave', 5), docker('swarm init', 5), 'wait 1'],
    says: /node5 has left the swarm/,
    never: /has joined/,
  },
  {
    name: 'a manager is removed while it is off',
    moves: [
      '!power-off node3',
      'wait 30',
      docker('node demote node3'),
      docker('node rm node3'),
      '!power-on node3',
      'wait 9',
    ],
    says: /Run docker swarm leave --force on node3/,
  },
  {
    name: 'requests failed while a locked manager restarted',
    moves: [docker('swarm update --autolock=true'), '!daemon-restart node2', 'wait 8'],
    says: /on port 80 fail\. node2 is locked/,
    never: /is not running/,
  },
  {
    name: 'requests reach a node that has just booted',
    moves: [...reboot('node1', 3), 'wait 5'],
    says: /on port 80 fail\. node1 is back, but has no overlay network/,
  },
  {
    name: "a manager fails while another's firewall drops Raft",
    moves: ['!port-close node3 2377/tcp', 'wait 10', '!power-off node2', 'wait 45'],
    says: /no quorum.*A firewall on node3 drops port 2377/,
    never: /quorum holds|waits for the vote/,
  },
  {
    name: 'the firewall opens after a long loss of the quorum',
    moves: ['!port-close node3 2377/tcp', '!power-off node2', 'wait 120', '!port-open node3 2377/tcp', 'wait 0.2'],
    says: /has no leader/,
    never: /elections fail/,
  },
  {
    name: 'a manager fails while the link between the others loses everything',
    moves: ['!link-quality node1 node3 loss=1', '!power-off node2', 'wait 1'],
    says: /node2 is powered off/,
    never: /quorum holds/,
  },
  {
    name: "a worker's link loses packets",
    moves: ['!link-quality node1 node5 loss=0.9', 'wait 1'],
    says: /loses 90%/,
    never: /Raft/,
  },
  {
    name: 'one end of a cut link is off',
    moves: ['!link-cut node4 node5', '!power-off node5', 'wait 1'],
    says: /link from node4 to node5 is cut/,
    never: /both sides keep running/,
  },
  {
    name: 'the quorum is lost during an update',
    moves: [
      docker('service update -d --image nginx:1.27 --update-delay 10s web'),
      'wait 8',
      '!power-off node2',
      '!power-off node3',
      'wait 60',
    ],
    says: /The update of web waits for a leader/,
    never: /being updated/,
  },
  {
    name: 'a program exits because it cannot reach another',
    moves: [
      docker('network create -d overlay back'),
      docker('service create -d --name db --network back --replicas 0 nginx'),
      docker('service create -d --name app --network back alpine wget -q db'),
      'wait 30',
    ],
    says: /app\.1 keeps exiting.*request to db had just failed/,
  },
  {
    name: 'a published service has no task',
    moves: [docker('service update -d --image nginx:nosuch --update-parallelism 0 web'), 'wait 40'],
    says: /web has no running task, so no node accepts its port/,
    never: /not published/,
  },
  {
    name: 'the quorum is lost while the overlay network is blocked',
    moves: ['!port-close node4 4789/udp', '!power-off node2', '!power-off node3', 'wait 40'],
    says: /no quorum/,
    never: /keep serving/,
  },
  {
    name: 'a node fails during a global job',
    moves: [
      docker('service create -d --name scan --mode global-job alpine sleep 30'),
      'wait 5',
      '!power-off node4',
      'wait 30',
    ],
    says: /4 tasks completed.*no result from node4/,
  },
  {
    name: 'a task fails on a node that is then cut off',
    moves: [
      docker('service update -d --health-cmd "test ! -f /tmp/sick" --health-interval 2s web'),
      'wait 70',
      docker('exec $(docker ps -q | head -1) touch /tmp/sick', 4),
      '!cable-cut node4',
      'wait 30',
    ],
    says: /node4 is marked Down/,
    never: /no tasks to reschedule/,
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
    name: 'a remedy needs the quorum',
    moves: [docker('swarm leave -f', 2), '!power-off node3', 'wait 45'],
    says: /Restore the quorum first\. Run docker node demote/,
  },
  {
    name: 'an update that changes the port is stuck',
    moves: [docker('service update -d --publish-rm 80 --publish-add 8080:80 web'), '!power-off node4', 'wait 60'],
    says: /The update of web is stuck/,
    never: /health check/,
  },
  {
    name: 'a node loses the last manager that it could reach',
    moves: ['!link-cut node4 node1', '!link-cut node4 node2', 'wait 60', '!power-off node3', 'wait 25'],
    says: /marked Down (after|within) 1\d s/,
    never: /after 7\d s/,
  },
  {
    name: 'a manager is cut off from the managers alone',
    moves: ['!link-cut node1 node2', '!link-cut node1 node3', 'wait 5'],
    says: /node1 reaches no manager that is part of a majority/,
  },
  {
    name: 'a program lacks one service, and has reached another again',
    start: 'voting-app',
    moves: [docker('service scale -d db=0'), '!cable-cut node4', 'wait 40'],
    says: /Its request to db had just failed/,
    never: /cannot reach redis/,
  },
  {
    name: 'a name is gone with the only node that ran its task',
    start: 'voting-app',
    moves: [docker('service scale -d db=0'), '!cable-cut node4', 'wait 15'],
    says: /to redis:6379 fail\. node4 is disconnected/,
    never: /Check the name/,
  },
  {
    name: 'a returning manager brings back the quorum',
    moves: ['!power-off node3', '!power-off node2', 'wait 40', '!power-on node2', 'wait 15'],
    says: /node2 has rejoined as a follower\. \d tasks? runs? there/,
    never: /marks them all/,
  },
  {
    name: 'scaling down removes a task on a dead node',
    moves: ['!power-off node4', docker('service scale -d web=2'), 'wait 1'],
    says: /removes 4 tasks, among them/,
  },
  {
    name: 'an update pauses although every task runs',
    moves: [
      '!partition node4 node5',
      docker('service update -d --image nginx:1.27 --update-parallelism 6 web'),
      'wait 40',
      '!links-mend node4 node5',
      'wait 15',
    ],
    says: /is paused.*If all its tasks run/,
  },
  {
    name: 'the only manager is off',
    start: '1+2',
    moves: ['!power-off node1', 'wait 40'],
    says: /docker-machine start node1/,
    never: /manager that is left/,
  },
  {
    name: 'a slow disk costs the leader',
    moves: ['!disk-slow node2 20000', '!power-off node3', docker('service scale -d web=8'), 'wait 120'],
    says: /^The disk of node2 takes 20000 ms/,
    never: /2377/,
  },
  {
    name: 'a leader has lost its majority and does not know yet',
    moves: ['!port-close node1 2377/tcp', 'wait 1'],
    says: /node1 still acts as leader/,
    never: /has no leader/,
  },
  {
    name: 'one task of a new service was placed on a dead node',
    moves: ['!power-off node4', docker('service create -d --name w2 --replicas 5 nginx'), 'wait 14.2'],
    says: /^The scheduler places w2\.\d on node\d\./,
  },
  {
    name: 'a called service is removed',
    start: 'voting-app',
    moves: [docker('service rm redis'), 'wait 60'],
    says: /Check that a service has that name/,
  },
  {
    name: 'the only manager is disconnected',
    start: '1+2',
    moves: ['!cable-cut node1', 'wait 40'],
    says: /node2 is marked Down\. The only manager is disconnected/,
    never: /Check that node2 is on/,
  },
  {
    name: "the leader's fast clock marks working managers Down",
    moves: ['!clock-rate node1 10', 'wait 30'],
    says: /is marked Down/,
    never: /have stopped|one failure fewer|still runs? there.*no tasks to reschedule/,
  },
  {
    name: 'an update also adds replicas',
    moves: [docker('service update -d --image nginx:1.27 --replicas 10 web'), 'wait 40'],
    says: /6 tasks were replaced and now run nginx:1\.27\. 4 tasks were added/,
    never: /replacing.*web\.(9|10)/,
  },
  {
    name: 'a firewall drops gossip',
    start: 'microservices',
    moves: ['!port-close node2 7946/udp', '!port-close node2 7946/tcp', 'wait 40'],
    says: /^A firewall on node2 drops port 7946.*as a result/,
    never: /Check that a service has that name/,
  },
  {
    name: 'a service without replicas also has a closed port',
    moves: ['!port-close node4 80/tcp', 'wait 20', docker('service scale -d web=0'), 'wait 60'],
    says: /on port 80 fail\. web is scaled to 0/,
  },
  {
    name: 'a health check fails because the database is gone',
    start: 'blog',
    moves: ['!power-off node2', 'wait 120'],
    says: /unhealthy.*First find out why it cannot reach/,
  },
  {
    name: 'a node returns within a second',
    moves: [...reboot('node4', 5), 'wait 12'],
    says: /node4 has rejoined/,
    never: /client request/,
  },
  {
    name: 'a job has used up its attempts',
    moves: [
      docker('service create -d --name j --mode replicated-job --restart-max-attempts 2 alpine false'),
      'wait 40',
    ],
    says: /^j\.0 has ended, and is not restarted\. Its restart policy allows 2 attempts/,
  },
  {
    name: 'a constraint has moved a task away from its volume',
    moves: [
      docker('service create -d --name v --mount src=dat,dst=/data --constraint node.hostname==node4 redis'),
      'wait 20',
      docker('exec $(docker ps -qf name=v.1) touch /data/f', 4),
      docker('service update -d --constraint-rm node.hostname==node4 --constraint-add node.hostname==node5 v'),
      'wait 20',
    ],
    says: /First remove any constraint that rules out node4/,
  },
  {
    name: 'a worker has rejoined before its manager unseats the leader',
    moves: ['!partition node1 node4', 'wait 71', '!links-mend node1 node4', 'wait 45'],
    says: /node1 has unseated the leader/,
    never: /node4 is back, and has not rejoined/,
  },
  ...['!link-clog node1 node2', '!link-quality node1 node2 delayMs=4000'].map((fault) => ({
    name: `requests time out after ${fault}`,
    moves: [fault, 'wait 20'],
    says: /Requests to web have failed as a result/,
    never: /cause is unknown|did not respond/,
  })),
  {
    name: 'a node fails beside a wrong target port',
    moves: [
      docker('service create -d --name w2 -p 81:8080 --replicas 2 nginx'),
      'wait 10',
      '!power-off node4',
      'wait 8',
    ],
    says: /port 81 fail\. They arrive, but no program listens/,
  },
  {
    name: 'a frozen node misses an update',
    moves: [
      '!daemon-pause node4',
      'wait 30',
      docker('service update -d --image nginx:1.27 web'),
      'wait 20',
      'node1: for i in 1 2 3 4 5 6; do curl -s -m 1 node4; done; true',
      'wait 4',
    ],
    says: /port 80 fail\. The Docker daemon on node4 is frozen\. It has missed/,
    never: /update of web is unfinished/,
  },
  ...['node1 10', 'node4 0.1'].map((fault) => ({
    name: `a clock runs at a wrong rate: ${fault}`,
    moves: [`!clock-rate ${fault}`, 'wait 60'],
    says: /^The clock of node\d runs at/,
    never: /managers cannot see|no tasks to reschedule|does not rebalance/,
  })),
  {
    name: 'a clock is wrong without harm',
    moves: ['!clock-jump node4 3600'],
    says: /The clock of node4 is 3600 s ahead/,
  },
  {
    name: 'a firewall opens for a node that is Down',
    moves: ['!port-close node1 2377/tcp', 'wait 90', '!port-open node1 2377/tcp'],
    says: /node1 is marked Down\. The fault has been repaired/,
    never: /managers cannot see/,
  },
  {
    name: 'the task of a global service ends on a paused node',
    moves: [
      docker('service create -d --name g --mode global nginx'),
      'wait 10',
      docker('node update --availability pause node4'),
      docker('kill $(docker ps -qf name=^g)', 4),
      'wait 15',
    ],
    says: /node4 is paused\..* g has no task there/,
  },
  ...['machine-remove {{host:v}}', 'disk-lost {{host:v}} everything'].map((fault) => ({
    name: `a volume is destroyed by ${fault}`,
    moves: [
      docker('service create -d --name v --mount src=dat,dst=/data --constraint node.role==worker redis'),
      'wait 20',
      `!${fault}`,
      'wait 40',
    ],
    says: /with a new, empty volume named dat\. Whatever it had stored on node\d is gone/,
    never: /manager has to be demoted/,
  })),
  {
    name: 'a worker is cut off',
    moves: ['!partition node4', 'wait 40'],
    says: /node4 reaches no manager that is part of a majority/,
  },
  {
    name: 'nothing runs while the only manager is out',
    start: '1+2',
    moves: [
      docker('service create -d --name web nginx'),
      'wait 10',
      '!power-off {{host:web}}',
      '!daemon-stop node1',
      'wait 30',
    ],
    says: /The swarm has no quorum.*No task is running/,
  },
  {
    name: 'a job goes on after its attempts are used up',
    moves: [
      docker(
        "service create -d --name j --mode replicated-job --replicas 3 --restart-max-attempts 1 alpine sh -c 'sleep 5; false'",
      ),
      'wait 40',
    ],
    says: /job j/,
    never: /\d{2}\.\d {2}A swarm of 5 nodes/,
  },
  {
    name: 'the tasks of a job run',
    moves: [docker('service create -d --name j --mode replicated-job --replicas 3 alpine sleep 20'), 'wait 10'],
    says: /completed 0 of 3 tasks\. 3 tasks are running/,
  },
  {
    name: 'a mildly slow link makes requests time out',
    moves: ['!link-quality node2 node4 delayMs=500', 'wait 60'],
    says: /port 80 fail\. The link between node2 and node4 delays/,
    never: /cause is unknown/,
  },
  {
    name: 'a worker has rejoined before the only manager fails',
    start: '1+2',
    moves: ['!daemon-restart node2', 'wait 20', '!power-off node1', 'wait 5'],
    says: /node1 is powered off/,
    never: /has not rejoined/,
  },
  {
    name: 'the only manager is disconnected and its disk fills up',
    start: '1+0',
    moves: [
      ...WEB,
      '!cable-cut node1',
      '!disk-full node1',
      'node1: timeout 5 docker service scale -d web=4; true',
      'wait 30',
    ],
    says: /accepts no changes\. Swarm mode on node1 has stopped with an error/,
  },
  {
    name: 'a swarm of one node is disconnected',
    start: '1+0',
    moves: [...WEB, '!cable-cut node1', 'wait 20'],
    says: /^node1 is disconnected\..*Requests to web have failed/,
  },
  {
    name: 'a new cluster is forced under autolock',
    start: '2+1',
    moves: [
      docker('swarm update --autolock=true'),
      'wait 15',
      `${docker('swarm init --force-new-cluster')}; true`,
      'wait 25',
    ],
    says: /^With 1 of 2 managers in contact/,
  },
  {
    name: 'another service holds a host port',
    start: '1+1',
    moves: [
      docker('service create -d --name g --mode global -p mode=host,target=80,published=80 nginx'),
      'wait 10',
      docker('service create -d --name web -p mode=host,target=80,published=80 nginx'),
      'wait 5',
    ],
    says: /g publishes the same port/,
    never: /routing mesh/,
  },
  {
    name: 'a node returns after a global job has finished without it',
    moves: [
      docker('service create -d --name j --mode global-job alpine sleep 40'),
      'wait 5',
      '!power-off node5',
      'wait 60',
      '!power-on node5',
      'wait 20',
    ],
    says: /node5 has rejoined/,
    never: /is stuck|finished in (?!4\d s)/,
  },
  {
    name: 'a job waits for nothing but a dead node',
    moves: [
      docker('service create -d --name j --mode replicated-job --replicas 5 alpine sleep 30'),
      'wait 5',
      '!power-off node5',
      'wait 60',
    ],
    says: /stuck at 4 of 5/,
    never: /stuck at [0-3]/,
  },
  {
    name: 'a manager is reconnected after a long time',
    moves: ['!cable-cut node1', 'wait 300', '!cable-mend node1', 'wait 125'],
    says: /node1 is marked Down\. The fault has been repaired/,
    never: /it was alone/,
  },
  {
    name: 'a failed health check rolls an update back',
    moves: [
      docker(
        'service update -d --update-failure-action rollback --health-cmd false --health-interval 2s --health-retries 1 web',
      ),
      'wait 20',
    ],
    says: /was rolled back in \d+.s\. A new task failed its health check/,
  },
  {
    name: 'a global service is updated',
    moves: [
      docker('service create -d --name g --mode global nginx'),
      'wait 10',
      docker('service update -d --force g'),
      'wait 2',
    ],
    says: /Now replacing a task of g/,
  },
  ...[['!disk-lost node2 everything', '!power-on node2'], [docker('swarm leave -f', 2)], ['!machine-remove node2']].map(
    (loss) => ({
      name: `one of two managers is off, and the other is lost: ${loss[0]}`,
      start: '2+1',
      moves: ['!power-off node1', 'wait 20', ...loss, 'wait 30'],
      says: /Missing: node1 and node2.*Too few managers can return/,
      never: /quorum of 1|last manager is gone/,
    }),
  ),
  {
    name: 'a task moves twice',
    moves: [
      docker('service create -d --name db --mount src=data,dst=/data redis'),
      'wait 10',
      ...[1, 2].flatMap(() => [docker('node update --availability drain {{host:db}}'), 'wait 20']),
    ],
    says: /its data stayed on node\d and node\d.*only what was written there/,
  },
  {
    name: 'the only suitable node is paused and was full',
    start: '1+1',
    moves: [
      docker('service create -d --name web --replicas 3 --constraint node.role==worker --reserve-cpu 1 nginx'),
      'wait 10',
      docker('node update --availability pause node2'),
      docker('service update -d --force web'),
      'wait 60',
    ],
    says: /No constraint rules out node2, but it is not available.*activate it/,
    never: /--label-add/,
  },
  {
    name: "the ingress network's MTU is too large",
    moves: ['!mtu node4 1000'],
    says: /While no service publishes a port, remove ingress.*--ingress/,
  },
  {
    name: 'a constraint takes a global service off the workers',
    moves: [
      docker('service create -d --name g --mode global nginx'),
      'wait 10',
      docker('service update -d --constraint-add node.role==manager g'),
      'wait 8',
    ],
    says: /2 tasks are no longer wanted/,
    never: /No task had to be replaced/,
  },
  {
    name: 'a removed node keeps a container',
    moves: ['!daemon-pause node5', 'wait 40', docker('node rm node5'), '!daemon-resume node5', 'wait 60'],
    says: /node5 was removed from the swarm.*One old container still runs there/,
  },
  {
    name: 'two nodes are powered off together',
    moves: ['!power-off node4', '!power-off node5'],
    says: /^node4 and node5 are powered off/,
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
    name: 'an unhealthy task exits with code 0 and is not restarted',
    moves: [
      docker('service create -d --name h --restart-condition on-failure --health-cmd false --health-interval 2s nginx'),
      'wait 20',
    ],
    says: /^h\.1 has ended, and is not restarted\. Its restart condition is on-failure.*stopped it as unhealthy/,
    never: /has finished with code 0/,
  },
  {
    name: 'only one link of a partition is restored',
    moves: ['!partition node4', 'wait 30', '!link-mend node4 node1', '!link-mend node1 node4'],
    says: /^Restored links bring node4 back in contact.*Other links are still cut/,
    never: /The links to node4 are restored/,
  },
  {
    name: 'the only manager is reconnected',
    start: '1+2',
    moves: ['!cable-cut node1', 'wait 40', '!cable-mend node1'],
    says: /^The links to node2 and node3 are restored/,
    never: /node1 is back/,
  },
  {
    name: 'the only manager restarts',
    start: '1+2',
    moves: ['!daemon-restart node1'],
    says: /^node1 is back/,
    never: /looks for the leader/,
  },
  {
    name: 'a gateway waits for a service behind a small MTU',
    start: 'microservices',
    moves: ['!mtu node2 600', 'wait 30'],
    says: /demo_api-gateway waits for a request of its own/,
    never: /cause is unknown/,
  },
  {
    name: 'a cut link between services is repaired',
    start: 'microservices',
    moves: ['!link-cut node3 node2', 'wait 40', '!link-mend node3 node2', 'wait 20'],
    says: /A swarm of/,
    never: /cause is unknown/,
  },
  {
    name: 'a node that is off is removed too early',
    moves: ['!power-off node4', `${docker('node rm node4')}; true`],
    says: /A failed node is marked Down by itself/,
  },
  {
    name: 'a manager has left a swarm of two',
    start: '2+0',
    moves: [docker('swarm leave -f', 2), 'wait 30'],
    says: /After a new cluster has been forced/,
    never: /node demote/,
  },
  {
    name: "the leader's clock makes it refuse a certificate",
    moves: ['!clock-jump node1 10000000', '!daemon-restart node4', 'wait 45'],
    says: /node4 is marked Down\. .*expired certificate.*The clock of node1 is wrong/,
    never: /has not rejoined/,
  },
  {
    name: 'a drained node leaves and joins again',
    moves: [
      docker('node update --availability drain node4'),
      'wait 10',
      docker('swarm leave', 4),
      docker('swarm join --token {{worker-token}} node1:2377', 4),
      'wait 30',
    ],
    says: /^(?!.*node4 is drained).*its old entry remains/s,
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
    name: 'one of two swarms loses its leader',
    moves: [docker('swarm leave', 4), docker('swarm init', 4), 'wait 30', '!power-off node1', 'wait 5'],
    says: /separate swarms/,
    never: /has no services yet/,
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
    says: /^node1 has forced a new cluster/,
  },
  {
    name: 'requests time out while two links are bad',
    start: 'voting-app',
    moves: ['!link-quality node3 node4 loss=0.5', '!link-quality node1 node2 delayMs=3000', 'wait 30'],
    says: /vote on port 80 fail\. Several links are degraded/,
  },
  {
    name: 'a node is cut off while the leader drops its port',
    moves: ['!partition node4', '!port-close node1 2377/tcp', 'wait 1'],
    says: /no working leader/,
  },
  {
    name: 'the labelled node returns as a new node',
    start: 'blog',
    moves: [
      '!disk-lost node2 everything',
      '!power-on node2',
      'wait 30',
      docker('swarm join --token {{worker-token}} node1:2377', 2),
      'wait 30',
    ],
    says: /--label-add/,
    never: /Suitable but Down/,
  },
  {
    name: 'one direction of a link is cut',
    moves: ['!link-cut node4 node5'],
    says: /^The link from node4 to node5 is cut/,
  },
  {
    name: 'a partition follows an unrelated cut',
    moves: ['!link-cut node4 node5', '!partition node3', 'wait 45'],
    says: /cut off node3.*One other link is cut too/,
  },
  {
    name: 'a former leader is a worker of a swarm that has gone',
    moves: [
      docker('node demote node1'),
      'wait 30',
      '{{leader}}: docker node demote {{follower}}',
      'wait 10',
      '{{leader}}: docker swarm leave -f; docker swarm init',
      'wait 5',
    ],
    says: /node1 still belongs to a swarm that no longer exists/,
  },
  {
    name: 'all tasks of a job fail and may not restart',
    start: '3+2',
    moves: [
      docker('service create -d --name j --mode replicated-job --replicas 2 --restart-condition none alpine false'),
      'wait 20',
    ],
    says: /^2 tasks of j have ended, and are not restarted/,
  },
  {
    name: 'the only node of a global service is off',
    moves: [
      docker('service create -d --name g --mode global --constraint node.hostname==node4 nginx'),
      'wait 6',
      '!power-off node4',
      'wait 30',
    ],
    says: /g runs nowhere.*It ran on node4/,
    never: /correct one or the other/,
  },
  {
    name: 'a start-first update waits for its own port',
    moves: [
      docker('service create -d --name g --mode global -p mode=host,published=81,target=80 nginx'),
      'wait 6',
      docker('service update -d --update-order start-first --force g'),
      'wait 40',
    ],
    says: /A task of g stays Pending.*--update-order stop-first/,
    never: /of 6 done|Run fewer replicas/,
  },
  {
    name: 'a node fails that is too small anyway',
    moves: [docker('service update -d --reserve-memory 100G web'), 'wait 40', '!power-off node4', 'wait 40'],
    says: /Reserve less/,
    never: /rules out node4/,
  },
  {
    name: 'a node gets the label that a global job asked for',
    moves: [
      docker('service create -d --name j --mode global-job --constraint node.labels.a==b alpine true'),
      'wait 5',
      docker('node update --label-add a=b node4'),
      'wait 5',
    ],
    says: /picks its nodes when it starts.*--force j/,
    never: /No node does/,
  },
  {
    name: 'a drained task is slow to stop',
    moves: [
      docker('service create -d --name a --stop-grace-period 60s --replicas 5 alpine sleep 9999'),
      'wait 6',
      docker('node update --availability drain node4'),
      'wait 10',
    ],
    says: /a has 4 of 5 tasks running\. Old tasks that are still stopping are not counted/,
  },
  {
    name: 'one task of a global service is killed',
    moves: [
      docker('service create -d --name g --mode global --restart-condition none nginx'),
      'wait 6',
      docker('kill $(docker ps -qf name=^g)', 4),
      'wait 5',
    ],
    says: /^g on node4 has ended/,
  },
  {
    name: 'a container holds the port of a global service',
    moves: [
      docker('run -d -p 81:80 nginx', 4),
      docker('service create -d --name g --mode global -p mode=host,published=81,target=80 nginx'),
      'wait 15',
    ],
    says: /^g on node4 cannot be started\. Something else on node4 already uses/,
  },
  {
    name: 'a server that restarts only on failure is stopped',
    moves: [
      docker('service create -d --name a --restart-condition on-failure nginx'),
      'wait 6',
      '{{host:a}}: docker stop $(docker ps -qf name=a.1)',
      'wait 5',
    ],
    says: /exit code 0 is no failure.*ended from outside.*--force a/,
    never: /replicated-job/,
  },
  {
    name: 'a full disk pauses an update',
    moves: [
      '!disk-full node4',
      docker('service update -d --image nginx:1.27 web'),
      'wait 40',
      '!disk-mend node4',
      'wait 30',
    ],
    says: /The update of web is paused\. A new task failed, because the disk of its node was full/,
  },
  {
    name: 'a task moves to a node that has its own volume',
    moves: [
      docker('service create -d --name w --mount src=dd,dst=/data --constraint node.hostname==node4 nginx'),
      'wait 8',
      docker('exec $(docker ps -qf name=w.1) touch /data/f', 4),
      docker('run --rm -v dd:/data alpine touch /data/g', 2),
      docker('service update -d --constraint-rm node.hostname==node4 --constraint-add node.hostname==node2 w'),
      'wait 20',
    ],
    says: /node2 has a separate one named dd/,
    never: /new, empty/,
  },
  {
    name: 'a health check calls a name that no network has',
    moves: [docker("service update -d --health-cmd 'curl -f http://web' --health-interval 2s web"), 'wait 60'],
    says: /That name is unknown on the caller's networks/,
    never: /fewer working tasks than it wants\. Result: Name not found/,
  },
  {
    name: 'Pending tasks still have the old reservation',
    moves: [
      docker('service create -d --name g --mode global --reserve-memory 100G nginx'),
      'wait 5',
      docker('service update -d --reserve-memory 100M g'),
      'wait 130',
    ],
    says: /still have the spec from before the update/,
    never: /Reserve less/,
  },
  {
    name: 'a health check has a long start period',
    moves: [
      docker("service create -d --name a --health-cmd 'exit 1' --health-interval 2s --health-start-period 5m nginx"),
      'wait 150',
    ],
    says: /stay Starting until their health check passes/,
    never: /do not run yet/,
  },
  {
    name: 'a crash loop outlasts the quorum',
    moves: [
      docker('service create -d --name x alpine false'),
      'wait 20',
      '!power-off node2',
      '!power-off node3',
      'wait 40',
    ],
    says: /keeps exiting.*No task is restarted until the quorum is back/,
  },
];

test.each(CASES)('$name', async ({ start = 'first-swarm', moves, says, never }) => {
  const reader = await CaptionReader.of(scenarioNamed(start), ...moves);
  const { findings } = reader.verdict;
  const list = findings
    .map((finding) => wordsOf(finding, findings))
    .map(({ symptom, cause, remedy }) => `${symptom} ${cause} ${remedy}`)
    .join('\n');
  expect(`${reader.caption}\n${list}`).toMatch(says);
  if (never) expect(`${reader.transcript}\n${list}`).not.toMatch(never);
});
