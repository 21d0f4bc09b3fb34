// @module-tag slow
/** The caption sets the learner's own value against the one that would have worked, and prints no password. */
import { docker, testSentences } from '../../fixtures/ui/sentence-cases.ts';

const NETWORK = docker('network create -d overlay --attachable net');
const POSTGRES = docker(
  'service create -q --name db --network net --mount src=pg,dst=/var/lib/postgresql/data -e POSTGRES_PASSWORD=apple postgres:17',
);
const psql = (password: string, options = '-h db -U postgres'): string =>
  docker(`run --rm --network net -e PGPASSWORD=${password} postgres:17 psql ${options} -c 'select 1'`);
const CHANGED = [
  NETWORK,
  POSTGRES,
  'wait 5',
  docker('service update -q --env-add POSTGRES_PASSWORD=pear db'),
  'wait 5',
];
const deploy = (services: string): string[] => [
  `node1: echo 'services: { ${services} }' | docker stack deploy -d -c - lab`,
  'wait 30',
];
const blog = (variables: string): string[] => [
  ...deploy(
    `db: { image: mariadb, environment: { MARIADB_ROOT_PASSWORD: apple, MARIADB_DATABASE: wordpress } }, site: { image: wordpress, ports: ["80:80"], environment: [${variables}] }`,
  ),
  'node1: curl localhost',
];
const ON_WORKER = docker('service create -q --name api --constraint node.role==worker --mount src=data,dst=/d nginx');

testSentences(
  [
    ['a volume keeps the password', [...CHANGED, psql('pear')], /^db refused your login\. The volume pg keeps the old/],
    [
      'the password is changed as advised',
      [...CHANGED, psql('apple', `-h db -U postgres -c "alter user postgres password 'pear'"`), psql('pear')],
      /^db\.1 on node1 answered.*\n$/,
    ],
    [
      'a password differs',
      [NETWORK, POSTGRES, 'wait 5', psql('pear')],
      /^.*PGPASSWORD in \w+ differs .* POSTGRES_PASSWORD in db/,
    ],
    [
      'a password has quotes',
      blog('WORDPRESS_DB_HOST=db, WORDPRESS_DB_PASSWORD="apple"'),
      /^.*HTTP 500\. The password from WORDPRESS_DB_PASSWORD in lab_site has quotes/,
    ],
    [
      'a user is unknown',
      blog('WORDPRESS_DB_HOST=db, WORDPRESS_DB_USER=bob'),
      /^.*HTTP 500\. The user name from WORDPRESS_DB_USER in lab_site does not match MARIADB_USER/,
    ],
    [
      'a database is called by its image',
      blog('WORDPRESS_DB_HOST=mariadb'),
      /^.*only the name of an image, so write db in WORDPRESS_DB_HOST/,
    ],
    [
      "a server has a secret's path for its password",
      [
        'node1: printf apple | docker secret create pw -',
        docker('service create -q --name cache --secret pw redis --requirepass /run/secrets/pw'),
        docker('exec $(docker ps -q) redis-cli -a apple ping'),
      ],
      /^cache refused your login\. requirepass in cache passes a secret's path/,
    ],
    [
      'a container name is pinged',
      [
        ...deploy('web: { image: nginx, container_name: box }, a: { image: alpine, command: sleep 1d }'),
        docker('exec $(docker ps -qf name=lab_a) ping -c1 box'),
      ],
      /^Your request to box ended at the DNS lookup\. box is a container_name.* web\./,
    ],
    ...[
      ['redis --bind 127.0.0.1', 6379],
      ['-e POSTGRES_PASSWORD=apple postgres -c listen_addresses=localhost', 5432],
      ['-e MYSQL_ROOT_PASSWORD=apple mysql --bind-address=127.0.0.1', 3306],
      ['busybox httpd -f -p 127.0.0.1:80', 80],
      ['php:8 php -S localhost:80', 80],
      [
        `nginx sh -c "echo 'server { listen 127.0.0.1:80; }' > /etc/nginx/conf.d/default.conf; nginx -g 'daemon off;'"`,
        80,
      ],
    ].map(([server, port]) => [
      `${server} listens on the loopback`,
      [docker(`service create -q --name a -p 90:${port} ${server}`), 'wait 5', 'node1: curl localhost:90'],
      /^Your request to localhost:90 was refused\. The program listens only on 127\.0\.0\.1/,
    ]),
    [
      'a server listens on its own name',
      [
        docker('network create -d overlay back'),
        docker('service create -q --name a --hostname self --network back -p 90:6379 redis --bind self'),
        'wait 5',
        'node1: curl localhost:90',
      ],
      /^Your request to localhost:90 was refused\. The program listens only on 10\.0\.1\.\d+, and/,
    ],
    [
      'a quoted command has a password',
      [docker('service create -d --name a redis "redis-server --requirepass apple"'), 'wait 20'],
      /^a\.1 cannot be started\. The quoted "redis-server …"/,
    ],
    [
      'a quoted pipeline is executed',
      [docker('run -d --name solo nginx'), docker('exec solo "ls / | wc"')],
      /^.*hand it to a shell: sh -c "ls …"/,
    ],
    [
      'a container is taken for a service',
      [docker('run -d --name solo nginx'), docker('service logs solo')],
      /^.*docker logs solo on node1/,
    ],
  ].map(([name, moves, says]) => ({
    name,
    moves,
    start: '1+0',
    says: new RegExp(`(?![^]*(apple|pear))${says.source}`),
  })),
);

testSentences(
  [
    ['volume ls', /^docker volume ls listed nothing on node1\. It sees only the volumes on node1, so run it on node2/],
    [
      'exec $(docker ps -q) sh -c ls',
      /^.*only this node's containers, while docker service ps api shows tasks on node2/,
    ],
    ['exec api ls', /^.*use a name from docker ps on node2/],
    ['stack ls', /^api was deployed/],
    ['ps -f status=paused', /^api was deployed/],
    ['secret ls', /^api was deployed/],
  ].map(([command, says]) => ({
    name: `docker ${command} on the manager`,
    start: '1+1',
    moves: [ON_WORKER, docker(command)],
    says,
  })),
);
