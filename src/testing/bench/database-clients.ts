/** Measures ten replicas of an Express application that asks its database once for each request, with the real client. */
import { createSwarm } from '../../node/library/index.ts';
import { processorMs, type Section } from './measurement.ts';
import { targets } from './reference-figures.ts';

const PER_SECOND = 50;
const PARTS = 3;
const PART_SECONDS = 60;

const CLIENTS = {
  pg: {
    server: '-e POSTGRES_PASSWORD=pw postgres:17',
    open: "new (require('pg').Pool)({ host: 'db', user: 'postgres', password: 'pw' })",
    setUp: "db.query('CREATE TABLE notes (id int PRIMARY KEY, body text); INSERT INTO notes VALUES (1, \\'hello\\')')",
    query: "(await db.query('SELECT * FROM notes WHERE id = $1', [1])).rows",
  },
  mysql2: {
    server: '-e MYSQL_ROOT_PASSWORD=pw -e MYSQL_DATABASE=app mysql:8.4',
    open: "require('mysql2/promise').createPool({ host: 'db', user: 'root', password: 'pw', database: 'app' })",
    setUp:
      "db.query('CREATE TABLE notes (id int PRIMARY KEY, body text)').then(() => db.query('INSERT INTO notes VALUES (1, \\'hello\\')'))",
    query: "(await db.query('SELECT * FROM notes WHERE id = ?', [1]))[0]",
  },
  redis: {
    server: 'redis:8',
    open: "require('redis').createClient({ url: 'redis://db' }); db.connect()",
    setUp: "db.set('note', 'hello')",
    query: "await db.get('note')",
  },
  ioredis: {
    server: 'redis:8',
    open: "new (require('ioredis'))('redis://db')",
    setUp: "db.set('note', 'hello')",
    query: "await db.get('note')",
  },
};

async function speedsWith(name: keyof typeof CLIENTS): Promise<number[]> {
  const { server, open, setUp, query } = CLIENTS[name];
  const files = {
    'app/app.js': `const db = ${open};
const app = require('express')();
app.post('/', (request, response) => ${setUp}.then(() => response.end()));
app.get('/', async (request, response) => response.json(${query}));
app.listen(3000);`,
    'app/Dockerfile': `FROM node:26-alpine\nWORKDIR /app\nRUN npm install express ${name}\nCOPY . .\nCMD ["node", "app.js"]\n`,
  };
  const swarm = await createSwarm({ start: '3+2', files });
  const { screen } = await swarm.run(
    'node1',
    `docker build -q -t me/app app && echo pw | docker login -u me --password-stdin && docker push me/app &&
     docker network create -d overlay back && docker service create --name db --network back ${server} &&
     docker service create --name app --network back --replicas 10 -p 8080:3000 me/app &&
     curl -s -X POST node1:8080 && curl -s node1:8080`,
  );
  if (!screen.includes('"hello"')) throw new Error(screen);
  await swarm.traffic(PER_SECOND, 'node1:8080');
  // This opens the pools, and warms up.
  await swarm.time.advance(PART_SECONDS);
  const speeds: number[] = [];
  for (let part = 0; part < PARTS; part++)
    speeds.push((PART_SECONDS * 1000) / (await processorMs(() => swarm.time.advance(PART_SECONDS))));
  const { failed } = (await swarm.snapshot()).network!.loads.at(-1)!;
  if (failed > 0) throw new Error(`${failed} requests have failed with ${name}`);
  return speeds;
}

export const databaseClients: Section = {
  name: 'database-clients',
  title: `Ten replicas with a query for each of ${PER_SECOND} requests a second, in Node.js`,
  async *run() {
    for (const name of Object.keys(CLIENTS) as (keyof typeof CLIENTS)[]) {
      const values = await speedsWith(name);
      yield {
        what: `${name}: faster than real time`,
        unit: 'x',
        values,
        better: 'more',
        aim: targets.ownCodeQuerySpeed,
      };
    }
  },
};
