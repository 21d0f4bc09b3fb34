import { expect, test } from 'vitest';
import { layoutOf, modelOf, testCluster, web } from '../../../../testing/fixtures/ui/overview.ts';
import { taskOf, withMachine, withNode } from '../../../../testing/fixtures/ui/snapshots.ts';
import { fillArea } from '../../parts/columns/fill.ts';
import { serviceStylesOf } from '../../parts/columns/service-styles.ts';
import { LINE_HEIGHT } from '../../parts/sizes.ts';
import { overviewModel } from '../model/model.ts';
import { footerItemsOf } from './footer-items.ts';
import { layoutOverview } from './layout.ts';

const LAPTOP = { width: 1138, height: 402 };
const firstCard = (snapshot, space = LAPTOP) => layoutOf(snapshot, space).cards.get('node1');

/** Leaves some nodes only so many of their tasks. */
function withTasksOn(cluster, keeps) {
  const tasks = cluster.tasks.filter(({ machine }) => !(machine in keeps) || keeps[machine]-- > 0);
  const machines = cluster.machines.map((one) => ({
    ...one,
    containers: one.containers.filter(({ taskId }) => tasks.some(({ id }) => id === taskId)),
  }));
  return { ...cluster, tasks, machines };
}

test.each([
  [5, 'large'],
  [25, 'line'],
  [100, 'square'],
])('%i tasks on five nodes are of the size %s', (replicas, size) => {
  const { tiles } = firstCard(testCluster(3, 2, web(replicas)));
  expect(tiles.map(({ face }) => face.size)).toEqual(Array(replicas / 5).fill(size));
});

test('tasks without room are counted by service, and the only task of a service keeps its name', () => {
  const { tiles } = firstCard(testCluster(3, 2, [...web(400), { name: 'db', replicas: 1, networks: [] }]));
  expect(tiles.map(({ face }) => face.lines.join(''))).toEqual(['web ×80', 'db.1']);
});

test('squares stand under the name of their service', () => {
  const services = [...web(50), { name: 'api', replicas: 15, networks: [] }, { name: 'db', replicas: 1, networks: [] }];
  const { tiles, headings } = firstCard(testCluster(3, 2, services));
  expect(headings.map(({ text }) => text)).toEqual(['web', 'api']);
  expect(tiles[0].face.lines).toEqual(['db.1']);
});

test('a service that is counted on one node is counted on all', () => {
  const { cards } = layoutOf(withTasksOn(testCluster(3, 2, web(400)), { node2: 5, node3: 1 }), LAPTOP);
  const texts = ['node1', 'node2', 'node3'].map((name) => cards.get(name).tiles[0].face.lines[0]);
  expect(texts).toEqual(['web ×80', 'web ×5', 'web.3']);
});

test('squares that the managers have given up say so', () => {
  const cluster = withNode(testCluster(3, 2, web(60)), 'node4', { state: 'down' });
  expect(layoutOf(cluster, LAPTOP).cards.get('node4').headings).toMatchObject([{ text: 'web · old copies' }]);
});

test('a count of different services does not look like the count of one', () => {
  const services = [...'abcdefgh'].map((letter) => ({ name: `${letter}_db`, replicas: 20, networks: [] }));
  const { tiles } = firstCard(testCluster(3, 7, services), { width: 390, height: 480 });
  expect(tiles.at(-1).face.lines[0]).toMatch(/^\+\d+ more$/);
});

test('missed heartbeats keep clear of the networks of a node that runs', () => {
  const cluster = testCluster(3, 2, web(5));
  const silence = { heardAt: 0, downAt: cluster.now + 9e6, periods: 3 };
  const { cards, lanes } = layoutOf(withNode(cluster, 'node4', { silence }), LAPTOP);
  const { foot, fixtures } = cards.get('node4');
  expect(fixtures).toMatchObject([{ is: 'missed' }]);
  expect(foot.y + foot.h).toBeLessThan(Math.min(...lanes.values()) - 4);
});

test('a node with fewer tasks than a crowded one takes the same size, unless it has very few', () => {
  const { cards } = layoutOf(withTasksOn(testCluster(3, 2, web(60)), { node2: 5, node3: 1 }), LAPTOP);
  expect(['node1', 'node2', 'node3'].map((name) => cards.get(name).tiles[0].face.size)).toEqual([
    'square',
    'square',
    'large',
  ]);
});

test.each([3, 6])('a count of up to %i missed heartbeats costs the tasks no size', (periods) => {
  const cluster = testCluster(3, 2, web(30));
  const silence = { heardAt: 0, downAt: cluster.now + 9e6, periods };
  const { cards } = layoutOf(withNode(withMachine(cluster, 'node4', { power: false }), 'node4', { silence }), LAPTOP);
  expect(cards.get('node4').fixtures).toMatchObject([{ is: 'missed' }]);
  expect(['node4', 'node5'].map((name) => cards.get(name).tiles[0].face.size)).toEqual(['line', 'line']);
});

