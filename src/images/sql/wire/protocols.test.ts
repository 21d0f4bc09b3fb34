// The real packages talk to the simulated servers. `../real-servers.test.ts` compares the answers with recorded ones.
import { once } from 'node:events';
import { createConnection } from 'mysql2/promise';
import pg from 'pg';
import { describe, expect, it } from 'vitest';
import { Random, seedStream } from '../../../engine/kernel/random.ts';
import { sqlServer } from '../../../testing/fixtures/runtime/sql-driver.ts';
import { mysqlSummary, postgresSummary } from './summaries.ts';

const turn = () => new Promise((resolve) => setImmediate(resolve));
const failure = (promise) => promise.then(() => expect.unreachable()).catch((error) => error);
const GAP = /is not simulated\. This is a gap in Swarmscope/;

function serverOf(image, ...flags) {
  const server = sqlServer(image, undefined, flags);
  const open = async (options) => {
    if (!image.startsWith('postgres')) return createConnection({ ...server.login, ...options });
    const client = new pg.Client({ ...server.login, ...options }).on('error', () => {});
    await client.connect();
    return client;
  };
  /** Lets a query reach the server, and then lets time pass. */
  const outcomeAfter = async (seconds, promise) => {
    const outcome = promise.catch((error) => error);
    await turn();
    server.harness.pass(seconds);
    return outcome;
  };
  return { ...server, open, outcomeAfter };
}

describe('PostgreSQL', () => {
  it.for([
    [{ password: 'wrong' }, '28P01'],
    [{ user: 'nobody' }, '28P01'],
    [{ database: 'other' }, '3D000'],
    [{ options: '-c statement_timeout=soon' }, '22023'],
    [{ options: '-c search_path=shop' }, '0A000'],
  ])('refuses the login with %o', async ([options, code]) => {
    expect(await failure(serverOf('postgres:17').open(options))).toMatchObject({ code, severity: 'FATAL' });
  });

  it('gives each value its type', async () => {
    const client = await serverOf('postgres:17').open();
    const sql = 'SELECT $1::int2 a, 2::int8 b, true c, $2::text[] d, \'{"é":1}\'::jsonb e, $3::timestamptz f, null g';
    const row = { a: 1, b: '2', c: true, d: ['🐝', null], e: { é: 1 }, f: new Date(0), g: null };
    expect((await client.query(sql, [1, row.d, row.f])).rows).toEqual([row]);
  });

  it('keeps named statements, and sends their rows in parts', async () => {
    const client = await serverOf('postgres:17').open();
    const query = { name: 'count', text: 'SELECT n FROM generate_series(1, $1) n', rowMode: 'array' };
    expect((await client.query({ ...query, values: [5], rows: 2 })).rows.flat()).toEqual([1, 2, 3, 4, 5]);
    expect((await failure(client.query({ ...query, values: [] }))).message).toMatch(/statement "count" requires 1/);
    expect((await client.query({ ...query, values: [2] })).rows.flat()).toEqual([1, 2]);
  });

  it('runs the statements of a query in one transaction', async () => {
    const client = await serverOf('postgres:17').open();
    await failure(client.query('CREATE TABLE t (n int); SELECT 1 / 0'));
    expect((await failure(client.query('TABLE t'))).code).toBe('42P01');
  });

  it('ends a query at the timeout that its client has started with', async () => {
    const { open, outcomeAfter } = serverOf('postgres:17');
    const client = await open({ statement_timeout: 1000 });
    await client.query('SET statement_timeout = 0; RESET statement_timeout');
    expect((await outcomeAfter(1.1, client.query('SELECT pg_sleep(3)'))).code).toBe('57014');
  });

  it('frees the locks of a transaction that is idle for too long', async () => {
    const { open, outcomeAfter } = serverOf('postgres:17', '-c', 'idle_in_transaction_session_timeout=5s');
    const [a, b] = [await open(), await open()];
    const ended = once(a, 'error');
    await a.query('BEGIN; SELECT pg_advisory_xact_lock(1)');
    expect((await outcomeAfter(5.1, b.query('SELECT pg_advisory_lock(1)'))).rowCount).toBe(1);
    expect((await ended)[0].code).toBe('25P03');
  });

  it.for([
    ['pg_cancel_backend', '57014'],
    ['pg_terminate_backend', '57P01'],
  ])('ends a query by %s', async ([name, code]) => {
    const { open } = serverOf('postgres:17');
    const [a, b] = [await open(), await open()];
    const ended = failure(a.query('SELECT pg_sleep(100)'));
    await b.query(`SELECT ${name}($1)`, [a.processID]);
    expect((await ended).code).toBe(code);
  });

  it('notifies its listeners of what has been committed', async () => {
    const { open } = serverOf('postgres:17');
    const [a, b] = [await open(), await open()];
    const heard = [];
    await a.on('notification', ({ payload }) => heard.push(payload)).query('LISTEN news');
    await b.query("BEGIN; NOTIFY news, 'lost'; ROLLBACK; NOTIFY other, 'unheard'");
    await b.query("BEGIN; NOTIFY news, 'once'; SELECT pg_notify('news', 'once')");
    expect(heard).toEqual([]);
    await b.query('COMMIT');
    await turn();
    expect(heard).toEqual(['once']);
  });

  it('tells its clients that it shuts down', async () => {
    const { open, process } = serverOf('postgres:17');
    const ended = once(await open(), 'error');
    process.signal('INT');
    expect((await ended)[0].code).toBe('57P01');
    expect(process.err.join('')).toContain('received fast shutdown request');
  });

  it('reports what it lacks as our gap, and goes on', async () => {
    const client = await serverOf('postgres:17').open();
    expect((await failure(client.query('SELECT $1', [Buffer.of(1)]))).message).toMatch(GAP);
    expect((await failure(client.query('CREATE SEQUENCE s'))).message).toMatch(GAP);
    expect((await client.query('SELECT 1')).rowCount).toBe(1);
  });
});

