// @module-tag slow
import { DATABASE, docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

const create = (rest: string): string => docker(`service create -d --name db ${rest}`);
const NFS = 'volume-opt=type=nfs,volume-opt=device=:/srv/db,volume-opt=o=addr=node3';

testSentences([
  ...[
    [docker(`${DATABASE} postgres:16`), 'wait 25', docker('service scale -d db=3')],
    [create('--replicas 3 -e MYSQL_ROOT_PASSWORD=x mysql:8')],
    [create('--replicas 3 -e POSTGRES_PASSWORD=x postgres')],
    [create('--mode global --constraint node.role==manager mongo')],
    [create('--replicas 3 --constraint node.hostname==node4 redis')],
    [
      `node1: echo 'services: {db: {image: mariadb, environment: [MARIADB_ROOT_PASSWORD=x], deploy: {replicas: 3}}, ui: {image: nginx}}' | docker stack deploy -d -c - s`,
    ],
  ].map((moves) => ({
    name: `three databases: ${moves.at(-1)}`,
    moves: [...moves, 'wait 30'],
    says: /^The tasks of \w*db keep 3 separate sets of data/,
  })),
  ...[
    [create('--replicas 3 mongo --replSet rs0')],
    [create('--replicas 3 postgres:16 sleep 1d')],
    [
      'node1: echo cluster-enabled yes | docker config create redis.conf -',
      create('--replicas 3 --config redis.conf redis redis-server /redis.conf'),
    ],
  ].map((moves) => ({
    name: `no separate databases: ${moves.at(-1)}`,
    moves: [...moves, 'wait 20'],
    says: /\bdb\b/,
    neverShows: { code: 'separate-databases' },
  })),
  {
    name: 'the tasks share an NFS volume',
    moves: [
      "node3: mkdir /srv/db && exportfs -o rw,no_root_squash '*:/srv/db'",
      create(`--replicas 3 --mount src=data,dst=/data,${NFS} redis`),
      'wait 20',
    ],
    says: /^The tasks of db are separate servers on one data folder/,
  },
  {
    name: 'two tasks of PostgreSQL share an NFS volume',
    moves: [
      "node3: mkdir /srv/db && exportfs -o rw,no_root_squash '*:/srv/db'",
      create(`-e POSTGRES_PASSWORD=x --mount src=data,dst=/var/lib/postgresql/data,${NFS} postgres:17`),
      'wait 25',
      docker('service scale -d db=2'),
      'wait 25',
      docker("service logs db 2>&1 | grep -q 'another PostgreSQL server'"),
      'wait 60',
    ],
    says: /^The tasks of db are separate servers on one data folder.*rows get lost/s,
  },
  {
    name: 'further tasks of MySQL wait for its lock, and never become healthy',
    start: 'blog',
    moves: ['visitors 4', 'wait 20', docker('service scale -d blogstack_db=3'), 'wait 20'],
    says: /^blogstack_db\.\d fails its health check/,
  },
]);
