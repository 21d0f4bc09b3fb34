/** Every change is proposed as a goal that holds now and did not hold before. */
import { describe, expect, it } from 'vitest';
import type { NodeView, ServiceView, Snapshot } from '../../protocol/snapshot.ts';
import { ledBy } from '../../testing/fixtures/protocol/led-by.ts';
import { proposeGoals } from './propose-goals.ts';
import { StepWatch } from './step-watch.ts';

const service = (change: Partial<ServiceView>) =>
  ({
    name: 'web',
    image: 'nginx:1.26',
    mode: 'replicated',
    desired: 3,
    running: 3,
    ports: [],
    ...change,
  }) as ServiceView;
const node = (machine: string, change: Partial<NodeView> = {}) =>
  ({
    machine,
    role: 'worker',
    state: 'ready',
    availability: 'active',
    labels: {},
    manager: null,
    ...change,
  }) as NodeView;
const MANAGERS = ['node1', 'node2', 'node3'];
const picture = (change: object = {}) =>
  ({
    now: 0,
    eventCount: 1,
    ...ledBy('node1', MANAGERS),
    links: [],
    nodes: [node('node1'), node('node2')],
    services: [service({})],
    tasks: [],
    ...change,
  }) as unknown as Snapshot;

describe('goals are proposed for', () => {
  it.each<[string, object, string[]]>([
    ['nothing that has stayed', {}, []],
    ['a service that was scaled', { services: [service({ desired: 5, running: 5 })] }, ['Running web tasks: 5']],
    ['one that is not there yet', { services: [service({ desired: 5, running: 4 })] }, ['Desired replicas of web: 5']],
    ['nothing when a task is only missing for a moment', { services: [service({ running: 2 })] }, []],
    ['a new image', { services: [service({ image: 'nginx:1.27' })] }, ['web uses the image nginx:1.27']],
    [
      'a finished update, with its count',
      {
        services: [service({ image: 'nginx:1.27', updateStatus: { state: 'completed' } })],
        tasks: [1, 2, 3].map((slot) => ({
          id: `t${slot}`,
          slot,
          serviceName: 'web',
          state: 'running',
          desiredState: 'running',
          image: 'nginx:1.27',
        })),
      },
      ['web uses the image nginx:1.27', '3 tasks of web run nginx:1.27'],
    ],
    ['a service that is gone', { services: [] }, ['The web service is gone']],
    ['another leader', ledBy('node2', MANAGERS), ['A manager other than node1 is the leader']],
    ['no leader', ledBy(null, MANAGERS), ['The swarm has no leader']],
    [
      'a node that is lost, drained, promoted, labelled',
      {
        nodes: [
          node('node1', { state: 'down', availability: 'drain', role: 'manager', labels: { disk: 'ssd' } }),
          node('node2'),
        ],
      },
      ['node1 is Down', 'node1 is set to Drain', 'node1 is a manager', 'node1 has the label disk=ssd'],
    ],
    [
      'a machine without power or cable',
      {
        machines: picture().machines.map((one) =>
          one.name === 'node3' ? { ...one, power: false, cable: false } : one,
        ),
      },
      ['node3 is powered off', 'node3 is disconnected'],
    ],
  ])('%s', (_, change, said) => {
    const [before, now] = [picture(), picture(change)];
    const goals = proposeGoals(before, now);
    expect(goals.map(({ say }) => say)).toEqual(said);
    for (const goal of goals) {
      const step = { title: '', text: [], goals: [goal] };
      expect([new StepWatch(step, before).state.done, new StepWatch(step, now).state.done]).toEqual([false, true]);
    }
  });
});
