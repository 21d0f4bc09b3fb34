// @module-tag slow
import { describe, expect, it } from 'vitest';
import { Random, seedStream } from '../../engine/kernel/random.ts';
import { bank, MONEY, raise, sqlServer } from '../../testing/fixtures/runtime/sql-driver.ts';

describe.for(['postgres:17', 'mysql:8.4'])('transactions in %s', (image) => {
  it('hide their changes, and make only writers of the same row wait', () => {
    const { a, b } = bank(image);
    a.query('BEGIN');
    a.query(raise(1));
    expect(b.query(raise(2)).ok).toBe(true);
    expect(b.query(MONEY).rows).toEqual([[10], [21]]);
    expect(b.query(raise(1))).toBeUndefined();
    a.query('COMMIT');
    expect(b.last().tag).toBe('UPDATE 1');
    expect(a.query(MONEY).rows).toEqual([[12], [21]]);
  });

  it('roll back when their client goes away', () => {
    const { a, b } = bank(image);
    a.query('BEGIN');
    a.query('INSERT INTO accounts VALUES (3, 1)');
    expect(b.query('INSERT INTO accounts VALUES (3, 2)')).toBeUndefined();
    a.close();
    expect(b.query(MONEY).rows).toEqual([[10], [20], [2]]);
  });

  it('end a deadlock', () => {
    const { a, b } = bank(image);
    for (const sql of ['BEGIN', raise(1)]) a.query(sql);
    for (const sql of ['BEGIN', raise(2), raise(1)]) b.query(sql);
    expect(a.query(raise(2)).code).toBe('40P01');
    expect(b.last().tag).toBe('UPDATE 1');
  });

  it('skip locked rows if asked', () => {
    const { a, b } = bank(image);
    const next = 'SELECT id FROM accounts ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED';
    a.query('BEGIN');
    expect([a.query(next).rows, b.query(next).rows]).toEqual([[[1]], [[2]]]);
  });
});

it('keeps only committed rows in the volume, across its pages', () => {
  const { a, process } = bank();
  a.query('INSERT INTO accounts SELECT n, n FROM generate_series(3, 300) n');
  a.query('DELETE FROM accounts WHERE id = 200; UPDATE accounts SET money = 0 WHERE id = 100');
  a.query('BEGIN; DELETE FROM accounts');
  const { query } = sqlServer('postgres:17', process.disk).connect();
  expect(query('SELECT count(*), sum(money) FROM accounts').rows).toEqual([[299, 45_150 + 27 - 300]]);
  expect(query('INSERT INTO accounts VALUES (5, 0)').code).toBe('23505');
});

it('lets one connection at a time hold an advisory lock', () => {
  const { a, b } = bank();
  a.query('SELECT pg_advisory_lock(7)');
  expect(b.query('SELECT pg_try_advisory_lock(7), pg_try_advisory_lock(8)').rows).toEqual([['f', 't']]);
  expect(b.query('SELECT pg_advisory_xact_lock(7)')).toBeUndefined();
  a.query('SELECT pg_advisory_unlock(7)');
  expect(b.last().columns).toEqual(['pg_advisory_xact_lock']);
  expect(a.query('SELECT pg_try_advisory_lock(7)').rows).toEqual([['t']]);
});

it('keeps the tables of two databases apart', () => {
  const { a, connect } = bank();
  a.query('CREATE DATABASE other');
  expect(connect('other').query(MONEY).code).toBe('42P01');
});

it('reads a volume that 2.0.0 has written', () => {
  const { process } = sqlServer('postgres:17');
  const columns = [
    { name: 'id', fallback: null, serial: 2 },
    { name: 'name', fallback: 'none' },
    { name: 'price', fallback: null },
  ];
  const tables = [
    {
      name: 'toys',
      database: 'app',
      columns,
      keys: [[1]],
      rows: [
        [1, 'ball', '2.50'],
        [2, 7, 3],
      ],
    },
  ];
  const data = { version: '17', trust: true, passwords: {}, databases: ['app'], tables, skipped: [] };
  process.act((_, { files }) => files.write('/var/lib/postgresql/data/swarmscope.json', JSON.stringify(data)));
  const { query } = sqlServer('postgres:17', process.disk).connect();
  expect(query('INSERT INTO toys (price) VALUES (1) RETURNING id, name').rows).toEqual([[3, 'none']]);
  expect(query("SELECT sum(price) FROM toys WHERE name <> '7'").rows).toEqual([['3.50']]);
  expect(query("INSERT INTO toys (name) VALUES ('ball')").code).toBe('23505');
});

it.for([
  ['recursion', 'WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i FROM n) SELECT count(*) FROM n'],
  ['text', "WITH RECURSIVE t(s) AS (SELECT 'a' UNION ALL SELECT s || s FROM t) SELECT * FROM t"],
  ['nesting', `SELECT 1${' + 1'.repeat(30_000)}`],
])('gives up on endless %s as our gap, and goes on', ([, sql]) => {
  const { a, harness } = bank();
  a.query(sql);
  harness.pass(10);
  expect(a.last().gap).toBeDefined();
  expect(a.query(MONEY).rows).toEqual([[10], [20]]);
});

it('takes time and chance from the engine', () => {
  const ask = () => bank().a.query('SELECT now(), random(), gen_random_uuid()').rows;
  expect(ask()).toEqual(ask());
  expect(ask()[0][0]).toMatch(/^2026-01-01 00:00:03/);
});

it('lets one connection sleep', () => {
  const { a, b, harness } = bank();
  expect(a.query('SELECT pg_sleep(2)')).toBeUndefined();
  expect(b.query(MONEY).ok).toBe(true);
  harness.pass(2);
  expect(a.last().columns).toEqual(['pg_sleep']);
});

it('calls valid SQL that it lacks a gap, and not an error', () => {
  expect(bank().a.query('SELECT md5(money::text) FROM accounts').gap).toMatch(/^the function md5/);
  expect(bank('mysql:8.4').a.query("SELECT id FROM accounts WHERE id REGEXP '1'").gap).toMatch(/REGEXP/);
  expect(bank('mysql:8.4').a.query('INSERT INTO accounts VALUES (3, 3) RETURNING id').mysql).toMatch(
    /^1064 .*near 'RETURNING id'/,
  );
});

it('answers from its own rows while a fork of the same server uses SQLite too', () => {
  const rng = new Random(seedStream(1, 'forks'));
  const forks = [bank(), bank()].map(({ a }) => a.query);
  for (let i = 0; i < 300; i++) {
    const [query, id] = [forks[rng.int(2)], rng.int(8)];
    const changes = [
      raise(id),
      `DELETE FROM accounts WHERE id = ${id}`,
      `INSERT INTO accounts VALUES (${id}, 0) ON CONFLICT DO NOTHING`,
    ];
    expect(query([...changes, 'BEGIN', 'ROLLBACK', 'COMMIT'][rng.int(6)]).ok).toBe(true);
    // Only the query with a condition reaches SQLite.
    expect(query('SELECT id, money FROM accounts WHERE id >= 0').rows).toEqual(
      query('SELECT id, money FROM accounts').rows,
    );
  }
});
