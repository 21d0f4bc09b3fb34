/**
 * Four lectures as a teacher types them: three follow public walkthroughs, and one introduces the concepts. Each has
 * two faults that its source lacks, marked `isFault`.
 */

export interface LectureLine {
  /** A command line. */
  type: string;
  /** The terminal to type it in, by default the previous line's. */
  on?: string;
  /** The teacher talks for this many virtual seconds after Enter, or until the command ends. */
  seconds: number;
  isFault?: true;
}

export interface Lecture {
  /** A scenario's name. */
  start: string;
  /** The terminal that is open at first. */
  host: string;
  lines: readonly LectureLine[];
}

const line = (type: string, seconds = 6, on?: string): LectureLine => ({ type, seconds, ...(on && { on }) });
const fault = (type: string, seconds = 60, on?: string): LectureLine => ({ ...line(type, seconds, on), isFault: true });
const join = (host: string, role: 'manager' | 'worker'): LectureLine =>
  line(`docker swarm join --token $(ssh node1 docker swarm join-token -q ${role}) node1:2377`, 6, host);
const joinMachine = (host: string): LectureLine[] => [
  line(`eval $(docker-machine env ${host})`, 1),
  line('docker swarm join --token $TOKEN $(docker-machine ip m1):2377'),
];
const nodeOf = (service: string): string =>
  `$(docker service ps -f desired-state=running --format '{{.Node}}' ${service})`;

const concepts: Lecture = {
  start: 'blank',
  host: 'node1',
  lines: [
    line('docker service ls', 3),
    line('docker run -d --name single nginx:1.26'),
    line('docker swarm init'),
    join('node2', 'worker'),
    join('node3', 'worker'),
    join('node4', 'worker'),
    join('node5', 'worker'),
    line('docker node promote node2 node3', 10, 'node1'),
    line('docker node ls', 10),
    line('docker service create --name web --replicas 3 -p 80:80 nginx:1.26', 20),
    line('docker service ps web', 10),
    line('docker service scale web=8', 20),
    line('docker kill $(docker ps -q -f name=web | head -1)', 15),
    line('docker service update --image nginx:1.27 --update-delay 5s web', 70),
    line('docker node update --availability drain node5', 15),
    fault('docker-machine kill node1', 70),
    line('docker node ls', 10, 'node2'),
    fault('docker-machine kill node3', 50),
    line('docker service ls', 25),
    line('curl -sI node4', 8),
    line('docker-machine start node3', 50),
  ],
};

const voting: Lecture = {
  start: 'blank',
  host: 'node1',
  lines: [
    line('docker swarm init'),
    join('node2', 'manager'),
    join('node3', 'manager'),
    line('docker network create --driver overlay mydrupal', 6, 'node1'),
    line('docker network ls'),
    line('docker service create --name psql --network mydrupal -e POSTGRES_PASSWORD=mypass postgres', 25),
    line('docker service create --name drupal --network mydrupal -p 80:80 drupal:8.8.10', 30),
    line('docker service ps drupal'),
    line('docker service inspect drupal'),
    line('docker service create --name search --replicas 3 -p 9200:9200 elasticsearch:2', 30),
    line('curl localhost:9200', 10),
    line('docker service rm search drupal psql', 15),
    line('docker network create -d overlay backend', 4),
    line('docker network create -d overlay frontend', 4),
    line(
      'docker service create --name vote -p 80:80 --network frontend --replicas 2 bretfisher/examplevotingapp_vote',
      20,
    ),
    line('docker service create --name redis --network frontend redis:3.2', 15),
    line(
      'docker service create --name db --network backend -e POSTGRES_HOST_AUTH_METHOD=trust --mount type=volume,source=db-data,target=/var/lib/postgresql/data postgres:9.4',
      20,
    ),
    line(
      'docker service create --name worker --network frontend --network backend bretfisher/examplevotingapp_worker:java',
      20,
    ),
    line('docker service create --name result --network backend -p 5001:80 bretfisher/examplevotingapp_result', 20),
    line('docker service ls', 10),
    line('curl -s -o /dev/null -d vote=a node2', 10),
    line('docker service logs worker', 10),
    fault('docker service update -d --image bretfisher/examplevotingapp_vote:typo vote', 30),
    line('docker service rollback vote', 25),
    fault(`docker-machine kill ${nodeOf('db')}`, 80),
    line('docker service ps db', 10),
  ],
};

const blog: Lecture = {
  start: 'blank',
  host: 'node1',
  lines: [
    line('cd examples/blog', 1),
    line('docker build --platform linux/amd64 -t student/blog-app:v1 .', 10),
    line('docker swarm init'),
    line('docker swarm join-token worker'),
    join('node2', 'manager'),
    join('node3', 'manager'),
    join('node4', 'worker'),
    join('node5', 'worker'),
    line('docker info', 6, 'node1'),
    line('docker node ls', 8),
    line('docker stack deploy -c compose.yaml blogstack', 30),
    line('docker stack ls'),
    line('docker service ps blogstack_db', 10),
    line('docker node update --label-add storage=fast node4', 60),
    line('docker service ls', 10),
    line('docker service scale blogstack_app=10', 40),
    line('docker service ps blogstack_app', 15),
    fault('docker-machine kill node4', 70),
    line('docker-machine start node4', 60),
    line('docker service scale blogstack_app=4', 25),
    fault('sudo systemctl stop docker', 60),
    line('docker node ls', 10, 'node2'),
  ],
};

const microservices: Lecture = {
  start: 'laptop',
  host: 'laptop',
  lines: [
    line('docker-machine create m1 --driver virtualbox'),
    line('docker-machine create w1 --driver virtualbox'),
    line('docker-machine create w2 --driver virtualbox'),
    line('docker-machine ls'),
    line('eval $(docker-machine env m1)', 1),
    line('docker swarm init --advertise-addr $(docker-machine ip m1)'),
    line('TOKEN=$(docker swarm join-token -q worker)', 1),
    ...joinMachine('w1'),
    ...joinMachine('w2'),
    line('eval $(docker-machine env m1)', 1),
    line('docker node ls', 8),
    line('cd examples/microservices', 1),
    line('docker stack deploy demo --compose-file docker-compose.yml', 35),
    line('docker stack ps --no-trunc demo', 10),
    line('docker service scale demo_customers=3', 15),
    line('docker ps', 8),
    line('docker kill $(docker ps -q | head -1)', 15),
    line('docker-machine kill w2', 50),
    line('docker-machine start w2', 25),
    line('docker service update --force demo_invoices', 20),
    line('docker service scale demo_customers=10', 20),
    line('docker service update --update-delay 5s --image embair/swarm-demo:customers-v2 demo_customers', 80),
    fault('docker service update -d --constraint-add node.labels.ssd==true demo_webapp', 25),
    fault('docker-machine kill m1', 40),
  ],
};

export const LECTURES = { concepts, voting, blog, microservices } as const;
