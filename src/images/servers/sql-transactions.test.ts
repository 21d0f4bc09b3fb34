import { describe, expect, it } from 'vitest';
import { bank, MONEY, raise } from '../../testing/fixtures/runtime/sql-driver.ts';

const all = (connection, ...statements) => statements.map((sql) => connection.query(sql)).at(-1);
const money = (connection, sql = MONEY) => connection.query(sql).rows.flat();

describe('MySQL', () => {
  it('reads the rows as they were at the first read, until the transaction ends', () => {
    const { a, b } = bank('mysql:8.4');
    a.query('START TRANSACTION');
    b.query(raise(1));
    expect(money(a)).toEqual([11, 20]);
    all(b, raise(1), 'DELETE FROM accounts WHERE id = 2', 'INSERT INTO accounts VALUES (3, 30), (4, 40)');
    expect(money(a)).toEqual([11, 20]);
    expect(money(a, 'SELECT count(*) FROM accounts')).toEqual([2]);
    expect(money(a, `${MONEY} FOR UPDATE`)).toEqual([12, 30, 40]);
    a.query('COMMIT');
    expect(money(a)).toEqual([12, 30, 40]);
  });

  it.for(['PRIMARY KEY', ''])('writes the latest row, and then sees only that one (%s)', (key) => {
    const { a, b } = bank('mysql:8.4', key);
    a.query('START TRANSACTION WITH CONSISTENT SNAPSHOT');
    all(b, raise(1), raise(1), raise(2));
    a.query(raise(1));
    expect(money(a)).toEqual([13, 20]);
    all(a, 'DELETE FROM accounts WHERE id = 2', 'COMMIT');
    expect(money(b)).toEqual([13]);
  });

  it.for([
    ['SET TRANSACTION ISOLATION LEVEL READ COMMITTED', [11, 11]],
    ['SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED', [11, 12]],
    ["SET @@session.transaction_isolation = 'READ-COMMITTED'", [11, 12]],
    ['SET GLOBAL TRANSACTION ISOLATION LEVEL READ COMMITTED', [10, 11]],
  ])('follows %s', ([setting, seen]) => {
    const { a, b } = bank('mysql:8.4');
    expect(a.query(setting).ok).toBe(true);
    const secondRead = () => all(a, 'BEGIN', MONEY) && b.query(raise(1)) && money(a)[0];
    expect([secondRead(), secondRead()]).toEqual(seen);
  });

  it('stays in a transaction without autocommit', () => {
    const { a, b } = bank('mysql:8.4');
    all(a, 'SET autocommit = 0', raise(1));
    expect(money(b)).toEqual([10, 20]);
    a.query('SET autocommit = 1');
    expect(money(b)).toEqual([11, 20]);
  });

  it('gives up a statement, but not its transaction, after 50 s of waiting for a row', () => {
    const { a, b, harness } = bank('mysql:8.4');
    all(a, 'BEGIN', raise(1));
    expect(all(b, 'BEGIN', raise(2), raise(1))).toBeUndefined();
    harness.pass(49);
    expect(b.last().ok).toBe(true);
    harness.pass(2);
    expect(b.last().mysql).toMatch(/^1205/);
    expect(money(b)).toEqual([10, 21]);
  });
});

it.for([
  ['postgres:17', /could not serialize access due to concurrent update/],
  ['mariadb:11.8', /1020 \(HY000\): Record has changed/],
])('%s refuses to change a row that has changed since the snapshot', ([image, error]) => {
  const { a, b } = bank(image);
  all(a, image.startsWith('postgres') ? 'BEGIN ISOLATION LEVEL REPEATABLE READ' : 'BEGIN', MONEY);
  b.query(raise(1));
  expect(money(a)).toEqual([10, 20]);
  expect(a.query(raise(2)).ok).toBe(true);
  expect(JSON.stringify(a.query(raise(1)))).toMatch(error);
  a.query('COMMIT');
  expect(money(b)).toEqual([11, 20]);
});

