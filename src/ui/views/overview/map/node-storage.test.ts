import { describe, expect, it } from 'vitest';
import type { MachineView } from '../../../../protocol/snapshot.ts';
import { steadySwarm } from '../../../../testing/fixtures/ui/snapshots.ts';
import { nodeInfo } from './node-info.ts';
import { layoutStorage, storageOf, storageText } from './node-storage.ts';

const machine = steadySwarm({ managers: 1, workers: 0, services: [] }).machines[0]!;
const container = (id: string, state: string) => ({ id, state }) as MachineView['containers'][number];
const volume = (name: string, containers: string[], rest = {}) => ({
  name,
  anonymous: false,
  createdAt: 0,
  empty: false,
  containers,
  ...rest,
});
const holder: MachineView = {
  ...machine,
  containers: [container('runs', 'running'), container('ended', 'exited')],
  volumes: [
    volume('data', ['runs', 'ended']),
    volume('left', ['ended']),
    volume('fresh', ['runs'], { empty: true }),
    volume('4f2a', ['runs'], { anonymous: true }),
  ],
  secrets: ['pw'],
  configs: ['site'],
};

describe("a node's storage", () => {
  it('lists the volumes in use, and the delivered secrets and configs', () => {
    expect(storageOf(holder).map(storageText)).toEqual([
      'volume data',
      'volume left, not in use',
      'volume fresh, empty',
      'secret pw',
      'config site',
    ]);
  });

  it("appears in the outline's description", () => {
    expect(nodeInfo(holder, undefined).sentence).toContain('volume left, not in use');
  });

  const measure = (text: string, size: number) => text.length * size * 0.5;
  it.each([
    ['all', 400, ['data', 'left', 'fresh', 'pw', 'site']],
    ['some and a number', 130, ['data', 'left', '+3']],
    ['nothing where there is no room', 20, []],
  ])('shows %s', (_, width, texts) => {
    const marks = layoutStorage(storageOf(holder), 500, 100, width, 13, measure);
    expect(marks.map(({ text }) => text)).toEqual(texts);
    for (const { at } of marks) expect(at.x).toBeGreaterThanOrEqual(500 - width);
  });
});
