import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { layoutOf, modelOf, testCluster, web } from '../../../../testing/fixtures/ui/overview.ts';
import { taskOf } from '../../../../testing/fixtures/ui/snapshots.ts';
import { type Box, overlaps } from '../../../state/geometry.ts';
import { labelsOf } from '../labels/label.ts';
import { standingLabels } from '../labels/standing-labels.ts';
import { type Layout, layoutOverview } from './layout.ts';
import { portBox } from './ports.ts';
import { wireOf } from './routes.ts';

const voting = [
  { name: 'vote_vote', replicas: 2, networks: ['vote_frontend', 'ingress'] },
  { name: 'vote_redis', replicas: 1, networks: ['vote_frontend'] },
  { name: 'vote_worker', replicas: 2, networks: ['vote_frontend', 'vote_backend'] },
  { name: 'vote_db', replicas: 1, networks: ['vote_backend'] },
  { name: 'vote_result', replicas: 1, networks: ['vote_backend', 'ingress'] },
];
const clusters = {
  'the default cluster': testCluster(3, 2, web(6)),
  'the voting app': testCluster(3, 2, voting),
  'seven managers': testCluster(7, 0, web(6)),
  'ten nodes with forty tasks': testCluster(5, 5, web(40)),
};

const contains = (outer: Box, inner: Box) =>
  inner.x >= outer.x &&
  inner.y >= outer.y &&
  inner.x + inner.w <= outer.x + outer.w &&
  inner.y + inner.h <= outer.y + outer.h;

function expectSound(layout: Layout) {
  const cards = [...layout.cards.values()];
  const apart = (boxes: Box[]) => boxes.every((a, index) => boxes.slice(index + 1).every((b) => !overlaps(a, b)));
  expect(apart(cards.map(({ box }) => box))).toBe(true);
  for (const { box, tiles, row } of cards) {
    expect(contains({ x: 0, y: 0, w: layout.width, h: layout.height }, box)).toBe(true);
    expect(apart(tiles.map((tile) => tile.box))).toBe(true);
    const aboveLines = { ...box, h: Math.min(row.bottom, ...row.lines.values()) - box.y };
    expect(tiles.every((tile) => contains(aboveLines, tile.box))).toBe(true);
  }
}

