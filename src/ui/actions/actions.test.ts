import { describe, expect, it } from 'vitest';
import type { MachineView, NodeView, Snapshot, TaskView } from '../../protocol/snapshot.ts';
import { actionForKey, actions, actionsFor, subjectName, subjectOf, typingHost } from './actions.ts';
import { commandHost } from './effects.ts';
import { neighbourMachine } from './keyboard.ts';
import { restoreEffects } from './link-effects.ts';
import { neighbourSpeed } from './time-control.ts';

const machine = (name: string, change: Partial<MachineView> = {}) =>
  ({
    name,
    power: true,
    daemon: 'running',
    cable: true,
    role: 'manager',
    nodeId: `id-${name}`,
    containers: [],
    ...change,
  }) as unknown as MachineView;
const node = (name: string, change: Partial<NodeView> = {}) =>
  ({ id: `id-${name}`, machine: name, role: 'manager', availability: 'active', state: 'ready', ...change }) as NodeView;
const container = { id: 'c0ffee'.padEnd(64, '0'), name: 'web.1.t1', state: 'running', taskId: 't1' };
const world = (change: Partial<Snapshot> = {}) =>
  ({
    machines: [
      machine('node1'),
      machine('node2', { power: false, daemon: 'stopped' }),
      machine('node3', { role: 'worker', containers: [container] as MachineView['containers'] }),
      machine('node4', { role: null, nodeId: null, swarm: 'inactive' }),
    ],
    nodes: [node('node1'), node('node2', { availability: 'drain' }), node('node3', { role: 'worker' })],
    tasks: [{ id: 't1', serviceName: 'web', slot: 1, machine: 'node3', nodeId: 'id-node3' } as TaskView],
    services: [
      { id: 's1', name: 'web', mode: 'replicated', desired: 3 },
      { id: 's2', name: 'agent', mode: 'global', desired: 4 },
    ],
    quorum: { leader: 'node1', members: [] },
    ...change,
  }) as unknown as Snapshot;

/** Describes an action's effects in one line. */
function effectOf(id: string, ref: `${string}:${string}`, snapshot = world()): string {
  const subject = subjectOf(snapshot, ref);
  const action = Object.values(actions)
    .flat()
    .find((row) => row.id === id);
  if (!subject || !action) return 'nothing';
  const disabled = action.disabledReason(subject);
  if (disabled) return `(${disabled})`;
  return action
    .effects(subject)
    .map((effect) =>
      effect.type === 'command'
        ? `${effect.host ?? 'any'}$ ${effect.command}`
        : JSON.stringify(effect.type === 'fault' ? effect.fault : effect),
    )
    .join('; ');
}

