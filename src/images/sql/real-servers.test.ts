// `testdata/NAME.sql` has one query a line, with its parameters in a comment. `NAME.jsonl` has the real server's answers.
// To record them again, set RECORD_POSTGRES or RECORD_MARIADB to the URL of an empty database `app`.
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { sqlServer } from '../../testing/fixtures/runtime/sql-driver.ts';

const file = (name) => new URL(`testdata/${name}`, import.meta.url);
const linesOf = (name) => readFileSync(file(name), 'utf8').trim().split(/\r?\n/);
const queriesOf = (name) =>
  linesOf(`${name}.sql`)
    .map((line) => line.split(' -- '))
    .map(([sql, values]) => [sql, JSON.parse(values ?? '[]')]);

const REAL = {
  async postgres(connectionString) {
    const { Client } = await import('pg');
    const client = new Client({ connectionString, types: { getTypeParser: () => String } });
    await client.connect();
    const ask = (text, values) =>
      client.query({ text, values, rowMode: 'array' }).then(
        ({ command, rowCount, fields, rows }) => ({ command, rowCount, columns: fields.map(({ name }) => name), rows }),
        ({ code, message }) => ({ code, message }),
      );
    return { client, ask };
  },
  async mariadb(uri) {
    const { createConnection } = await import('mysql2/promise');
    const client = await createConnection({ uri, rowsAsArray: true, typeCast: (field) => field.string() });
    const ask = (text) =>
      client.query(text).then(
        ([rows, fields]) =>
          fields
            ? { columns: fields.map(({ name }) => name), rows }
            : { affected: rows.affectedRows, insertId: rows.insertId, changed: rows.changedRows },
        ({ errno, sqlState, message }) => ({ error: `${errno} (${sqlState}): ${message}` }),
      );
    return { client, ask };
  },
};

const texts = (rows) => rows.map((row) => row.map((cell) => (cell === null ? null : String(cell))));
const countOf = (tag) => Number(/\d+$/.exec(tag)?.[0] ?? Number.NaN);

const OURS = {
  postgres: ({ ok, tag, columns, rows, code, message }) =>
    ok
      ? {
          command: tag.split(' ')[0],
          rowCount: Number.isNaN(countOf(tag)) ? null : countOf(tag),
          columns,
          rows: texts(rows),
        }
      : { code, message },
  mariadb: ({ ok, tag, columns, rows, insertId = 0, changed = 0, mysql, message }) =>
    !ok
      ? { error: mysql ?? message }
      : columns.length > 0
        ? { columns, rows: texts(rows) }
        : { affected: countOf(tag) || 0, insertId, changed },
};

/** MySQL and the versions of MariaDB word these differently, so only their numbers are compared. */
const comparable = (answer) => (/^(1052|1054|1064|1292|1366)/.test(answer.error) ? answer.error.slice(0, 12) : answer);

it.for(['postgres', 'mariadb'])('answers as %s does', async (name) => {
  const url = process.env[`RECORD_${name.toUpperCase()}`];
  if (url) {
    const { client, ask } = await REAL[name](url);
    let recorded = '';
    for (const query of queriesOf(name)) recorded += `${JSON.stringify(await ask(...query))}\n`;
    writeFileSync(file(`${name}.jsonl`), recorded);
    await client.end();
  }
  const { query } = sqlServer(name).connect();
  const real = linesOf(`${name}.jsonl`).map((line) => JSON.parse(line));
  const differences = queriesOf(name).flatMap(([sql, values], i) => {
    const [ours, theirs] = [OURS[name](query(sql, values)), real[i]].map((answer) =>
      JSON.stringify(comparable(answer)),
    );
    return ours === theirs ? [] : `${sql}\n  ours: ${ours}\n  real: ${theirs}`;
  });
  expect(differences.join('\n')).toBe('');
});
