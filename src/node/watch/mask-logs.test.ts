// @module-tag slow
import { describe, expect, it } from 'vitest';
import { createLogMask as createMask } from './mask-logs.ts';
import { MASK } from './mask-objects.ts';

/** Drops the digits that tell the placeholders apart. */
const createLogMask: typeof createMask = (...options) => {
  const masked = createMask(...options);
  return (text) => masked(text).replace(/(•|%A2)[a-f\d]{8}/g, '$1');
};

const service = (...Env: string[]) => ({
  Spec: { Name: 'db', TaskTemplate: { ContainerSpec: { Image: 'docker.io/library/postgres:16', Env } } },
});
const STAMP = '2025-07-01T12:00:00.000000000Z';
const ORIGIN = 'com.docker.swarm.node.id=n1abc,com.docker.swarm.service.id=s1,com.docker.swarm.task.id=t1';
const both = { timestamps: '1', details: 'true' };

describe('masking logs', () => {
  it.each(['docker', 'n1abc', 'task.id', '00:00'])('the password %s leaves the prefix intact', (word) => {
    const masked = createLogMask(service(`POSTGRES_PASSWORD=${word}`), both);
    expect(masked(`${STAMP} ${ORIGIN} using ${word}\n${STAMP} ${ORIGIN} \n`)).toBe(
      `${STAMP} ${ORIGIN} using ${MASK}\n${STAMP} ${ORIGIN} \n`,
    );
  });

  it.each([
    ['docker', '/docker-entrypoint.sh: running /docker-entrypoint-initdb.d/init.sql'],
    ['docker', 'dockerd pulled from docker.io'],
    ['postgres', 'The files will be owned by user "postgres".'],
    ['postgres', 'FATAL: password authentication failed for user "postgres"'],
    ['5432', 'process 154321 exited'],
  ])('the password %s cannot be read from gaps in: %s', (word, line) => {
    expect(createLogMask(service(`POSTGRES_PASSWORD=${word}`))(line)).toBe(line);
  });

  it.each([
    ['docker', 'connecting as me:docker.', `connecting as me:${MASK}.`],
    ['host=db password=Fuchs(12)', 'wrong Fuchs(12)', `wrong ${MASK}`],
    ['abc', 'POSTGRES_PASSWORD=abc', `POSTGRES_PASSWORD=${MASK}`],
    ['hunter2', 'mysql -phunter2\r', `mysql -p${MASK}\r`],
    ['first line\nsecond line', 'second line', MASK],
  ])('the password %j is masked in: %s', (word, line, shown) => {
    expect(createLogMask(service(`POSTGRES_PASSWORD=${word}`))(line)).toBe(shown);
  });

  it('masks a credential among the details, and keeps them parsable', () => {
    const masked = createLogMask(service('DB_PASSWORD=a b'), { details: '1' });
    expect(masked(`DB_PASSWORD=a+b,MODE=x+y,${ORIGIN} hi\n`)).toBe(
      `DB_PASSWORD=${encodeURIComponent(MASK)},MODE=${encodeURIComponent(MASK)},${ORIGIN} hi\n`,
    );
  });

  it('takes nothing for a prefix unless one was requested', () => {
    const masked = createLogMask(service('DB_PASSWORD=n1abc'), { details: '0' });
    expect(masked('com.docker.swarm.node.id=n1abc hi')).toBe(`com.docker.swarm.node.id=${MASK} hi`);
  });
});
