/**
 * Tests the logs of a node that publishes nothing. The times were measured on Docker 28.5.
 *
 * `docker service logs` prints the lines of the other nodes, and then waits for a node that has lost power. It fails 20
 * s after the first request or after the node is marked Down, whichever comes first.
 * On the real swarm, requests at 1 s and 9 s ended at 22 s and 29 s, and those after a Down at 13 s ended at 33 s. With
 * `-f` there was no error within 60 s.
 */

import { expect, test } from 'vitest';
import { createCluster } from '../../../images/clusters.ts';
import { seconds } from '../../kernel/time.ts';

type Fault = 'power-off' | 'power-on' | 'cable-cut' | 'cable-mend' | 'daemon-stop';

/** Two nodes with a task each. Times are seconds since the first fault. */
function swarmAfter(first: Fault) {
  const hosts = [1, 2].map((i) => ({ name: `node${i}`, address: `192.168.99.10${i}` }));
  const services = [{ name: 'web', image: 'nginx:1.27', replicas: 2 }];
  const start = { name: 'logs', title: 'logs', seed: 1, profile: 'docker', hosts, managers: 1, workers: 1 } as const;
  const world = createCluster({ ...start, hosts, services });
  world.advance(world.now + seconds(10));
  const origin = world.now;
  const ends = new Map<number, string>();
  const until = (time: number): void => {
    world.advance(origin + seconds(time));
    for (const reply of world.takeReplies()) if (reply.type === 'end') ends.set(reply.id, reply.error ?? '');
  };
  world.fault({ kind: first, machine: 'node2' });
  return {
    fault(time: number, kind: Fault): void {
      until(time);
      world.fault({ kind, machine: 'node2' });
    },
    read(time: number, follow = '0'): number {
      until(time);
      return world.request('node1', { method: 'GET', path: '/services/web/logs', query: { stdout: '1', follow } });
    },
    /** The error that ended a reader's stream, or undefined while it is open. */
    endAt(time: number, reader: number): string | undefined {
      until(time);
      return ends.get(reader);
    },
  };
}

const DISCONNECTED = /node \w+ disconnected unexpectedly/;
const UNAVAILABLE = /node \w+ is not available/;

test('a node whose daemon was stopped is not available', () => {
  const swarm = swarmAfter('daemon-stop');
  expect(swarm.endAt(26, swarm.read(25))).toMatch(UNAVAILABLE);
});

test.each(['power-off', 'cable-cut'] as const)('after %s, all readers end 20 s after the first one asked', (fault) => {
  const swarm = swarmAfter(fault);
  const readers = [swarm.read(1), swarm.read(20)];
  for (const reader of readers) expect(swarm.endAt(20.9, reader)).toBeUndefined();
  for (const reader of readers) expect(swarm.endAt(21.1, reader)).toMatch(DISCONNECTED);
  expect(swarm.endAt(23, swarm.read(22))).toMatch(UNAVAILABLE);
});

test('without an earlier reader, the 20 s begin when the node is marked Down', () => {
  const swarm = swarmAfter('power-off');
  const reader = swarm.read(25);
  expect(swarm.endAt(29, reader)).toBeUndefined();
  expect(swarm.endAt(37, reader)).toMatch(DISCONNECTED);
});

test.each([40, 1800])('%i s after a power cut, the node is not available', (time) => {
  const swarm = swarmAfter('power-off');
  expect(swarm.endAt(time + 1, swarm.read(time))).toMatch(UNAVAILABLE);
});

test('a reader that follows is not told', () => {
  const swarm = swarmAfter('power-off');
  expect(swarm.endAt(300, swarm.read(1, '1'))).toBeUndefined();
});

test.each([
  ['a short disconnection', 'cable-cut', 'cable-mend', 4],
  ['a reboot', 'power-off', 'power-on', 40],
] as const)('after %s, the logs are whole and the next loss is awaited anew', (_, loss, cure, time) => {
  const swarm = swarmAfter(loss);
  swarm.read(1);
  swarm.fault(time, cure);
  expect(swarm.endAt(91, swarm.read(90))).toBe('');
  swarm.fault(100, 'power-off');
  const reader = swarm.read(101);
  expect(swarm.endAt(120, reader)).toBeUndefined();
  expect(swarm.endAt(122, reader)).toMatch(DISCONNECTED);
});
