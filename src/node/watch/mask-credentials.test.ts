// @module-tag slow
import { describe, expect, it } from 'vitest';
import { hiddenValues, MASK, mask, maskLine, unmask } from './mask-credentials.ts';

const service = {
  Spec: {
    Name: 'db',
    Labels: { 'app.password': 'hunter2', team: 'red' },
    TaskTemplate: {
      ContainerSpec: {
        Image: 'postgres:15',
        Env: [
          'POSTGRES_PASSWORD=hunter2',
          'POSTGRES_USER=me',
          'URL=postgres://me:hunter2@db/x',
          'AWS_SECRET_ACCESS_KEY=a=b',
          'EMPTY_TOKEN=',
        ],
        Args: ['--password=hunter2', '--api-key', 'hunter2', '--verbose'],
        Secrets: [{ SecretName: 'pw', SecretID: 'abc' }],
      },
    },
  },
};

describe('credentials', () => {
  it('are masked where they look like credentials', () => {
    const shown = mask(service) as typeof service;
    expect(JSON.stringify(shown)).not.toContain('hunter2');
    expect(shown.Spec.TaskTemplate.ContainerSpec.Env).toEqual([
      `POSTGRES_PASSWORD=${MASK}`,
      'POSTGRES_USER=me',
      `URL=postgres://me:${MASK}@db/x`,
      `AWS_SECRET_ACCESS_KEY=${MASK}`,
      'EMPTY_TOKEN=',
    ]);
    expect(shown.Spec.TaskTemplate.ContainerSpec.Args).toEqual([`--password=${MASK}`, '--api-key', MASK, '--verbose']);
    expect(shown.Spec.Labels).toEqual({ 'app.password': MASK, team: 'red' });
    expect(shown.Spec.TaskTemplate.ContainerSpec.Secrets).toEqual([{ SecretName: 'pw', SecretID: 'abc' }]);
  });

  it.each([
    [{ JoinTokens: { Worker: 'SWMTKN-1-x', Manager: 'SWMTKN-1-y' } }, { JoinTokens: { Worker: MASK, Manager: MASK } }],
    [{ Spec: { Name: 'site', Data: 'aGVsbG8=' } }, { Spec: { Name: 'site', Data: MASK } }],
    [
      ['PATH=/bin', 'MONKEY=1', 'KEYBOARD=de'],
      ['PATH=/bin', 'MONKEY=1', 'KEYBOARD=de'],
    ],
    [
      { Role: 'worker', n: 3, none: null },
      { Role: 'worker', n: 3, none: null },
    ],
  ])('%j is shown as %j', (value, shown) => {
    expect(mask(value)).toEqual(shown);
  });

  it('are also recognised by their values', () => {
    expect(hiddenValues(service)).toEqual(['hunter2']);
    expect(
      hiddenValues(['A_TOKEN=longer than', 'A_KEY=abcd', 'PIN_TOKEN=123', 'postgres://a:first@b,c://d:second@e']),
    ).toEqual(['longer than', 'second', 'first', 'abcd']);
  });

  it.each([
    ['password=word', `password=${MASK}`],
    ['{"level":"info","apiKey":"abc","user":"me"}', `{"level":"info","apiKey":"${MASK}","user":"me"}`],
    ['GET /login?user=me&token=abc&x=1 200', `GET /login?user=me&token=${MASK}&x=1 200`],
    ['DB_PASSWORD: word, retrying', `DB_PASSWORD: ${MASK}, retrying`],
    ['Authorization: Bearer abcdefghij.klm', `Authorization: Bearer ${MASK}`],
    ['join with SWMTKN-1-abcdefghijk-lmn', `join with SWMTKN-${MASK}`],
    ['12:30:00 listening on port: 80, monkey=1', '12:30:00 listening on port: 80, monkey=1'],
  ])('in a log: %s', (line, shown) => {
    expect(maskLine(line)).toBe(shown);
  });

  it('are restored when the masked object is sent back', () => {
    expect(unmask(mask(service), service)).toEqual({ value: service });
  });

  it('are restored although other values were added or removed', () => {
    const shown = mask(service) as typeof service;
    const { Env } = shown.Spec.TaskTemplate.ContainerSpec;
    shown.Spec.TaskTemplate.ContainerSpec.Env = ['NEW=1', ...Env.slice(1), Env[0]!];
    const back = unmask(shown, service)?.value as typeof service;
    expect(back.Spec.TaskTemplate.ContainerSpec.Env).toEqual([
      'NEW=1',
      'POSTGRES_USER=me',
      'URL=postgres://me:hunter2@db/x',
      'AWS_SECRET_ACCESS_KEY=a=b',
      'EMPTY_TOKEN=',
      'POSTGRES_PASSWORD=hunter2',
    ]);
  });

  it('are rejected if they have no original', () => {
    expect(unmask({ Env: [`PASSWORD=${MASK}`] }, { Env: [] })).toBeNull();
  });
});

it.each(['SOURCE=me:«»@(db:3306)/', 'JAVA_OPTS=-Dmail.pw=«» -Dmail.user=me', '-Dmail.pw=«»'])('masks %s', (form) => {
  expect(mask([form.replace('«»', 's3same')])).toEqual([form.replace('«»', MASK)]);
});
