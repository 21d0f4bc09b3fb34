// @module-tag slow
import { docker, joinSwarm, testSentences } from '../../testing/fixtures/ui/sentence-cases.ts';

const NODE_REPLACED = ['!power-off node5', 'wait 90'];
const CRASH_LOOP = [docker('service create -d --name app --constraint node.role==manager alpine false'), 'wait 30'];
const FIREWALL = ['clients 2', '!port-close node4 4789/udp', 'wait 20'];

/** The application has a cost, and cannot reach its database. */
const BROKEN_BLOG = [
  docker('network create -d overlay back'),
  docker('service create -q --name db --network back -e MYSQL_ROOT_PASSWORD=x mysql:8'),
  docker('network create -d overlay front'),
  docker(
    'service create -q --name app --network front -p 80:80 -l swarmscope.cpu=200ms -e WORDPRESS_DB_HOST=db wordpress',
  ),
  'clients 2',
  'wait 20',
];

testSentences([
  {
    name: 'a fault that fails every request comes before an overload',
    start: '1+2',
    moves: [...BROKEN_BLOG, 'clients 7', 'wait 30'],
    says: /^Requests from app to db/,
  },
  {
    name: 'a firewall comes before the overload that it brings about',
    start: '1+2',
    moves: [
      docker('network create -d overlay n'),
      docker(
        'service create -q --name api --network n --replicas 2 --constraint node.role==worker -l swarmscope.cpu=200ms traefik/whoami',
      ),
      `node1: echo 'server { listen 80; location / { proxy_pass http://api; } }' | docker config create site -`,
      docker(
        'service create -q --name proxy --constraint node.role==manager --network n -p 80:80 --config src=site,target=/etc/nginx/conf.d/default.conf nginx',
      ),
      '!port-close node2 4789/udp',
      'clients 2',
      'wait 15',
      'clients 22',
      'wait 20',
    ],
    finding: { code: 'overloaded' },
    says: /^A firewall on node2/,
  },
  {
    name: 'a failed request keeps the finding that explains it',
    start: '1+2',
    moves: [
      docker('network create -d overlay n'),
      docker('service create -q --name api --network n traefik/whoami'),
      `node1: echo 'server { listen 80; location / { proxy_pass http://api; } }' | docker config create site -`,
      docker(
        'service create -q --name proxy --network n -p 80:80 --config src=site,target=/etc/nginx/conf.d/default.conf nginx',
      ),
      docker('service scale api=0'),
      'wait 20',
      'node1: curl -s localhost',
      'wait 5',
    ],
    says: /^Your request got HTTP 502 after proxy\.1 failed to call/,
  },
  {
    name: 'an outage comes before an idle service with the same cause',
    moves: [
      'clients 2',
      docker('service create -d --name u alpine'),
      'wait 20',
      ...[1, 2, 3, 4, 5].map((node) => docker(`node update --availability drain node${node}`)),
      'wait 40',
    ],
    says: /^[^.]*web/,
  },
  {
    name: 'an outage is not hidden by the quorum',
    moves: [
      'clients 2',
      docker('service update -d --image redis web'),
      'wait 90',
      '!power-off node2',
      '!power-off node3',
      'wait 60',
    ],
    says: /^.*accepts no changes\. Client requests to web/,
  },
  {
    name: 'a plain container has failed',
    moves: [docker('run -d --name pg postgres'), 'wait 20'],
    says: /^pg on node1 exited with code 1\..*docker logs pg/,
  },
  {
    name: 'docker run starts a container that Swarm does not manage',
    moves: [docker('run -d --name own nginx'), 'wait 2'],
    says: /^own is a plain container on node1/,
  },
  {
    name: 'a newer task takes the caption back from a plain container',
    moves: [docker('run -d --name own nginx'), docker('service scale web=7'), docker('network create n'), 'wait 2'],
    says: /^A swarm of/,
  },
  { name: 'a firewall comes before a replaced node', moves: [...FIREWALL, ...NODE_REPLACED], says: /^.*4789/ },
  {
    name: 'a crash loop comes before a replaced node',
    moves: [...CRASH_LOOP, ...NODE_REPLACED],
    says: /^app\.1 keeps exiting/,
  },
  { name: 'failing requests come before a newer crash loop', moves: [...FIREWALL, ...CRASH_LOOP], says: /^.*4789/ },
  {
    name: 'a paused update comes before a replaced node',
    moves: [docker('service update -d --image ngnix web'), 'wait 30', ...NODE_REPLACED],
    says: /^The update of web is paused/,
  },
  {
    name: 'two overlapping losses end in a recovery',
    moves: ['!power-off node1', 'wait 8', ...NODE_REPLACED],
    says: /^.*services run normally/,
  },
  {
    name: 'a dead node is told with its recovery',
    moves: [...NODE_REPLACED, docker('volume create data'), 'wait 1'],
    says: /^node5 is marked Down\. All services run normally/,
  },
  {
    name: 'a task that no other node can take is no recovery',
    moves: [
      docker('service create -q --name pin --constraint node.hostname==node5 nginx'),
      ...NODE_REPLACED,
      docker('volume create data'),
      'wait 1',
    ],
    says: /^.*pin\.1/,
    never: /services run normally/,
  },
  {
    name: 'requests that still fail come before the recap',
    moves: ['clients 2', docker('service scale -d web=0'), 'wait 60'],
    says: /^web was scaled.* Requests to web fail, because web has 0 replicas/,
  },
  {
    name: 'a cut link between services is repaired',
    start: 'microservices',
    moves: ['!link-cut node3 node2', 'wait 40', '!link-mend node3 node2', 'wait 20'],
    says: /A swarm of/,
    never: /cause is unknown/,
  },
  {
    name: 'a paused container is resumed',
    start: 'voting-app',
    moves: [docker('pause $(docker ps -q)', 5), 'wait 60', docker('unpause $(docker ps -q)', 5), 'wait 20'],
    says: /A swarm of 5 nodes/,
    never: /cause is unknown/,
  },
  {
    name: 'a host-mode port is closed where no task runs',
    moves: [
      docker('service create -d --name m --constraint node.hostname==node5 -p mode=host,published=81,target=80 nginx'),
      'wait 5',
      '!port-close node4 81/tcp',
      'wait 5',
    ],
    says: /^(?!.*cannot enter)/s,
  },
  {
    name: 'a host behind a partition is removed',
    moves: ['!partition node4', 'wait 30', '!machine-remove node4', docker('node rm node4'), 'wait 5'],
    says: /^(?!.*links are cut)/s,
  },
  {
    name: 'the swarm folder is deleted under a running daemon',
    moves: ['node2: sudo rm -rf /var/lib/docker/swarm', 'wait 20'],
    says: /^A swarm of 5 nodes/,
    never: /node2/,
  },
  {
    name: 'a clock is set from another host to the second',
    moves: ['wait 0.4', 'node4: sudo date -s "@$(ssh node1 date +%s)"'],
    says: /^A swarm of 5 nodes/,
    never: /The clock/,
  },
  {
    name: 'hosts that restart before their first swarm do not rejoin',
    start: 'blank',
    moves: [
      '!daemon-restart node1',
      '!daemon-restart node2',
      'wait 3',
      docker('swarm init'),
      'wait 10',
      joinSwarm('worker', 'node1'),
      'wait 20',
    ],
    says: /node2 has joined as a worker/,
    never: /rejoin/,
  },
  {
    name: 'a rotation ends with the entry of that node',
    moves: [
      '!power-off node5',
      'wait 20',
      docker('swarm ca --rotate -d'),
      'wait 60',
      docker('node rm node5'),
      'wait 9',
    ],
    says: /^(?!.*The rotation of)/s,
  },
  {
    name: 'a deployment changes one service of several',
    start: 'microservices',
    moves: [
      docker('service scale -d demo_customers=10'),
      'wait 5',
      docker('service update -d --image embair/swarm-demo:customers-v2 demo_customers'),
      'wait 5',
      'node1: cd examples/microservices; docker stack deploy -c docker-compose.yml demo',
      'wait 20',
    ],
    says: /demo_customers|9 services/,
    never: /The update of demo_webapp is stored/,
  },
  {
    name: 'a global service whose task was rejected for long is not said to be deployed at once',
    start: '1+2',
    moves: [
      'node3: sudo mkdir -p /srv/x',
      docker(
        'service create -d --name g --mode global --mount type=bind,src=/srv/x,dst=/x --constraint node.role==worker nginx',
      ),
      'wait 70',
      'node2: sudo mkdir -p /srv/x',
      'wait 15',
    ],
    says: /runs the g service/,
    never: /was deployed/,
  },
  {
    name: 'an update that completed over failing tasks is not told as a quick one',
    moves: [
      docker('service create -q --name api --constraint node.hostname==node4 nginx'),
      docker('service update -d --update-failure-action continue --mount-add type=bind,src=/srv/y,dst=/y api'),
      'wait 60',
      'node4: sudo mkdir -p /srv/y',
      'wait 15',
    ],
    says: /runs 2 services/,
    never: /api was updated/,
  },
  {
    name: 'a slot whose first tasks were all rejected has had a task started',
    moves: [
      docker(
        'service create -d --name api --replicas 0 --constraint node.hostname==node4 --mount type=bind,src=/srv/x,dst=/x nginx',
      ),
      'wait 5',
      docker('service scale -d api=2'),
      'wait 45',
      'node4: sudo mkdir -p /srv/x',
      'wait 15',
    ],
    says: /runs 2 services/,
  },
]);