describe('MySQL', () => {
  it.for([
    [{ password: 'wrong' }, 1045],
    [{ password: '' }, 1045],
    [{ database: 'other' }, 1049],
    [{ charset: 'latin1' }, 1235],
  ])('refuses the login with %o', async ([options, errno]) => {
    expect((await failure(serverOf('mysql:8.4').open(options))).errno).toBe(errno);
  });

  it('gives the same values as text and for a prepared statement', async () => {
    const client = await serverOf('mysql:8.4').open({ timezone: 'Z' });
    await client.query(
      'CREATE TABLE t (a TINYINT, b INT UNSIGNED, c BIGINT, d DOUBLE, e DECIMAL(4,2), f TEXT, g DATETIME(3), h DATE, i TIME, j JSON, k INT)',
    );
    const row = [
      -1,
      2 ** 32 - 1,
      -(2 ** 40),
      0.1,
      '1.50',
      "'\\🐝?",
      new Date(1500),
      new Date(0),
      '01:02:03',
      [1],
      null,
    ];
    await client.execute(`INSERT INTO t VALUES (${row.map(() => '?')})`, row);
    for (const ask of ['query', 'execute'])
      expect((await client[ask]({ sql: 'SELECT * FROM t', rowsAsArray: true }))[0]).toEqual([row]);
    expect((await client.execute("SELECT '?' AS mark FROM t LIMIT ?", ['1']))[0]).toEqual([{ mark: '?' }]);
    expect((await failure(client.execute('SELECT ?, ?', [1]))).errno).toBe(1210);
    expect((await failure(client.execute('SELECT ?', [Buffer.of(1)]))).message).toMatch(GAP);
  });

  it('runs several statements only if the client allows that', async () => {
    const { open } = serverOf('mysql:8.4');
    const sql = 'SELECT 1 AS a; SELECT 2 AS b';
    expect((await failure((await open()).query(sql))).errno).toBe(1064);
    expect((await (await open({ multipleStatements: true })).query(sql))[0]).toEqual([[{ a: 1 }], [{ b: 2 }]]);
  });

  it('closes a connection after 8 idle hours', async () => {
    const { open, harness } = serverOf('mysql:8.4');
    const client = await open();
    const ended = once(client, 'error');
    harness.pass(28_799);
    await client.ping();
    harness.pass(28_801);
    expect((await ended)[0].message).toMatch(/because of inactivity/);
  });

  it('ends a query by KILL, and a transaction by a reset', async () => {
    const { open } = serverOf('mysql:8.4');
    const [a, b] = [await open(), await open()];
    for (const sql of ['CREATE TABLE t (n INT PRIMARY KEY)', 'BEGIN', 'INSERT INTO t VALUES (1)']) await a.query(sql);
    const ended = failure(b.query('INSERT INTO t VALUES (1)'));
    await a.query(`KILL QUERY ${b.threadId}`);
    expect((await ended).errno).toBe(1317);
    await a.reset();
    expect((await b.query('INSERT INTO t VALUES (1)'))[0].affectedRows).toBe(1);
  });
});