test('tasks give up their rails before their names', () => {
  const { tiles, rails } = firstCard(testCluster(3, 7, [{ name: 'site', replicas: 20, networks: ['a', 'b', 'c'] }]));
  expect([tiles.map(({ face }) => face.lines[0]), rails]).toEqual([['site.1', 'site.11'], []]);
});

test('the tiles of a node all have an icon, or none has', () => {
  const { tiles } = firstCard(testCluster(3, 7, web(30)), { width: 1300, height: 402 });
  expect(tiles.map(({ face }) => face.icon)).toEqual([null, null, null]);
});

test('a stopped task without room for its state shows a symbol for it', () => {
  const { tiles } = firstCard(withMachine(testCluster(3, 7, web(30)), 'node1', { power: false }));
  expect(tiles.map(({ face }) => [face.state, face.hasStateMark])).toEqual(Array(3).fill(['', true]));
});

test("the caption's task keeps its name among squares", () => {
  const model = modelOf(testCluster(3, 2, web(100)));
  const { ref, label } = model.nodes[0].tiles[7];
  const { tiles } = layoutOverview(model, { ...LAPTOP, clients: 'left', measure: (text) => text.length * 7 }, [
    ref,
  ]).cards.get('node1');
  expect(tiles.flatMap(({ face }) => (face.size === 'square' ? [] : face.lines))).toEqual([label]);
});

test('a long name wraps before it becomes a square', () => {
  const { tiles } = firstCard(testCluster(3, 2, [{ name: 'payments-reconciliation', replicas: 5, networks: [] }]));
  expect(tiles[0].face.lines).toEqual(['payments-', 'reconciliation.1']);
});

test('the queues have their room, whatever their length', () => {
  const cluster = testCluster(3, 2, web(10));
  const loaded = (waiting) => ({
    ...cluster,
    taskLoads: cluster.machines.flatMap(({ containers }) => containers.map(({ id }) => ({ container: id, waiting }))),
  });
  expect(modelOf(loaded(128))).toEqual(modelOf(loaded(0)));
  const [first, second] = firstCard(loaded(0)).tiles;
  expect(first.queue.h).toBeGreaterThanOrEqual(14);
  expect(second.box.y).toBeGreaterThan(first.box.y + first.box.h + first.queue.h);
});

test('without room below their tasks, the queues stand before them', () => {
  const cluster = testCluster(3, 2, web(25));
  const taskLoads = cluster.machines.flatMap(({ containers }) => containers.map(({ id }) => ({ container: id })));
  const { tiles } = firstCard({ ...cluster, taskLoads });
  expect(tiles.map(({ queue, face }) => [queue.x + queue.w < 0, face.size])).toEqual(Array(5).fill([true, 'line']));
});

test('a phone and an upright tablet get the picture on its side', () => {
  const cluster = testCluster(3, 2, web(6));
  for (const space of [
    { width: 390, height: 335 },
    { width: 612, height: 847 },
  ]) {
    const { boxes, isSideways } = layoutOf(cluster, space);
    expect([isSideways, new Set(boxes.map(({ x }) => x)).size]).toEqual([true, 1]);
  }
});

test('the map takes over from the thirteenth node on', () => {
  expect(layoutOf(testCluster(3, 9, web(6)), LAPTOP).boxes).toHaveLength(12);
  expect(layoutOf(testCluster(3, 10, web(6)), LAPTOP)).toBeNull();
});

test('a stage that is too low for a card scrolls', () => {
  expect(layoutOf(testCluster(3, 2, web(6)), { height: 180 }).height).toBe(180);
  expect(layoutOf(testCluster(3, 2, web(6)), { height: 120 }).height).toBeGreaterThan(120);
});

test('the tray names a few tasks without a node, and counts many', () => {
  const steady = testCluster(3, 2, web(6));
  const trayOf = (length) => {
    const waiting = Array.from({ length }, (_, at) => taskOf('web', 0, 7 + at, null, 'pending', steady.now));
    return layoutOf({ ...steady, tasks: [...steady.tasks, ...waiting] }).tray.tiles.map(({ face }) => face.lines[0]);
  };
  expect([trayOf(2), trayOf(30)]).toEqual([['web.7', 'web.8'], ['web ×30']]);
});

test('the tray keeps clear of the buttons in the corner', () => {
  const steady = testCluster(3, 2, web(6));
  const tasks = [...steady.tasks, taskOf('web', 0, 7, null, 'pending', steady.now)];
  const { box } = layoutOf({ ...steady, tasks }, { ...LAPTOP, cornerWidth: 72 }).tray;
  expect(box.x + box.w).toBe(LAPTOP.width - 72);
});

