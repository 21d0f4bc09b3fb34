// @module-tag slow
import {
  curl,
  deployProgram,
  LISTEN,
  LOGIN,
  OWN_PROGRAM_START,
  POSTGRES,
} from '../../../testing/fixtures/ui/own-program.ts';
import { docker, testSentences } from '../../../testing/fixtures/ui/sentence-cases.ts';

const CLIENT = `const db = new (require('pg').Client)(${LOGIN}); db.connect();`;
const IGNORE_ERRORS = "db.on('error', () => {});";
const QUERY = "app.get('/', async (_, response) => response.json(await db.query('SELECT 1')));";
const COUNT = "app.get('/', async (_, response) => response.json(await db.incr('n')));";
const POOL = `const db = new (require('pg').Pool)({ ...${LOGIN}, max: 3 });`;
const LEAK = "app.get('/', async (_, response) => response.json(await (await db.connect()).query('SELECT 1')));";

const withPostgres = (...lines: string[]): string[] => deployProgram([...lines, LISTEN], { db: POSTGRES });
const withRedis = (...lines: string[]): string[] => deployProgram(lines, { db: 'redis:7' });

testSentences(
  [
    {
      name: 'a drain of the database crashes its client',
      moves: [...withPostgres(CLIENT, QUERY), docker('node update --availability drain node2'), 'wait 30'],
      says: /^shop\.1 crashed with an unhandled error\. .* connection to db\.1, which broke when node2 was drained\./,
    },
    {
      name: 'a request waits on a connection to a node without power',
      moves: [...withPostgres(CLIENT, IGNORE_ERRORS, QUERY), '!power-off node2', 'wait 1', curl()],
      says: /^Requests to shop\.1 wait at line 4 of app\.js\. It waits on an old connection to db\.1, which broke when node2 lost power\./,
    },
    {
      name: "a call times out on a connection to a task's old address",
      moves: [
        ...withRedis(
          "let db; require('dns').lookup('tasks.db', (_, host) => (db = new (require('ioredis'))({ host, commandTimeout: 1000 })));",
          COUNT,
          LISTEN,
        ),
        '!power-off node2',
        'wait 60',
        curl(),
      ],
      says: /^shop\.1 fails with HTTP 500 at line 3 of app\.js\. It still calls 10\.0\.\d+\.\d+, the address that db\.1 lost when node2 lost power\./,
    },
    {
      name: 'an error branch leaves a request open while the database restarts',
      moves: [
        ...withPostgres(
          POOL,
          IGNORE_ERRORS,
          "app.get('/', (_, response) => db.query('SELECT 1', (error) => error || response.end()));",
        ),
        'node2: docker kill $(docker ps -qf name=db)',
        'wait 1',
        'node1: curl -s -m 9 node1:8080; true',
      ],
      says: /^shop\.1 sends no response after line 4 of app\.js\. It got the error “.*ENOTFOUND db”, and did not answer/,
    },
    {
      name: 'a handler of SIGTERM exits while requests are open',
      moves: [
        ...deployProgram([
          "app.get('/', (_, response) => setTimeout(() => response.end(), 5000));",
          "process.on('SIGTERM', () => process.exit(0));",
          LISTEN,
        ]),
        docker('service update -d --force shop'),
        'node1: curl -s node1:8080; true',
        'wait 5',
      ],
      says: /^shop\.1 exited with 1 request unanswered\. It was told to stop when shop was updated, and did not wait/,
    },
    {
      name: 'the advised handler of SIGTERM loses nothing',
      moves: [
        ...deployProgram([
          "app.get('/', (_, response) => setTimeout(() => response.end(), 5000));",
          "const server = app.listen(3000); process.on('SIGTERM', () => server.close(() => process.exit(0)));",
        ]),
        docker('service update -d --force shop'),
        'node1: curl -sf node1:8080',
        'wait 5',
      ],
      says: /^All tasks of shop are replaced/,
      never: /unanswered/,
    },
    {
      name: 'a client never reconnects after an update',
      moves: [...withPostgres(CLIENT, IGNORE_ERRORS, QUERY), docker('service update -d --force db'), 'wait 30', curl()],
      says: /^shop\.1 fails with HTTP 500 at line 4 of app\.js\..* broke when db was updated, and it has opened no new connection\./,
    },
    {
      name: 'an error that has nothing to do with the lost connection',
      moves: [
        ...withPostgres(CLIENT, IGNORE_ERRORS, "app.get('/', (request) => request.user.name);"),
        docker('service update -d --force db'),
        'wait 30',
        curl(),
      ],
      says: /^shop\.1 fails with HTTP 500 at line 4 of app\.js\. The error is “TypeError/,
      never: /no new connection/,
    },
    {
      name: 'the background clients exhaust a pool',
      moves: [...withPostgres(POOL, LEAK), 'clients 2', 'wait 30'],
      says: /^Requests to shop\.1 wait at line 3 of app\.js\. It holds 3 connections to db and uses none, because they were never released/,
      never: /cause is unknown/,
    },
    {
      name: 'a handler without a response, beside a pool that is in order',
      moves: [
        ...withPostgres(POOL, QUERY, "app.get('/none', () => {});"),
        'node1: for i in 1 2 3; do curl -s node1:8080 & done; wait',
        curl('/none'),
      ],
      says: /^shop\.1 sends no response after line 4 of app\.js\. It waits for no other service/,
      never: /never released/,
    },
    {
      name: 'a client with the default host keeps the program from listening',
      moves: [
        ...withRedis(
          "const db = require('redis').createClient();",
          IGNORE_ERRORS,
          `db.connect().then(() => { ${LISTEN} });`,
        ),
        curl(),
      ],
      says: /^shop\.1 runs, but listens on no port yet\. It keeps calling localhost:6379, .* instead of db\./,
    },
    {
      name: 'a client queues its commands after a scale-down',
      moves: [
        ...withRedis("const db = new (require('ioredis'))('redis://db');", COUNT, LISTEN),
        docker('service scale -d db=0'),
        'wait 15',
        curl(),
      ],
      says: /^.* Its calls to db:6379 began to fail when db was scaled down\./,
    },
  ].map((one) => ({ ...one, start: OWN_PROGRAM_START })),
);
