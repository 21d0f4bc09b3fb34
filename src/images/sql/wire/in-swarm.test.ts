// @module-tag slow
// The real packages run in containers. `src/testing/conformance/node` compares what they do with real Node.js.
import { describe, expect, it } from 'vitest';
import { createSwarm } from '../../../node/library/index.ts';

describe.each([
  {
    name: 'pg',
    server: '-e POSTGRES_PASSWORD=apple --mount src=rows,dst=/var/lib/postgresql/data postgres:17',
    pool: "new (require('pg').Pool)({ ...login, user: 'postgres' }).on('error', () => {})",
    count: "(await db.query('SELECT count(*) AS n FROM hits')).rows[0].n",
    port: 5432,
  },
  {
    name: 'mysql2',
    server: '-e MYSQL_ROOT_PASSWORD=apple -e MYSQL_DATABASE=app --mount src=rows,dst=/var/lib/mysql mysql:8.4',
    pool: "require('mysql2/promise').createPool({ ...login, user: 'root', database: 'app' })",
    count: "(await db.query('SELECT count(*) AS n FROM hits'))[0][0].n",
    port: 3306,
  },
])('the real $name', ({ name, server, pool, count, port }) => {
  async function deployed(database = server, password = 'apple') {
    const files = {
      'app/Dockerfile': `FROM node:26-alpine\nWORKDIR /app\nRUN npm install ${name}\nCOPY . .\nCMD ["node", "app.js"]\n`,
      'app/app.js': `const login = { host: 'db', password: process.env.DB_PASSWORD };
        const db = ${pool};
        async function hit(url) {
          if (url === '/end') return db.end();
          await db.query(url === '/new' ? 'CREATE TABLE hits (n int)' : 'INSERT INTO hits VALUES (1)');
          return ${count};
        }
        require('http').createServer(async ({ url }, response) =>
          response.end(String(await hit(url).catch((error) => ((response.statusCode = 500), error.code)))),
        ).listen(3000);`,
    };
    const swarm = await createSwarm({ start: '1+1', files });
    const run = async (command) => (await swarm.run('node1', command)).screen;
    await run('docker build -q -t app app && docker network create -d overlay back');
    await run(`docker service create --name db --network back --constraint node.role==worker ${database}`);
    await run(
      `docker service create --name app --network back -p 8080:3000 --constraint node.role==manager -e 'DB_PASSWORD=${password}' app`,
    );
    return { swarm, run, first: await run('curl -s node1:8080/new') };
  }

  it('is followed into its server, restored by rewinding, and copied by What if', async () => {
    const { swarm, run } = await deployed();
    expect(await run('curl -s node1:8080')).toBe('1');
    const { hops } = (await swarm.snapshot()).network.traces.at(-1);
    expect(hops.slice(1).map(({ request, outcome }) => `${request}: ${outcome.answer}`)).toEqual([
      'INSERT INTO hits VALUES (1): INSERT 0 1',
      'SELECT count(*) AS n FROM hits: SELECT 1',
    ]);
    await swarm.traffic(2, 'node1:8080');
    await swarm.time.advance(10);
    const [then, before] = [swarm.time.now(), (await swarm.snapshot()).network.connections];
    await run('docker service update -d --force db');
    await swarm.time.advance(20);
    const [outcome] = (await swarm.whatIf({ runs: 2 })).variants;
    expect(outcome.runs.map(({ recovered }) => recovered)).toEqual([expect.any(Number), expect.any(Number)]);
    expect(Number(await run('curl -s node1:8080'))).toBeGreaterThan(40);
    await swarm.time.look(then);
    expect((await swarm.snapshot()).network.connections).toEqual(before);
  });

  it('says goodbye without a failed request', async () => {
    const { swarm, run } = await deployed();
    await run('curl -s node1:8080/end');
    const { connections } = (await swarm.snapshot()).network;
    expect(connections.find(({ target }) => target.port === port)).toMatchObject({ failed: 0 });
  });

  it('has its wrong password explained, although it sends only a hash', async () => {
    const { swarm, first } = await deployed(server, '"apple"');
    expect(first).toMatch(/28P01|ER_ACCESS_DENIED_ERROR/);
    expect((await swarm.snapshot()).network.refusedLogins[0].mismatch).toMatchObject({
      given: { place: 'DB_PASSWORD' },
      difference: { is: 'quotes', side: 'given' },
    });
  });

  it('is told that a stand-in does not know its protocol', async () => {
    const { run } = await deployed(`-e PORT=${port} example/database`);
    expect(await run('docker service logs app')).toMatch(/the protocol of example\/database is not simulated/);
  });
});