it.for([
  ['postgres:17', "CREATE USER u PASSWORD 'pw'", [7, 3], [/slots are reserved/, /too many clients/]],
  ['mysql:8.4', "CREATE USER u IDENTIFIED BY 'pw'", [10, 1], [/Too many connections/, /Too many connections/]],
])('%s has a limit of connections, and keeps some for the superuser', async ([image, create, counts, errors]) => {
  const { open } = serverOf(image, '--max-connections=10');
  let last = await open();
  await last.query(create);
  for (const [i, user] of ['u', 'root'].entries()) {
    for (let count = 1 - i; count < counts[i]; count++) last = await open({ user });
    expect((await failure(open({ user }))).message).toMatch(errors[i]);
  }
  await last.end();
  await (await open()).query('SELECT 1');
});

describe.for([
  ['postgres:17', 5432, postgresSummary, 'SELECT $1::int', 'query'],
  ['mysql:8.4', 3306, mysqlSummary, 'SELECT ?', 'execute'],
])('the bytes that are sent to %s', ([image, port, summaryOf, sql, method]) => {
  async function recorded() {
    const { open, login } = serverOf(image);
    const sent = [];
    const stream = () => {
      const socket = login.stream();
      const write = socket.write.bind(socket);
      return Object.assign(socket, { write: (chunk) => sent.push(chunk.toString('latin1')) && write(chunk) });
    };
    await (await open({ stream }))[method](sql, [12_345]);
    return sent;
  }

  it('are summarized without their secrets', async () => {
    const summaries = (await recorded()).map(summaryOf).join('\n');
    expect(summaries).toContain('login root');
    expect(summaries).toContain(sql);
    expect(summaries).not.toMatch(/12345|pw/);
  });

  it('may be cut anywhere, and break no server if they are damaged', async () => {
    const bytes = (await recorded()).join('');
    const answerTo = (parts) => {
      let answer = '';
      const stream = sqlServer(image).harness.stream('db', port, (more) => void (answer += more ?? ''));
      for (const part of parts) stream.write(part);
      return answer;
    };
    expect(answerTo([...bytes])).toBe(answerTo([bytes]));
    const rng = new Random(seedStream(1, 'damage'));
    for (let i = 0; i < 200; i++)
      expect(() =>
        answerTo([[...bytes].with(rng.int(bytes.length), String.fromCharCode(rng.int(256))).join('')]),
      ).not.toThrow();
  });
});

describe('what a client is told besides rows', () => {
  it.for([
    ['COMMIT', 'WARNING 25P01 there is no transaction in progress'],
    ['ROLLBACK', 'WARNING 25P01 there is no transaction in progress'],
    ['BEGIN; BEGIN; COMMIT', 'WARNING 25001 there is already a transaction in progress'],
    ['DROP TABLE IF EXISTS t', 'NOTICE 00000 table "t" does not exist, skipping'],
    [
      'CREATE TABLE t (n int); CREATE TABLE IF NOT EXISTS t (n int)',
      'NOTICE 42P07 relation "t" already exists, skipping',
    ],
  ])('has a notice for %s', async ([sql, notice]) => {
    const client = await serverOf('postgres:17').open();
    const notices = [];
    await client
      .on('notice', ({ severity, code, message }) => notices.push(`${severity} ${code} ${message}`))
      .query(sql);
    expect(notices).toEqual([notice]);
  });

  it("has MySQL's summary of an UPDATE, and a parameter's type", async () => {
    const client = await serverOf('mariadb:11').open();
    await client.query('CREATE TABLE t (n int)');
    await client.execute('INSERT INTO t VALUES (?)', [1]);
    expect((await client.query('UPDATE t SET n = 2'))[0].info).toBe('Rows matched: 1  Changed: 1  Warnings: 0');
    const [rows] = await client.execute('SELECT ? a, n / ? b FROM t WHERE n = ? LIMIT ?', [1.5, 4, 2, 1]);
    expect(rows).toEqual([{ a: 1.5, b: 0.5 }]);
  });

  it('has a gap for INSERT IGNORE of a value that MySQL would replace', async () => {
    const client = await serverOf('mariadb:11').open();
    await client.query('CREATE TABLE t (n int NOT NULL)');
    expect((await failure(client.query('INSERT IGNORE INTO t VALUES (NULL)'))).message).toMatch(GAP);
  });
});
