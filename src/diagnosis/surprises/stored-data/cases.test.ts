// @module-tag slow
import { expect, test } from 'vitest';
import { surprisesAfter } from '../../../testing/fixtures/surprise-sentences.ts';
import { docker } from '../../../testing/fixtures/ui/sentence-cases.ts';

const PINNED = '--constraint node.hostname==node2';
const create = (options: string): string[] => [docker(`service create -d --name db ${options}`), 'wait 20'];
const exec = (command: string): string => `{{host:db}}: docker exec $(docker ps -qf name=db) ${command}`;
const sql = (text: string): string => exec(`psql -U postgres -c "${text}"`);
const postgres = (options: string): string[] => create(`-e POSTGRES_PASSWORD=x ${options} postgres:16`);
const moveTo = (from: number, to: number): string[] => [
  docker(`service update -d --constraint-rm node.hostname==node${from} --constraint-add node.hostname==node${to} db`),
  'wait 25',
];

const VOLUME = '--mount src=keep,dst=/var/lib/postgresql/data';
const NOTES = sql("create table notes (line text); insert into notes values ('a'), ('b')");
const ON_WORKER = [...postgres(`${VOLUME} --constraint node.role==worker`), NOTES];
const ON_NODE2 = [...postgres(`${VOLUME} ${PINNED}`), NOTES];
const FORCE = [docker('service update -d --force db'), 'wait 25'];
const KILL = ['{{host:db}}: docker kill $(docker ps -qf name=db)', 'wait 20'];
const EMPTY = [docker('service scale -d db=0'), 'wait 20'];
const REFILL = [docker('service scale -d db=1'), 'wait 20'];
const WRITE = exec('sh -c "echo hi > /srv/note"');
const STAYED = /^The new db\.1 on node\d started without its 2 rows, which stayed on node\d\.$/;
const SEEDED = [
  `node1: echo "create table notes (line text); insert into notes values ('seed');" | docker config create seed -`,
  ...postgres('--config src=seed,target=/docker-entrypoint-initdb.d/seed.sql'),
];