test('squares share one queue, below them', () => {
  const cluster = testCluster(3, 2, web(60));
  const taskLoads = cluster.machines.flatMap(({ containers }) => containers.map(({ id }) => ({ container: id })));
  const { tiles, queue } = firstCard({ ...cluster, taskLoads });
  expect(queue.y).toBeGreaterThan(Math.max(...tiles.map(({ box }) => box.y + box.h)));
  expect(firstCard(cluster).queue).toBeNull();
});

test("the caption's task is a square of its own where its name has no room", () => {
  const services = [...'abcdefg'].map((letter) => ({ name: `${letter}_invoices_db`, replicas: 20, networks: [] }));
  const model = modelOf(testCluster(3, 7, services));
  const { ref } = model.nodes[0].tiles[3];
  const phone = { width: 390, height: 480, clients: 'below', measure: (text) => text.length * 7 };
  const [first] = layoutOverview(model, phone, [ref]).cards.get('node1').tiles;
  expect([first.tile.ref, first.counted]).toEqual([ref, undefined]);
});

test('a volume that has the tasks of its node counted leaves the other nodes their squares', () => {
  const volumes = ['a', 'b'].map((name) => ({ name, anonymous: false, createdAt: 0, containers: [] }));
  const { cards } = layoutOf(withMachine(testCluster(3, 2, web(160)), 'node3', { volumes }), LAPTOP);
  expect(['node2', 'node3'].map((name) => cards.get(name).tiles.length)).toEqual([32, 1]);
});

test('a named task among many gives up its icon before its Kill button', () => {
  const single = ['db', 'result'].map((name) => ({ name, replicas: 1, networks: [] }));
  const { tiles } = modelOf(testCluster(1, 0, [...web(200), ...single])).nodes[0];
  const room = { box: { x: 0, y: 0, w: 150, h: 51 }, rails: 0, isSideways: false, measure: (text) => text.length * 7 };
  const named = fillArea(tiles, [room], 0, []).tiles.filter(({ counted }) => !counted);
  expect(named.map(({ face }) => [face.size, ...face.lines])).toEqual([
    ['line', 'db.1'],
    ['line', 'result.1'],
  ]);
});

test('of several silent nodes, only the next to be marked Down shows its missed heartbeats', () => {
  const silent = (cluster, name, left) =>
    withNode(withMachine(cluster, name, { power: false }), name, {
      silence: { heardAt: 0, downAt: cluster.now + left, periods: 3 },
    });
  const { cards } = layoutOf(silent(silent(testCluster(3, 2, web(5)), 'node4', 9e6), 'node5', 7e6), LAPTOP);
  expect(['node4', 'node5'].map((name) => cards.get(name).fixtures)).toMatchObject([[], [{ text: 'Down in 00 s' }]]);
});

test("on its side, the ports stand clear of their card, on the clients' line", () => {
  const cluster = testCluster(3, 2, web(5));
  const services = cluster.services.map((one) => ({
    ...one,
    ports: [{ published: 5001, target: 80, mode: 'ingress', protocol: 'tcp' }],
  }));
  const { cards, clientLine } = layoutOf({ ...cluster, services }, { width: 390, height: 497 });
  const { box, ports } = cards.get('node1');
  expect(ports[0].x).toBe(clientLine);
  expect(ports[0].x - ports[0].width / 2).toBeGreaterThan(box.x + box.w);
});

test.each([
  [4, ['Desired state', 'web: 4 replicas', 'db: 1 replica', 'agent']],
  [3, ['Desired state', 'web: 4 replicas', 'and 2 more']],
])('with room for %i lines, a manager lists its own copy of the desired state', (lines, texts) => {
  const storedServices = [
    { name: 'web', replicas: 4 },
    { name: 'db', replicas: 1 },
    { name: 'agent', replicas: null },
  ];
  const snapshot = withMachine(testCluster(1, 1, web(2)), 'node1', { storedServices });
  const { nodes } = overviewModel(snapshot, snapshot, serviceStylesOf(snapshot), [], { desired: '' });
  const room = { w: 140, h: lines * LINE_HEIGHT, isSideways: false };
  const shown = nodes.map((node) => footerItemsOf(node, room, false, () => 0).fixtures);
  expect(shown).toMatchObject([[{ is: 'desired', lines: texts.map((text) => ({ text })) }], []]);
});

test('a total keeps old copies apart from the replicas', () => {
  const cluster = withNode(testCluster(3, 2, web(15)), 'node4', { state: 'down' });
  const tiles = [...layoutOf(cluster, LAPTOP).cards.values()].flatMap((card) => card.tiles.map(({ tile }) => tile));
  const mixed = tiles.map((tile, index) => (index < 3 ? { ...tile, look: 'pending' } : tile));
  const room = { box: { x: 0, y: 0, w: 80, h: 24 }, rails: 0, isSideways: false, measure: (text) => text.length * 6 };
  expect(fillArea(mixed, [room], 0, []).tiles.map(({ face }) => face.lines[0])).toEqual(['12 + 3 old']);
});
