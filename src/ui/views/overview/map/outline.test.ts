import { describe, expect, it } from 'vitest';
import type { ObjectRef } from '../../../../protocol/events.ts';
import { situations, withContainers, withTaskContainers } from '../../../../testing/fixtures/ui/snapshots.ts';
import { layoutScene } from './layout.ts';
import { keyAction, linesOf } from './outline.tsx';

const measure = (text: string, size: number) => text.length * size * 0.54;
const snapshot = withTaskContainers(situations['node-down']!());
const scene = layoutScene(snapshot, { width: 1056, height: 392, zoom: 1, measure }, snapshot.now, null);
const open = (...refs: string[]) =>
  new Set(['outline:machines', 'outline:waiting', 'outline:services', ...refs] as ObjectRef[]);

describe('the outline', () => {
  it('lists nodes with their state and tasks, pending tasks and services', () => {
    const labels = linesOf(scene, open('machine:node6')).map((line) => `${'  '.repeat(line.level - 1)}${line.label}`);
    expect(labels).toEqual([
      'Nodes, 7',
      '  node1, manager, term 3, 5 tasks',
      '  node2, manager, Leader, term 3, 5 tasks',
      '  node3, manager, term 3, 4 tasks',
      '  node4, worker, 3 tasks',
      '  node5, worker, 3 tasks',
      '  node6, worker, Down, powered off, 3 tasks',
      '    web.6, node is Down, last reported as running, desired state: shutdown, replacement on node2',
      '    api.4, node is Down, last reported as running, desired state: shutdown',
      '    thumb.1, node is Down, last reported as running, desired state: shutdown, replacement on node1',
      '  node7, worker, 4 tasks',
      'Tasks without a node, 1',
      '  api.4, pending',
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
    const laid = layoutScene(lone, { width: 1056, height: 392, zoom: 1, measure }, lone.now, null);
    const all = linesOf(laid, open('machine:node7'));
    const first = all.findIndex(({ ref }) => ref === 'machine:node7');
    expect(all[first]?.label).toBe('node7, worker, 4 tasks, 3 standalone containers');
    expect(all.slice(first + 5, first + 8).map(({ ref, label }) => [ref, label])).toEqual([
      ['container:c0', 'lone, standalone container, running'],
      ['container:c1', 'web.2, standalone container, unhealthy'],
      ['container:c2', 'job, standalone container, exited with code 3'],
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
