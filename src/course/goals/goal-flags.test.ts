import { expect, test } from 'vitest';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Check } from '../format/check.ts';
import { goalFlags } from './goal-flags.ts';

/** node1 is a manager that is powered off, and node2 a running worker. */
const cluster = {
  machines: [
    { name: 'node1', power: false, cable: true },
    { name: 'node2', power: true, cable: true },
  ],
  nodes: [
    { machine: 'node1', role: 'manager', availability: 'active' },
    { machine: 'node2', role: 'worker', availability: 'active' },
  ],
  services: [{ id: 'w', name: 'web', mode: 'replicated', desired: 2 }],
} as unknown as Snapshot;

test.each<[Check, string, string]>([
  [{ service: 'web', running: 8 }, 'service:w', 'Goal: 8 running'],
  [{ node: 'node1', state: 'ready', reachability: 'reachable' }, 'machine:node1', 'Goal: bring node1 back'],
  [{ node: 'node1', role: 'worker' }, 'machine:node1', 'Goal: demote node1'],
  [{ node: 'node2', role: 'manager' }, 'machine:node2', 'Goal: promote node2'],
  [{ held: { machine: 'node2', power: false }, seconds: 5 }, 'machine:node2', 'Goal: power node2 off'],
  [
    {
      all: [
        { node: 'node2', availability: 'drain' },
        { machine: 'node2', power: false },
      ],
    },
    'machine:node2',
    'Goal: drain node2',
  ],
])('%j gets one flag on its object', (check, on, text) => {
  expect(goalFlags([check], cluster)).toEqual([{ on, text }]);
});

test.each<Check>([
  { service: 'web', running: 2, update: 'completed' },
  { service: 'web', desired: 0 },
  { service: 'proxy', running: 3 },
  { tasks: 'web', on: 'node2', count: 3 },
  { nodes: 3 },
  { node: 'node2', state: 'ready' },
  { any: [{ machine: 'node1', power: true }, { managers: 2 }] },
])('%j gets no flag', (check) => {
  expect(goalFlags([check], cluster)).toEqual([]);
});
