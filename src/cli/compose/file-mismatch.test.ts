import { expect, test } from 'vitest';
import { fileMismatchOf } from './file-mismatch.ts';
import { stackProblemOf } from './slips.ts';

const WEB = 'services:\n  web:\n    image: nginx\n';
const mismatchOf = (text: string) => fileMismatchOf('s.yml', text, stackProblemOf, 'stack');

test.each([
  ['    ports: 80:80', 4, { is: 'add-dashes' }],
  ['    ports:\n      -8080:80', 5, { is: 'no-space-after-dash' }],
  ['    environment:\n      - A: "1"\n      - B: x', 5, { is: 'dash-and-colon', form: '- A=…' }],
  ['    environment:\n      A=1\n      B=2', 4, { is: 'add-dashes' }],
  ['    environment:\n      DEBUG: true', 5, { is: 'quote', form: 'DEBUG: "true"' }],
  ['    env_file:\n      - path: a.env', 5, { is: 'value-only' }],
  ['    command:\n      - echo a: b', 5, { is: 'quote' }],
  ['    deploy:\n      - replicas: 3', 4, { is: 'remove-dashes' }],
  ['    deploy:\n      replicas: "3"', 5, { is: 'unquote', form: 'replicas: 3' }],
  ['    deploy:\n      replicas: three', 5, undefined],
  ['    deploy:\n      replicas=3', 5, { is: 'equals-sign' }],
  [
    '    deploy:\n      placement:\n        constraints:\n          - node.role: worker',
    7,
    { is: 'dash-and-colon', form: '- node.role==…' },
  ],
  ['    deploy: { resources: { limits: { memory: 128 } } }', 4, { is: 'rewrite', form: 'memory: 128M' }],
  ['    healthcheck:\n      interval: 10', 5, { is: 'rewrite', form: 'interval: 10s' }],
  ['   ports:\n      - 80:80', 4, { is: 'indent', spaces: 4 }],
  ['     ports:\n      - 80:80', 4, { is: 'indent', spaces: 4 }],
  ['\tports: [80]', 4, { is: 'tab' }],
  ['    ports\n      - 80:80', 4, { is: 'no-colon' }],
  ['    ports:\n      - "80:80', 5, { is: 'open-quote' }],
  ['    profiles:\n      - debug', 4, { is: 'remove' }],
])('%j is repaired in line %i by %j, also with CRLF and a BOM', (rest, line, repair) => {
  const text = `${WEB}${rest}\n`;
  const mismatch = mismatchOf(text);
  expect([mismatch?.line, mismatch?.repair]).toEqual([line, repair]);
  expect(mismatchOf(`\ufeff${text.replaceAll('\n', '\r\n')}`)).toEqual(mismatch);
});

test.each([
  ['    pull_policy: always', true],
  ['    mem_limit: 1g', true],
  ['    read_only: "true"', true],
  ['    colour: red', undefined],
  ['    deploy: { replicas: three }', undefined],
])('whether Compose accepts %j is %s', (rest, suitsCompose) => {
  expect(mismatchOf(WEB + rest)).toMatchObject({ line: 4 });
  expect(mismatchOf(WEB + rest)?.suitsCompose).toBe(suitsCompose);
});

test.each([
  '    environment:\n      - PASSWORD: 4711',
  '    command: [redis-server, --requirepass, 4711]',
  '    environment: 4711',
])('no value is quoted from %j', (rest) =>
  expect(JSON.stringify(mismatchOf(WEB + rest))).toMatch(/^(?!.*4711).*"line"/),
);

test('a file that loads has no mismatch', () => expect(mismatchOf(WEB)).toBeUndefined());