const CASES: { name: string; start?: string; moves: string[]; says: RegExp | null }[] = [
  { name: 'a lost node', moves: [...ON_WORKER, '!power-off {{host:db}}', 'wait 60'], says: STAYED },
  {
    name: 'appendonly after a snapshot',
    moves: [
      ...create(`--mount src=keep,dst=/data ${PINNED} redis`),
      exec('redis-cli set cart 42'),
      docker('service update -d --args "redis-server --appendonly yes" db'),
      'wait 25',
    ],
    says: /without its only key, because Redis ignores its snapshot/,
  },
  { name: 'a cut-off node', moves: [...ON_WORKER, '!cable-cut {{host:db}}', 'wait 60'], says: STAYED },
  {
    name: 'a drain',
    moves: [...ON_WORKER, docker('node update --availability drain {{host:db}}'), 'wait 30'],
    says: STAYED,
  },
  { name: 'a stopped daemon', moves: [...ON_WORKER, '!daemon-stop {{host:db}}', 'wait 60'], says: STAYED },
  {
    name: 'a wiped disk',
    moves: [...ON_WORKER, '!disk-lost {{host:db}} everything', 'wait 60'],
    says: /its 2 rows, because the disk of node\d was lost/,
  },
  {
    name: 'a return to an older volume',
    moves: [
      ...ON_NODE2,
      ...moveTo(2, 3),
      sql("create table more (line text); insert into more values ('c')"),
      ...moveTo(3, 2),
    ],
    says: /^The new db\.1 found other data on node2, because its only row stayed on node3\.$/,
  },
  { name: 'a return with nothing new', moves: [...ON_NODE2, ...moveTo(2, 3), ...moveTo(3, 2)], says: null },
  { name: 'an update on the same node', moves: [...ON_NODE2, ...FORCE], says: null },
  { name: 'a kill on the same node', moves: [...ON_NODE2, ...KILL], says: null },
  { name: 'a fresh database', moves: [...postgres(`${VOLUME} ${PINNED}`), ...moveTo(2, 3)], says: null },
  {
    name: 'an empty table',
    moves: [...postgres(''), sql('create table notes (line text)'), ...FORCE],
    says: /without its table, because that data was in the old task’s anonymous volume/,
  },
  {
    name: 'the image’s volume below the mount',
    moves: [...postgres(`--mount src=keep,dst=/var/lib/postgresql ${PINNED}`), NOTES, ...FORCE],
    says: /^db\.1 started without its 2 rows: the data was in an anonymous volume, not in keep\.$/,
  },
  { name: 'scaling to 0 and back', moves: [...postgres(''), NOTES, ...EMPTY, ...REFILL], says: /2 rows.*anonymous/ },
  {
    name: 'a service that is created again',
    moves: [
      ...ON_NODE2,
      docker('service rm db'),
      'wait 15',
      ...postgres(`${VOLUME} --constraint node.hostname==node3`),
    ],
    says: STAYED,
  },
  {
    name: 'another service of the same name',
    moves: [...ON_NODE2, docker('service rm db'), 'wait 15', ...create('nginx')],
    says: null,
  },
  {
    name: 'a removed volume',
    moves: [...ON_NODE2, ...EMPTY, docker('volume rm keep', 2), ...REFILL],
    says: /because the volume keep on node2 was removed/,
  },
  {
    name: 'a removed mount',
    moves: [...ON_NODE2, docker('service update -d --mount-rm /var/lib/postgresql/data db'), 'wait 25'],
    says: /that folder is no longer in keep/,
  },
  {
    name: 'failed attempts in between',
    moves: [
      ...postgres(''),
      NOTES,
      docker('service update -d --env-rm POSTGRES_PASSWORD db'),
      'wait 20',
      docker('service rollback -d db'),
      'wait 25',
    ],
    says: /its 2 rows/,
  },
  { name: 'a second update after the loss', moves: [...postgres(''), NOTES, ...FORCE, ...FORCE], says: null },
  { name: 'rows that init scripts create again', moves: [...SEEDED, ...FORCE], says: null },
  {
    name: 'rows beyond those',
    moves: [...SEEDED, sql("insert into notes values ('a'), ('b')"), ...FORCE],
    says: /without 2 of its rows/,
  },
  {
    name: 'redis is killed before it saves',
    moves: [...create(`--mount src=keep,dst=/data ${PINNED} redis`), exec('redis-cli rpush jobs a b c'), ...KILL],
    says: /^db\.1 started without 3 queued items: that data was only in the old container’s memory\.$/,
  },
  {
    name: 'redis has saved some keys',
    moves: [
      ...create(`--mount src=keep,dst=/data ${PINNED} redis`),
      ...['set a 1', 'save', 'set b 2'].map((one) => exec(`redis-cli ${one}`)),
      ...KILL,
    ],
    says: /without 1 of its keys: that data was only in/,
  },
  {
    name: 'redis saves as it stops',
    moves: [...create(`--mount src=keep,dst=/data ${PINNED} redis`), exec('redis-cli set a 1'), ...FORCE],
    says: null,
  },
  {
    name: 'redis stops without persistence',
    moves: [
      ...create(`--mount src=keep,dst=/data ${PINNED} redis redis-server --save ""`),
      exec('redis-cli set a 1'),
      ...FORCE,
    ],
    says: /its only key: that data was only in/,
  },
  {
    name: 'a file in the container',
    moves: [...create('nginx'), WRITE, ...FORCE],
    says: /^db\.1 started without \/srv\/note: that data was in the old container, not a volume\.$/,
  },
  {
    name: 'a copied file, while the old task still runs',
    moves: [
      ...create(`--update-order start-first ${PINNED} nginx`),
      'node2: echo hi > note',
      docker('cp note $(docker ps -qf name=db):/srv', 2),
      ...FORCE,
    ],
    says: /without \/srv\/note/,
  },
  { name: 'a file in tmpfs', moves: [...create('--mount type=tmpfs,dst=/srv nginx'), WRITE, ...KILL], says: /tmpfs/ },
  {
    name: 'a file in a bind mount',
    moves: [...create(`--mount type=bind,src=/srv,dst=/srv ${PINNED} nginx`), WRITE, ...moveTo(2, 3)],
    says: /without \/srv\/note, which stayed on node2/,
  },
  {
    name: 'a global task',
    moves: [...create(`--mode global ${PINNED} nginx`), WRITE, ...KILL],
    says: /^db on node2 started without/,
  },
  {
    name: 'files that the task writes itself',
    moves: [
      ...create(
        `--mount src=keep,dst=/data ${PINNED} alpine sh -c "date > /tmp/x; echo 1 > /data/app.pid; date > /data/app.log; sleep 999"`,
      ),
      ...moveTo(2, 3),
    ],
    says: null,
  },
  {
    name: 'files that the volume gets from the image',
    moves: [...create(`--mount src=keep,dst=/usr/share/nginx/html ${PINNED} nginx`), ...moveTo(2, 3)],
    says: null,
  },
  {
    name: 'a shared volume',
    moves: [
      'node1: sudo mkdir -p /srv/nfs',
      'node1: echo "/srv/nfs *(rw,no_root_squash)" | sudo tee /etc/exports',
      'node1: sudo exportfs -a',
      ...postgres(
        `${VOLUME},volume-opt=type=nfs,volume-opt=o=addr=192.168.99.101,volume-opt=device=:/srv/nfs ${PINNED}`,
      ),
      NOTES,
      ...moveTo(2, 3),
      sql('select * from notes'),
    ],
    says: null,
  },
  {
    name: 'the votes of visitors',
    start: 'voting-app',
    moves: ['visitors 2', 'wait 20', '!power-off {{host:db}}', 'wait 60'],
    says: /^The new db\.1 on node\d started without its \d+ rows, which stayed on node3\.$/,
  },
];

test.each(CASES)('$name', async ({ start = 'first-swarm', moves, says }) => {
  const sentences = await surprisesAfter('stored-data', start, moves);
  expect(sentences).toEqual(says ? [expect.stringMatching(says)] : []);
});
