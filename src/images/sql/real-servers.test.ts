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

const CLIENTS = {
  async postgres(login) {
    const { Client } = await import('pg');
    const client = new Client({ ...login, types: { getTypeParser: () => String } });
    await client.connect();
    const ask = (text, values) =>
      client.query({ text, values, rowMode: 'array' }).then(
        ({ command, rowCount, fields, rows }) => ({ command, rowCount, columns: fields.map(({ name }) => name), rows }),
        ({ code, message }) => ({ code, message }),
      );
    return { client, ask };
  },
  async mariadb(login) {
    const { createConnection } = await import('mysql2/promise');
    const client = await createConnection({ ...login, rowsAsArray: true, typeCast: (field) => field.string() });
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

/** MySQL and the versions of MariaDB word these differently, so only their numbers are compared. */
const comparable = (answer) =>
  /^(1052|1054|1064|1292|1366|1690)/.test(answer.error) ? answer.error.slice(0, 12) : answer;

it.for(['postgres', 'mariadb'])('answers as %s does', async (name) => {
  const url = process.env[`RECORD_${name.toUpperCase()}`];
  const answersOf = async (login) => {
    const { client, ask } = await CLIENTS[name](login);
    const answers = [];
    for (const query of queriesOf(name)) answers.push(await ask(...query));
    await client.end();
    return answers;
  };
  if (url) {
    const answers = await answersOf(name === 'postgres' ? { connectionString: url } : { uri: url });
    writeFileSync(file(`${name}.jsonl`), answers.map((answer) => `${JSON.stringify(answer)}\n`).join(''));
  }
  const simulated = await answersOf(sqlServer(name).login);
  const real = linesOf(`${name}.jsonl`).map((line) => JSON.parse(line));
  const differences = queriesOf(name).flatMap(([sql], i) => {
    const [ours, theirs] = [simulated[i], real[i]].map((answer) => JSON.stringify(comparable(answer)));
    return ours === theirs ? [] : `${sql}\n  ours: ${ours}\n  real: ${theirs}`;
  });
  expect(differences.join('\n')).toBe('');
});
