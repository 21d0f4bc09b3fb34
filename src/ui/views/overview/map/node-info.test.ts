import { describe, expect, it } from 'vitest';
import type { MachineView, NodeView, TaskView } from '../../../../protocol/snapshot.ts';
import { steadySwarm, taskOf } from '../../../../testing/fixtures/ui/snapshots.ts';
import { ghostUntil, isVisible, taskLook, taskSentence } from '../../canvas/task-states.ts';
import { monogramsOf } from './monograms.ts';
import { nodeInfo, shortMachineName } from './node-info.ts';

const swarm = steadySwarm({ managers: 3, workers: 1, services: [] });
const [follower, leader, , worker] = swarm.machines as [MachineView, MachineView, MachineView, MachineView];
const nodeOf = (machine: MachineView) => swarm.nodes.find((node) => node.machine === machine.name)!;

describe('machineFacts', () => {
  const cases: [string, MachineView, Partial<MachineView>, Partial<NodeView>, string, string[]][] = [
    ['a follower is a manager', follower, {}, {}, 'manager', []],
    ['the leader', leader, {}, {}, 'Leader', []],
    ['a worker', worker, {}, {}, 'worker', []],
    [
      'off, but the swarm does not know yet',
      worker,
      { power: false, downSince: 42_600_000 },
      {},
      'worker',
      ['powered off'],
    ],
    [
      'off and marked down',
      worker,
      { power: false, downSince: 42_600_000 },
      { state: 'down' },
      'Down',
      ['powered off'],
    ],
    ['cut off but alive', worker, { cable: false }, { state: 'down' }, 'Down', ['disconnected']],
    ['daemon stopped', worker, { daemon: 'stopped' }, {}, 'worker', ['daemon stopped']],
    ['drained', worker, {}, { availability: 'drain' }, 'Drain', []],
    ['a drained leader', leader, {}, { availability: 'drain' }, 'Leader', ['Drain']],
    ['paused and unknown', worker, {}, { availability: 'pause', state: 'unknown' }, 'Unknown', ['Pause']],
    ['a leader without power leads no more', leader, { power: false }, {}, 'manager', ['powered off']],
    ['left, but still listed', worker, { role: null, swarm: 'inactive' }, {}, 'left the swarm', []],
    ['a clock set wrong', worker, { troubles: { clockOffset: -90 } }, {}, 'worker', ['clock 1 min 30 s behind']],
    ['port closed', worker, { closedPorts: [{ port: 2377, protocol: 'tcp' }] }, {}, 'worker', ['2377/tcp blocked']],
  ];
  it.each(cases)('%s', (_, machine, change, nodeChange, title, notes) => {
    const info = nodeInfo({ ...machine, ...change }, { ...nodeOf(machine), ...nodeChange });
    expect([info.title.text, info.notes]).toEqual([title, notes]);
    expect(info.sentence).toContain(machine.name);
  });

  it('says that a host is in no swarm', () => {
    expect(nodeInfo({ ...worker, role: null, swarm: 'inactive' }, undefined).title.text).toBe('not in a swarm');
  });

  it('says that a disconnected node still runs its containers', () => {
    const container = { state: 'running', taskId: 't' } as MachineView['containers'][number];
    const info = nodeInfo({ ...worker, cable: false, containers: [container] }, { ...nodeOf(worker), state: 'down' });
    expect(info.notes).toEqual(['disconnected', 'containers still running']);
  });

  it('counts down to Down while it misses heartbeats', () => {
    const silence = { heardAt: 40_000_000, downAt: 70_000_000, periods: 6 };
    const info = nodeInfo({ ...worker, power: false }, { ...nodeOf(worker), state: 'unknown', silence });
    expect(info.title.glyph).toBe('pips');
    expect(info.notes).toEqual(['powered off', 'Unknown']);
    expect(info.sentence).toContain('no heartbeat since 0:40.00, will be marked Down at 1:10.00');
    expect(nodeInfo(leader, { ...nodeOf(leader), silence }).sentence).toContain('manager, Leader');
  });

  it.each([
    ['node12', '12'],
    ['db', 'db'],
    ['eu-west-1', 'eu-west-1'],
  ])('%s is %s for short', (name, short) => expect(shortMachineName(name)).toBe(short));
});