it.for([
  ['postgres:17', "SET statement_timeout = '1s'", 'SELECT pg_sleep(3)', /statement timeout/],
  ['postgres:17', 'SET statement_timeout TO 1000', raise(1), /statement timeout/],
  ['postgres:17', "BEGIN; SET LOCAL lock_timeout = '1s'", 'DROP TABLE accounts', /lock timeout/],
  ['mysql:8.4', 'SET max_execution_time = 1000', 'SELECT SLEEP(3) FROM accounts', /3024/],
  ['mysql:8.4', 'SET max_execution_time = 1000', 'SELECT SLEEP(3)', /\[\[1\]\]/],
  ['mysql:8.4', 'SET innodb_lock_wait_timeout = 1', raise(1), /1205/],
  ['mariadb:11.8', 'SET max_statement_time = 1', raise(1), /1969/],
])('%s: after %s, ends %s', ([image, setting, sql, end]) => {
  const { a, b, harness } = bank(image);
  all(a, 'BEGIN', raise(1));
  expect(all(b, setting, sql)).toBeUndefined();
  harness.pass(0.9);
  expect(b.last().tag).toBe('SET');
  harness.pass(0.2);
  expect(JSON.stringify(b.last())).toMatch(end);
});

it('holds its locks while a statement sleeps, and commits only afterwards', () => {
  const { a, b, harness } = bank();
  a.query(`BEGIN; ${raise(1)}; SELECT pg_sleep(2); COMMIT`);
  expect(money(b)).toEqual([10, 20]);
  expect(b.query(raise(1))).toBeUndefined();
  harness.pass(2);
  expect(money(b)).toEqual([12, 20]);
});

it.for([
  ['COMMIT', 'pg_type_typname_nsp_index'],
  ['ROLLBACK', undefined],
])('lets two transactions that create the same table conflict, if the first ends with %s', ([end, key]) => {
  const { a, b } = bank();
  const create = 'CREATE TABLE IF NOT EXISTS items (id serial)';
  all(a, 'BEGIN', create);
  expect(b.query(create)).toBeUndefined();
  a.query(end);
  expect(b.last().constraint).toBe(key);
  expect(b.query(create).ok).toBe(true);
});

it('writes as much for an update in a large table as in a small one', () => {
  const written = (count) => {
    const { a, process } = bank();
    a.query(`INSERT INTO accounts SELECT n, n FROM generate_series(3, ${count}) n`);
    const texts = () => Object.entries(process.disk).map(([path, { text }]) => path + text);
    const before = new Set(texts());
    a.query(raise(1));
    return texts().filter((text) => !before.has(text)).length;
  };
  expect([written(100), written(2000)]).toEqual([2, 2]);
});

describe('a transaction that has read a table', () => {
  it.for(['ALTER TABLE accounts ADD n INT', 'TRUNCATE accounts', 'DROP TABLE accounts'])('holds up %s', (sql) => {
    const { a, b } = bank();
    all(a, 'BEGIN', 'SELECT * FROM accounts');
    expect(b.query(sql)).toBeUndefined();
    expect(money(a)).toEqual([10, 20]);
    a.query('COMMIT');
    expect(b.last()).toMatchObject({ ok: true, tag: expect.stringMatching(/ TABLE$/) });
  });

  it('holds up later readers through a waiting ALTER, until that gives up', () => {
    const { a, b, connect, harness } = bank();
    const c = connect();
    all(a, 'BEGIN', MONEY);
    all(b, "SET lock_timeout = '1s'", 'ALTER TABLE accounts ADD n INT');
    expect(c.query(MONEY)).toBeUndefined();
    harness.pass(1.1);
    expect([b.last().code, c.last().rows.flat()]).toEqual(['55P03', [10, 20]]);
  });

  it('does not hold up CREATE INDEX, and waits for an uncommitted ALTER', () => {
    const { a, b } = bank();
    all(a, 'BEGIN', MONEY);
    expect(all(b, 'BEGIN', 'CREATE INDEX ON accounts (money)').ok).toBe(true);
    expect(all(a, 'COMMIT', MONEY).ok).toBe(true);
    b.query('ALTER TABLE accounts ADD n INT');
    expect(a.query('SELECT * FROM accounts')).toBeUndefined();
    b.query('COMMIT');
    expect(a.last().columns).toEqual(['id', 'money', 'n']);
  });
});