describe('the layout of the Overview', () => {
  it.each([6, 12, 20])('reserves room for the queues of %i tasks, whatever their length', (replicas) => {
    const cluster = testCluster(3, 2, web(replicas));
    const loaded = (waiting: number) => ({
      ...cluster,
      taskLoads: cluster.machines.flatMap(({ containers }) => containers.map(({ id }) => ({ container: id, waiting }))),
    });
    expect(modelOf(loaded(128))).toEqual(modelOf(loaded(0)));
    for (const space of [{}, { height: 240 }, { width: 1600, height: 620 }, { width: 390, touch: true }]) {
      const layout = layoutOf(loaded(0), space)!;
      for (const { tiles } of layout.cards.values())
        for (const { box, queue } of tiles) box.h = queue!.top + queue!.height;
      expectSound(layout);
    }
  });

  it.each(Object.entries(clusters))('shows %s in one row, with names, on the smallest laptop', (_, snapshot) => {
    const layout = layoutOf(snapshot)!;
    expect(layout.rows).toHaveLength(1);
    expect(layout.height).toBe(350);
    expect(layout.density.task).not.toBe('cell');
    expect([...layout.cards.values()].flatMap(({ tiles }) => tiles)).toHaveLength(snapshot.tasks.length);
    expectSound(layout);
  });

  it.each(Object.entries(clusters))('stacks %s on a phone, with buttons for fingers', (_, snapshot) => {
    const layout = layoutOf(snapshot, { width: 390, height: 420, touch: true, clients: 'below' })!;
    expect(layout.rows.length).toBeGreaterThan(1);
    expect(layout.density).toMatchObject({ task: 'tile', killButton: 44, powerButton: 44 });
    expectSound(layout);
  });

  it('leaves 110 px to the messages on up to seven nodes, whatever they run, and the cards hold still', () => {
    for (let nodes = 1; nodes <= 7; nodes++)
      for (const services of [[], web(nodes), web(6 * nodes), voting]) {
        const { rows, height } = layoutOf(testCluster(nodes, 0, services), { width: 1160, height: 386 })!;
        expect([rows[0]!.top, height]).toEqual([124, 386]);
      }
  });

  it.each([
    [1138, 239],
    [791, 239],
    [705, 189],
  ])('shows the default cluster whole in %i x %i pixels', (width, height) => {
    const layout = layoutOf(clusters['the default cluster'], { width, height })!;
    expect(layout.rows).toHaveLength(1);
    expect(layout.height).toBe(height);
    expectSound(layout);
  });

  it('keeps the cards of a low picture in place, whatever they hold', () => {
    const corners = (snapshot: Snapshot) =>
      [...layoutOf(snapshot, { height: 239 })!.cards.values()].map(({ box: { x, y, w } }) => ({ x, y, w }));
    for (const services of [[], web(30), voting])
      expect(corners(testCluster(3, 2, services))).toEqual(corners(clusters['the default cluster']));
  });

  it('wraps a long name before a node leaves its row', () => {
    const name = 'checkout-payments-reconciliation-api';
    const layout = layoutOf(testCluster(3, 2, [{ name, replicas: 10, networks: ['ingress'] }]), {
      width: 790,
      height: 239,
    })!;
    expect(layout.rows).toHaveLength(1);
    const { lines, tile } = layout.cards.get('node1')!.tiles[0]!;
    expect(lines.length).toBeGreaterThan(1);
    expect(lines.join('')).toBe(tile.label);
    expectSound(layout);
  });

  it('packs tiles side by side before a low picture scrolls', () => {
    const services = ['storefront-frontend', 'checkout-api', 'orders-database', 'catalogue-indexer'].map(
      (name, index) => ({ name, replicas: 10, networks: [`net${index}`, 'ingress'] }),
    );
    const layout = layoutOf(testCluster(3, 2, services), { width: 1138, height: 241 })!;
    expect(layout.height).toBe(241);
    const tiles = [...layout.cards.values()].flatMap((card) => card.tiles);
    expect(tiles).toHaveLength(40);
    for (const { lines, tile } of tiles) expect(lines.join('')).toBe(tile.label);
    expectSound(layout);
  });

  it('uses large type in a large window', () => {
    expect(layoutOf(clusters['the default cluster'], { width: 1680, height: 680 })?.density.name).toBe('large');
  });

  it('gives up names before cards, and cards only for a large cluster', () => {
    const longNamed = [{ name: 'recommendation-engine', replicas: 120, networks: ['ingress'] }];
    expect(layoutOf(testCluster(3, 2, web(120)))?.density.name).toBe('packed');
    expect(layoutOf(testCluster(3, 2, longNamed))?.density.task).toBe('cell');
    expect(layoutOf(testCluster(5, 40, web(400)))).toBeNull();
  });

  it('scrolls rather than drop the names of a small cluster', () => {
    const layout = layoutOf(clusters['the voting app'], { height: 120 })!;
    expect(layout.height).toBeGreaterThan(120);
    expect(layout.density.task).toBe('chip');
  });

  it('does not move the cards when tasks wait for a node, and counts those without room', () => {
    const steady = clusters['the default cluster'];
    const waiting = Array.from({ length: 30 }, (_, index) => taskOf('web', 0, 7 + index, null, 'pending', steady.now));
    const layout = layoutOf({ ...steady, tasks: [...steady.tasks, ...waiting] })!;
    expect(layout.cards.get('node5')?.box).toEqual(layoutOf(steady)?.cards.get('node5')?.box);
    expect(layout.tray!.tiles.length).toBeGreaterThan(0);
    expect(layout.tray!.tiles.length + layout.tray!.more).toBe(30);
  });

  it('leads no wire through another task', () => {
    const layout = layoutOf(testCluster(3, 0, voting))!;
    for (const card of layout.cards.values())
      for (const placed of card.tiles)
        for (const network of placed.tile.networks) {
          const [from, to] = wireOf(layout, card, placed, network)!.slice(-2);
          const wire = { x: to!.x, y: from!.y + 1, w: 1, h: to!.y - from!.y };
          expect(card.tiles.some(({ box }) => overlaps(box, wire))).toBe(false);
        }
  });

  it('is sound for any cluster and window', () => {
    const between = (min: number, max: number) => fc.integer({ min, max });
    fc.assert(
      fc.property(
        between(1, 7),
        between(0, 12),
        between(0, 90),
        between(320, 1900),
        between(150, 900),
        fc.boolean(),
        (managers, workers, tasks, width, height, touch) => {
          const layout = layoutOf(testCluster(managers, workers, [...voting, ...web(tasks)]), { width, height, touch });
          if (layout) expectSound(layout);
          else expect(managers + workers > 12 || tasks > 57).toBe(true);
        },
      ),
      { seed: 1, numRuns: 150 },
    );
  });
});

it('gives host-mode ports a box of their own, beside the ports of the routing mesh', () => {
  const model = modelOf(testCluster(1, 2, web(2)));
  const nodes = model.nodes.map((node) => ({ ...node, ports: [80, 81], hostPorts: [81], hasMeshPort: true }));
  const measure = (text: string, size: number) => text.length * size * 0.56;
  const layout = layoutOverview(
    { ...model, nodes },
    { width: 1080, height: 350, touch: false, clients: 'left', measure },
  );
  const card = layout!.cards.get('node1')!;
  expect(card.ports).toMatchObject([
    { label: '80', mode: 'ingress' },
    { label: 'host 81', mode: 'host' },
  ]);
});

it.each([1138, 705])('keeps network names apart and clear of many ports in %i pixels', (width) => {
  const networks = ['default', 'mail-server-network', 'ingress'];
  const model = modelOf(testCluster(3, 2, [{ name: 'web', replicas: 25, networks }]));
  const ports = [25, 80, 110, 143, 443, 465, 587, 993, 995];
  const nodes = model.nodes.map((node) => ({ ...node, ports, hasMeshPort: true }));
  const measure = (text: string, size: number) => text.length * size * 0.56;
  const layout = layoutOverview({ ...model, nodes }, { width, height: 241, touch: false, clients: 'left', measure })!;
  const labels = [...layout.cards.values()].flatMap(({ ports }) => ports.map(portBox));
  const names = labelsOf(standingLabels(layout, measure), 'network');
  expect(names).toHaveLength(3);
  for (const name of names)
    expect([...names, ...labels].filter((other) => other !== name && overlaps(name, other))).toEqual([]);
});
