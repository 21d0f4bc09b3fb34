import { expect, test } from 'vitest';
import { actionName, shorterNames } from './action-name.ts';

test('a partition has one word on the time bar, and names its nodes in full', () => {
  const action = { kind: 'fault', fault: { kind: 'partition', machines: ['node1', 'node5'] } } as const;
  expect(actionName(action)).toMatch(/^partition node1.*node5 from the other nodes$/);
  expect(actionName(action, true)).toBe('partition');
});

test.each([
  ['docker swarm init --advertise-addr 192.168.99.101', 'swarm init', 'init'],
  ['docker swarm join --token SWMTKN-1-abc 192.168.99.101:2377', 'join node2', 'join'],
  ['sudo docker swarm leave --force', 'leave node2', 'leave'],
  ['docker node promote node3', 'node promote node3', 'promote'],
  ['docker network create -d overlay back', 'network create back', 'create'],
  ['docker-machine kill m1', 'docker-machine kill m1', 'kill'],
  ['docker service scale web=5', 'scale web=5', 'scale'],
])('the time bar shortens "%s" to "%s", and at last to its verb', (command, brief, verb) => {
  expect(actionName({ kind: 'command', host: 'node2', command }, true)).toBe(brief);
  expect(shorterNames(brief).at(-1)).toBe(verb);
});
