import { expect, test } from 'vitest';
import { crashError } from '../../../diagnosis/facts/situation/crash-line.ts';
import { buildError, deployError } from './error-lines.ts';

const Dockerfile = 'FROM node\r\nRUN make\r\n\r\n# again\r\nrun make\r\nRUN a \\\r\n  && b\r\nRUM x\r\n';
const FAILED = "The command '/bin/sh -c make' returned a non-zero code: 2";
const screenOf = (steps: string[], ...rest: string[]) =>
  [...steps.map((step, n) => `Step ${n + 1}/9 : ${step}`), ...rest, '\x1b[1mdocker@node1\x1b[0m:~$ '].join('\r\n');

test('a failed step is marked with its output, even if an earlier one reads alike', () => {
  const screen = screenOf(['FROM node', 'RUN make', 'RUN make'], ' ---> Running in 1', 'no rule', FAILED);
  expect(buildError({ Dockerfile }, FAILED, screen)).toEqual([
    { file: 'Dockerfile', line: 5, message: `no rule\n${FAILED}` },
  ]);
  const continued = screenOf(['FROM node', 'RUN a   && b'], FAILED);
  expect(buildError({ Dockerfile, 'db/Dockerfile': 'FROM postgres' }, FAILED, continued)).toMatchObject([{ line: 6 }]);
});

test('an error of another Dockerfile or a later command marks nothing', () => {
  expect(buildError({ Dockerfile }, FAILED, screenOf(['FROM alpine'], FAILED))).toEqual([]);
  const later = `${screenOf(['FROM node', 'RUN make'], FAILED)}docker build x\r\npath "x" not found`;
  expect(buildError({ Dockerfile }, 'path "x" not found', later)).toEqual([]);
  const unparsed = (line: number) => `dockerfile parse error on line ${line}: unknown instruction: RUM`;
  expect(buildError({ Dockerfile }, unparsed(8), '')).toMatchObject([{ line: 8, message: 'unknown instruction: RUM' }]);
  expect(buildError({ Dockerfile }, unparsed(1), '')).toEqual([]);
});

test('a service that the swarm refuses is marked', () => {
  const files = { 'stack.yml': 'services:\n  app: {}\n  my_app: {}\n' };
  const message = 'failed to create service a_b_my_app: Error response from daemon: port is in use';
  expect(deployError(files, message)).toEqual([{ file: 'stack.yml', line: 3, message: 'port is in use' }]);
  expect(deployError(files, 'this node is not a swarm manager')).toEqual([]);
});

const ERROR = ['ReferenceError: oops is not defined', '    at start (/app/lib/db.js:2:1)', '', 'Node.js v26.0.0'];
const QUOTE = ['file:///app/lib/db.js:2', 'oops();', '^', ''];

test('a crash is marked in the file with the longest matching path, until that line has changed', () => {
  const files = { 'db.js': '\noops();', 'lib/db.js': '\noops();' };
  const mark = { file: 'lib/db.js', line: 2, message: ERROR[0] };
  expect(crashError(files, [...QUOTE, ...ERROR])).toEqual([mark]);
  expect(crashError(files, ERROR)).toEqual([mark]);
  expect(crashError({ ...files, 'lib/db.js': '\nfixed();' }, [...QUOTE, ...ERROR])).toEqual([]);
  expect(crashError({ 'app.js': '\noops();' }, [...QUOTE, ...ERROR])).toEqual([]);
  expect(crashError(files, ERROR.slice(0, 2)), 'an error that was only logged').toEqual([]);
});
