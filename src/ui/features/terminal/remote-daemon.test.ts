import { expect, test } from 'vitest';
import { remoteDaemonOf } from './remote-daemon.ts';

const machines = [
  { name: 'laptop', address: '192.168.99.1' },
  { name: 'm1', address: '192.168.99.101' },
];

test.each([
  ['docker ps', 'tcp://192.168.99.101:2376', 'm1'],
  ['docker ps', 'ssh://docker@m1', 'm1'],
  ['docker ps', undefined, undefined],
  ['docker ps', 'tcp://laptop:2376', undefined],
  ['docker -H w1 ps', 'ssh://m1', undefined],
  ['docker-machine kill w1', 'ssh://m1', undefined],
])('%s with DOCKER_HOST=%s goes to %s', (text, endpoint, daemon) => {
  expect(remoteDaemonOf({ host: 'laptop', text }, endpoint, machines)).toBe(daemon);
});