describe('a task', () => {
  const now = 100_000_000;
  const task = (state: TaskView['state'], more: Partial<TaskView> = {}) =>
    taskOf('web', 0, 6, 'node4', state, now, more);
  const node = nodeOf(worker);

  it.each([
    ['pending', {}, 'planned', null, []],
    ['assigned', {}, 'planned', null, ['assigned']],
    ['preparing', {}, 'working', null, ['preparing', 'prep']],
    ['running', {}, 'running', null, []],
    ['running', { desiredState: 'shutdown' }, 'running', null, ['running → shutdown', '→ shutdown', '→ ■']],
    ['complete', {}, 'ended', 'tick', []],
    ['shutdown', { desiredState: 'shutdown' }, 'ended', 'stopped', []],
    ['failed', {}, 'ended', 'cross', ['failed']],
    ['rejected', {}, 'ended', 'barred', ['rejected']],
    ['orphaned', { desiredState: 'shutdown' }, 'ended', 'question', []],
  ] as const)('%s %j looks %s', (state, more, kind, glyph, words) => {
    const look = taskLook(task(state, more), worker, node, null);
    expect([look.kind, look.glyph, look.words]).toEqual([kind, glyph, [...words]]);
  });

  it('is lost on a node that is down, and names the successor', () => {
    const look = taskLook(task('running', { desiredState: 'shutdown' }), worker, { ...node, state: 'down' }, 'node2');
    expect(look).toMatchObject({ kind: 'lost', glyph: 'cross', words: ['→ node2', '→ 2'], stillRuns: false });
  });

  it.each([
    ['exited', 'dark'],
    ['running', 'running'],
  ] as const)('whose container is %s on a node that cannot report to a manager is %s', (state, kind) => {
    const containers = [{ taskId: task('running').id, state } as MachineView['containers'][number]];
    expect(taskLook(task('running'), { ...worker, containers }, node, null).kind).toBe(kind);
  });

  it('is dark, not lost, until the managers notice that its host is off', () => {
    expect(taskLook(task('running'), { ...worker, power: false }, node, null).kind).toBe('dark');
  });

  it('still runs on a disconnected node', () => {
    const container = { state: 'running', taskId: task('running').id } as MachineView['containers'][number];
    const look = taskLook(task('running'), { ...worker, containers: [container] }, { ...node, state: 'down' }, null);
    expect(look).toMatchObject({ kind: 'lost', stillRuns: true });
    expect(taskSentence(task('running'), look, 'node2')).toBe(
      'web.6, node is Down, last reported as running, its container is still running, replacement on node2',
    );
  });

  it('stays visible for eight virtual seconds after it is replaced', () => {
    const dead = task('failed', { since: now, successor: 'next' });
    expect(ghostUntil(dead)).toBe(now + 8_000_000);
    expect([isVisible(dead, now + 7_999_999), isVisible(dead, now + 8_000_000)]).toEqual([true, false]);
  });

  it('stays visible if it ended without a replacement', () => {
    expect(ghostUntil(task('failed', { since: now }))).toBeNull();
    expect(ghostUntil(task('failed', { since: now, desiredState: 'shutdown' }))).toBeNull();
    expect(ghostUntil(task('failed', { since: now, desiredState: 'remove' }))).toBe(now + 8_000_000);
  });
});

describe('monograms', () => {
  it('are unique, short, and kept in order of creation', () => {
    const names = ['web', 'worker', 'api', 'wal-writer', '9lives', 'w'];
    const services = names.map((name, hueIndex) => ({ id: name, name, hueIndex }));
    expect([...monogramsOf(services)]).toEqual([
      ['web', 'w'],
      ['worker', 'wo'],
      ['api', 'a'],
      ['wal-writer', 'wa'],
      ['9lives', 'l'],
      ['w', 'wb'],
    ]);
    const many = Array.from({ length: 200 }, (_, index) => ({ id: `${index}`, name: 'web', hueIndex: index }));
    expect(new Set(monogramsOf(many).values()).size).toBe(200);
  });
});