describe('actions', () => {
  it('reconnect a node when all links are restored', () => {
    const machines = [machine('node1'), machine('node2'), machine('node3', { cable: false })];
    expect(restoreEffects(world({ machines, links: [{ from: 'node1', to: 'node2', cut: true }] }))).toMatchObject([
      { fault: { kind: 'links-mend' } },
      { fault: { kind: 'cable-mend', machine: 'node3' } },
    ]);
  });

  it.each([
    ['power', 'machine:node1', '{"kind":"power-off","machine":"node1"}'],
    ['power', 'machine:node2', '{"kind":"power-on","machine":"node2"}'],
    ['cable', 'machine:node1', '{"kind":"cable-cut","machine":"node1"}'],
    ['daemon', 'machine:node1', '{"kind":"daemon-restart","machine":"node1"}'],
    ['daemon', 'machine:node2', '(node2 is powered off)'],
    ['drain', 'machine:node1', 'any$ docker node update --availability drain node1'],
    ['drain', 'node:id-node2', 'any$ docker node update --availability active node2'],
    ['drain', 'machine:node4', '(node4 is not in a swarm)'],
    ['promote', 'machine:node3', 'any$ docker node promote node3'],
    ['promote', 'machine:node1', 'any$ docker node demote node1'],
    ['kill', 'task:t1', 'node3$ docker kill web.1.t1'],
    ['kill', `container:${container.id}`, 'node3$ docker kill web.1.t1'],
    ['stop-daemon', 'machine:node1', '{"kind":"daemon-stop","machine":"node1"}'],
    ['stop-daemon', 'machine:node2', '(node2 is powered off)'],
    ['cut-off', 'machine:node3', '{"kind":"partition","machines":["node3"]}'],
    ['crash', 'task:t1', `{"kind":"container-crash","machine":"node3","container":"${container.id}","exitCode":1}`],
    ['scale-up', 'service:s1', '{"type":"scale","service":"s1","by":1}'],
    ['scale-down', 'service:s1', '{"type":"scale","service":"s1","by":-1}'],
    ['scale-up', 'service:s2', '(A global service has one task per node)'],
    ['replace', 'service:s2', 'any$ docker service update -d --force agent'],
    ['power', 'machine:gone', 'nothing'],
  ] as const)('%s on %s: %s', (id, ref, expected) => {
    expect(effectOf(id, ref)).toBe(expected);
  });

  it('starts a stopped daemon and reconnects a node', () => {
    const snapshot = world({ machines: [machine('node1', { daemon: 'stopped', cable: false })] });
    expect(effectOf('daemon', 'machine:node1', snapshot)).toContain('daemon-start');
    expect(effectOf('cable', 'machine:node1', snapshot)).toContain('cable-mend');
  });

  it.each([
    ['pause-daemon', {}, 'daemon-pause'],
    ['pause-daemon', { paused: true }, 'daemon-resume'],
    ['fill-disk', {}, 'disk-full'],
    ['fill-disk', { diskFull: true }, 'disk-mend'],
    ['slow-disk', { diskSync: 500 }, 'disk-mend'],
    ['fast-clock', {}, 'clock-rate'],
    ['wrong-clock', { clockOffset: 3600 }, 'clock-mend'],
  ] as const)('%s with %o does %s', (id, troubles, kind) => {
    const snapshot = world({ machines: [machine('node1', { troubles })] });
    expect(effectOf(id, 'machine:node1', snapshot)).toContain(kind);
  });

  it('blocks both protocols that gossip uses', () => {
    const subject = subjectOf(world({ machines: [machine('node1', { closedPorts: [] })] }), 'machine:node1')!;
    const close = Object.values(actions)
      .flat()
      .find(({ id }) => id === 'close-7946')!;
    expect(close.effects(subject)).toHaveLength(2);
  });

  it('names a node by its id where two have the same host name', () => {
    const snapshot = world({ nodes: [node('node1'), node('node1', { id: 'old', state: 'down' })] });
    expect(effectOf('drain', 'node:old', snapshot)).toBe('any$ docker node update --availability drain old');
  });

  it('cannot kill a container that does not run', () => {
    const snapshot = world({ machines: [machine('node3')] });
    expect(effectOf('kill', 'task:t1', snapshot)).toBe('(The container is not running)');
  });

  it.each([
    [{ power: false }, '(node3 is powered off)'],
    [{ daemon: 'stopped' }, '(The daemon on node3 is not running)'],
    [{ troubles: { paused: true } }, '(The daemon on node3 does not answer)'],
    [{}, '(The task has no container)'],
  ] as const)('Call, Shell and Logs say why they cannot run on a node with %o', (change, reason) => {
    const snapshot = world({ machines: [machine('node3', change)] });
    for (const id of ['call', 'shell', 'logs']) expect(effectOf(id, 'task:t1', snapshot)).toBe(reason);
  });

  it('a stopped container has logs, but no shell', () => {
    const containers = [{ ...container, state: 'exited' }] as MachineView['containers'];
    const snapshot = world({ machines: [machine('node3', { containers })] });
    expect(effectOf('shell', 'task:t1', snapshot)).toBe('(The container is not running)');
    expect(effectOf('logs', 'task:t1', snapshot)).toContain('"type":"logs","host":"node3"');
  });

  it('K means power on a machine and kill on a task', () => {
    expect(actionForKey(subjectOf(world(), 'machine:node1'), 'k')?.id).toBe('power');
    expect(actionForKey(subjectOf(world(), 'task:t1'), 'k')?.id).toBe('kill');
    expect(actionForKey(null, 'k')).toBeUndefined();
  });

  it('offers no actions for an event', () => {
    expect(actionsFor(subjectOf(world(), 'event:5'))).toEqual([]);
  });

  it('uses no key twice for one kind of object', () => {
    for (const kind of ['machine', 'container'] as const) {
      const keys = actions[kind].filter((action) => action.key).map((action) => action.key);
      expect(new Set(keys).size).toBe(keys.length);
    }
  });

  it.each([
    ['machine:node1', 'node1'],
    ['task:t1', 'web.1'],
  ] as const)('%s is called %s', (ref, name) => {
    expect(subjectName(subjectOf(world(), ref)!)).toBe(name);
  });
});

describe('the terminal for a command', () => {
  it.each([
    ['the one on screen, if it manages', 'node1', world(), 'node1'],
    [
      'but not one that is cut off from the leader',
      'node2',
      world({
        machines: [machine('node1'), machine('node2')],
        quorum: { leader: 'node1', members: [{ machine: 'node2', reachable: false }] } as Snapshot['quorum'],
      }),
      'node1',
    ],
    ['else the leader', 'node3', world(), 'node1'],
    ['else any manager that runs', null, world({ quorum: null }), 'node1'],
    ['nobody, when no manager runs', null, world({ machines: [machine('node2', { power: false })] }), null],
  ])('%s', (_, preferred, snapshot, expected) => {
    expect(commandHost(snapshot, preferred)).toBe(expected);
  });

  it.each([
    ['any machine sends packets', 'node3', world(), 'curl localhost', 'node3'],
    [
      'but none without power',
      'node2',
      world({ machines: [machine('node2', { power: false }), machine('node4')] }),
      'curl localhost',
      'node4',
    ],
    ['docker asks a manager', 'node3', world(), 'docker service ls', 'node1'],
  ])('%s', (_, preferred, snapshot, command, expected) => {
    expect(typingHost(snapshot, preferred, command)).toBe(expected);
  });
});

describe('arrow keys', () => {
  it.each([
    [null, 1, 'machine:node1'],
    [null, -1, 'machine:node4'],
    ['machine:node1', 1, 'machine:node2'],
    ['machine:node4', 1, 'machine:node1'],
    ['machine:node1', -1, 'machine:node4'],
    ['task:t1', 1, 'machine:node4'],
  ] as const)('from %s by %d to %s', (from, direction, to) => {
    expect(neighbourMachine(world(), from, direction)).toBe(to);
  });
});

describe('speed', () => {
  it.each([
    [1, 1, 2],
    [1, -1, 0.5],
    [0.3, 1, 0.5],
    [1000, 1, 1000],
    [0.001, -1, 0.001],
  ] as const)('from %d by %d to %d', (speed, direction, next) => {
    expect(neighbourSpeed(speed, direction)).toBe(next);
  });
});
