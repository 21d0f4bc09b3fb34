// @module-tag slow
/** The Application view keeps its graph without a manager, and shows a partition and a task that runs twice. */
import { describe, expect, test } from 'vitest';
import { placeTiles } from '../../../ui/views/application/box-tiles.ts';
import { type Diagram, diagramOf, linksOf } from '../../../ui/views/application/diagram.ts';
import { withKnownServices } from '../../../ui/views/application/without-manager.ts';
import type { WorkloadInfo } from '../../../ui/views/application/workloads.ts';
import { after as play } from '../../fixtures/ui/after-moves.ts';

const measure = (text: string, size: number): number => text.length * size * 0.56;
const named = ({ shown }: Diagram, name: string): WorkloadInfo => shown.find((one) => one.name === name)!;
const arrowsOf = (diagram: Diagram): string[] => linksOf(diagram).map(({ id }) => id);

describe('without a manager', () => {
  const lose = '5; !power-off node1; !power-off node2; !power-off node3; 5';

  test('the graph stays, and counts what still runs', async () => {
    const listed = await play('voting-app', '5');
    const diagram = diagramOf(withKnownServices(await play('voting-app', lose), listed), '');
    expect(arrowsOf(diagram)).toEqual(expect.arrayContaining(arrowsOf(diagramOf(listed, ''))));
    expect(named(diagram, 'vote')).toMatchObject({
      tiles: [{ host: 'node5', look: 'running' }],
      replicas: { figure: '1' },
    });
    expect(named(diagram, 'db').replicas).toMatchObject({ figure: '0', isFailing: true });
  });

  test('a page that never saw the services draws those that still run, on their networks', async () => {
    const { shown, networks } = diagramOf(withKnownServices(await play('voting-app', lose), null), '');
    const drawn = shown.map((one) => `${one.name} ${one.networks.map((id) => networks.get(id)!.name)}`);
    expect(drawn.sort()).toEqual(['redis frontend', 'vote frontend']);
  });
});

test('a partition cuts only the arrows whose ends share no side', async () => {
  const split = linksOf(diagramOf(await play('voting-app', '5; !partition node4; 2'), '')).filter(
    ({ isSplit }) => isSplit,
  );
  expect(split.length).toBeGreaterThan(0);
  expect(new Set(split.map(({ to }) => to?.name))).toEqual(new Set(['redis']));
});

test('a task that runs twice has a tile on each side', async () => {
  const { tiles } = named(diagramOf(await play('voting-app', '5; !partition node4; 40'), ''), 'redis');
  expect(tiles).toMatchObject([
    { name: 'redis.1', host: 'node4', look: 'stranded', side: 'B' },
    { name: 'redis.1', look: 'running', side: 'A' },
  ]);
});

test('a crowded box counts the tasks that it has no room for, and keeps those in trouble', async () => {
  const moves = 'node1: docker service scale -d web=30; 20; !power-off node5; 2';
  const { tiles } = named(diagramOf(await play('first-swarm', moves), ''), 'web');
  const { tiles: placed } = placeTiles(tiles, { x: 0, y: 0, w: 140, h: 26 }, measure);
  expect(placed.map(({ tile, counted }) => [tile.look, counted?.length])).toEqual([
    ['failed', 6],
    ['running', 24],
  ]);
});
