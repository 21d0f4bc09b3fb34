import { describe, expect, it } from 'vitest';
import type { ObjectRef } from '../../../../protocol/events.ts';
import { mapScene } from '../../../../testing/fixtures/ui/map-scene.ts';
import { situations, withContainers, withTaskContainers } from '../../../../testing/fixtures/ui/snapshots.ts';
import { keyAction, linesOf } from './outline.tsx';

const snapshot = withTaskContainers(situations['node-down']!());
const scene = mapScene(snapshot);
const open = (...refs: string[]) =>
  new Set(['outline:machines', 'outline:waiting', 'outline:services', ...refs] as ObjectRef[]);

describe('the outline', () => {
  it('lists nodes with their state and tasks, pending tasks and services', () => {
    const labels = linesOf(scene, open('machine:node6')).map((line) => `${'  '.repeat(line.level - 1)}${line.label}`);
    expect(labels).toEqual([
      'Nodes, 7',
      '  node1, Manager, 5 tasks',
      '  node2, Leader, 5 tasks',
      '  node3, Manager, 4 tasks',
      '  node4, Worker, 3 tasks',
      '  node5, Worker, 3 tasks',
      '  node6, Powered off, Marked Down, 3 tasks',
      '    web.6, New task on node2, web:1.0, The managers still list it as Running.',
      '    api.4, Stopped, api:1.0, The managers still list it as Running.',
      '    thumb.1, New task on node1, thumb:1.0, The managers still list it as Running.',
      '  node7, Worker, 4 tasks',
      'Tasks without a node, 1',
      '  api.4, Pending, api:1.0',
      'Services, 4',
      '  web: 8 of 9 running, replicated, web:1.0',
      '  api: 5 of 6 running, replicated, api:1.0',
      '  queue: 4 of 4 running, replicated, queue:1.0',
      '  thumb: 4 of 5 running, replicated, thumb:1.0',
    ]);
  });

  it('says which containers belong to no task', () => {
    const web = { image: 'nginx:1.26', name: 'shop-web-2', compose: { service: 'web', number: 2 } };
    const lone = withContainers(snapshot, 'node7', [
      { name: 'lone' },
      { ...web, health: 'unhealthy' },
      { name: 'job', state: 'exited', exitCode: 3 },
    ]);
    const laid = mapScene(lone);
    const all = linesOf(laid, open('machine:node7'));
    const first = all.findIndex(({ ref }) => ref === 'machine:node7');
    expect(all[first]?.label).toBe('node7, Worker, 4 tasks, 3 containers');
    expect(all.slice(first + 5, first + 8).map(({ ref, label }) => [ref, label])).toEqual([
      ['container:c0', expect.stringMatching(/^lone, Running, .*standalone container/)],
      ['container:c1', expect.stringContaining('web-2, Unhealthy')],
      ['container:c2', expect.stringContaining('job, Exited (3)')],
    ]);
  });

  const lines = linesOf(scene, open());
  it.each([
    ['ArrowDown', 0, { kind: 'go', ref: 'machine:node1' }],
    ['ArrowUp', 1, { kind: 'go', ref: 'outline:machines' }],
    ['Home', 3, { kind: 'go', ref: 'outline:machines' }],
    ['ArrowRight', 1, { kind: 'toggle', open: true }],
    ['ArrowLeft', 1, { kind: 'go', ref: 'outline:machines' }],
    ['ArrowLeft', 0, { kind: 'toggle', open: false }],
    ['Enter', 1, { kind: 'menu' }],
    ['Enter', 0, { kind: 'toggle', open: false }],
    ['x', 1, null],
  ])('%s on line %d', (key, index, action) => {
    expect(keyAction({ key, shiftKey: false }, lines[index]!, lines, index)).toEqual(action);
  });
});
