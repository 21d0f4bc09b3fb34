import { describe, expect, it } from 'vitest';
import type { NodeView, ServiceView, Snapshot, TaskView } from '../../protocol/snapshot.ts';
import type { Check } from './check.ts';
import { unmetGoalText } from './unmet-goal-text.ts';
import { unmetGoals } from './unmet-goals.ts';

const node = (machine: string, role: NodeView['role']) =>
  ({ machine, role, state: 'ready', availability: 'active', labels: {}, manager: null }) as unknown as NodeView;
const task = (machine: string) =>
  ({
    serviceName: 'web',
    machine,
    state: 'running',
    desiredState: 'running',
    err: '',
    image: 'nginx:1.26',
  }) as TaskView;
const machines = ['node1', 'node2', 'node3', 'node4'].map((name) => ({
  name,
  power: true,
  cable: true,
  swarm: 'active',
  closedPorts: [],
  containers: [],
}));
/** One manager, three workers; two tasks of web on node1 and node2. */
const cluster = {
  machines,
  nodes: [node('node1', 'manager'), ...['node2', 'node3', 'node4'].map((name) => node(name, 'worker'))],
  services: [
    { name: 'web', image: 'nginx:1.26', mode: 'replicated', desired: 2, running: 2, ports: [] },
  ] as unknown as ServiceView[],
  tasks: [task('node1'), task('node2')],
  quorum: { leader: 'node1', members: [{ machine: 'node1' }] },
} as unknown as Snapshot;

const wordsFor = (...checks: Check[]) => unmetGoals(checks, cluster).map(unmetGoalText);

describe('unmet goals', () => {
  it.each<[string, Check[], string[]]>([
    ['nothing, when it holds', [{ service: 'web', running: 2 }], []],
    ['tasks', [{ service: 'web', running: 5 }], ['3 more web tasks']],
    ['tasks of a service that is to come', [{ service: 'db' }], ['1 more db task']],
    ['fewer tasks', [{ service: 'web', desired: 1, running: 1 }], ['web: 2 → 1']],
    ['no service', [{ service: 'web', desired: 0 }], ['web: 2 → 0']],
    ['another image', [{ service: 'web', image: 'nginx:1.27' }], ['web: nginx:1.27']],
    [
      'tasks on the machines that are left, told once',
      [
        { service: 'web', running: 4 },
        { spread: 'web', machines: 4 },
      ],
      ['node3: 1 more web task', 'node4: 1 more web task'],
    ],
    [
      'a task on a machine, another one anywhere',
      [
        {
          all: [
            { tasks: 'web', on: 'node4', count: 1 },
            { service: 'web', running: 4 },
          ],
        },
      ],
      ['node4: 1 more web task', '1 more web task'],
    ],
    ['a machine without tasks', [{ tasks: 'web', on: 'node2', count: 0 }], ['node2: web: 1 → 0']],
    ['managers, nobody knows which', [{ managers: 3 }], ['2 more managers']],
    ['managers, when all have to', [{ managers: 4 }], ['node2', 'node3', 'node4'].map((on) => `${on}: 1 more manager`)],
    [
      'what a node is to be',
      [{ node: 'node2', availability: 'drain', label: ['disk', 'ssd'] }],
      ['node2: Drain', 'node2: disk=ssd'],
    ],
    ['what a machine is to be', [{ machine: 'node2', power: false }], ['node2: powered off']],
    ['what is to hold for a while', [{ held: { leader: 'node3' }, seconds: 5 }], ['node3: Leader']],
    [
      'no shape for what is to happen',
      [{ happened: 'container.exited' }, { typed: 'docker ps' }, { not: { leader: 'node1' } }],
      [],
    ],
  ])('%s', (_, checks, words) => {
    expect(wordsFor(...checks)).toEqual(words);
  });
});
