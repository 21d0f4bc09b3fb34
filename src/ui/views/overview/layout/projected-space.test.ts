import { expect, test } from 'vitest';
import { SWITCHED_LAYERS } from '../../../../course/format/page-parts.ts';
import { testCluster, web } from '../../../../testing/fixtures/ui/overview.ts';
import { serviceStylesOf } from '../../parts/columns/service-styles.ts';
import { labelsOf } from '../labels/label.ts';
import { placeStaticLabels } from '../labels/static-labels.ts';
import { focused } from '../model/focused.ts';
import { linksOf } from '../model/links.ts';
import { overviewModel } from '../model/model.ts';
import { subjectOf } from '../model/subject.ts';
import { layoutOverview } from './layout.ts';

const measure = (text, size) => text.length * size * 0.56;

function layoutWith(layers, height, snapshot = testCluster(3, 2, web(10))) {
  const model = overviewModel(snapshot, snapshot, serviceStylesOf(snapshot), [], {}, { layers, isProjected: true });
  return layoutOverview(model, { width: 960, height, clients: 'below', measure });
}

const ALL_CHOICES = Array.from({ length: 64 }, (_, bits) => SWITCHED_LAYERS.filter((_, at) => bits & (1 << at)));

test.each([139, 170, 200, 250, 310])('at a height of %i, no layers move a column or make it scroll', (height) => {
  const columns = ({ boxes }) => boxes.map(({ x, w }) => [x, w]);
  const expected = columns(layoutWith([], 310));
  for (const layers of ALL_CHOICES) {
    const layout = layoutWith(layers, height);
    expect([columns(layout), layout.height], layers.join()).toEqual([expected, height]);
    expect([...layout.cards.values()].flatMap(({ tiles }) => tiles).length, layers.join()).toBe(10);
  }
});

test('wires give way before tasks, and the networks first', () => {
  const wires = (height) => layoutWith(['managers', 'networks', 'clients'], height).model.layers.join(' ');
  expect([310, 230, 180, 140].map(wires)).toEqual(['managers networks clients', 'managers clients', 'managers', '']);
});

test('eight tasks on a node keep their names at the height of a resting screen', () => {
  const tiles = [...layoutWith([], 294, testCluster(3, 2, web(40))).cards.values()].flatMap((card) => card.tiles);
  expect(tiles.map(({ face }) => face.size)).toEqual(Array(40).fill('line'));
});

test('during an update, the tasks that are being replaced are the subject', () => {
  const snapshot = testCluster(1, 0, web(3));
  const [first, ...others] = snapshot.tasks;
  const tasks = [
    { ...first, image: 'web:v2', state: 'starting' },
    ...others.map((task) => ({ ...task, image: 'web:v1' })),
  ];
  const services = snapshot.services.map((service) => ({ ...service, image: 'web:v2' }));
  const machines = snapshot.machines.map((machine) => ({
    ...machine,
    containers: machine.containers.map((one) => (one.taskId === first.id ? { ...one, state: 'created' } : one)),
  }));
  const { model } = layoutWith([], 300, { ...snapshot, tasks, services, machines });
  expect(subjectOf(model, ['Updating', 'web'])).toEqual([`task:${first.id}`]);
});

test('a focus keeps the Raft links, or the sessions of its nodes', () => {
  const { model } = layoutWith(['managers'], 310);
  const linked = (managers) => linksOf(focused(model, { managers })).map(({ to, isRaft }) => (isRaft ? 'raft' : to));
  expect(linked(undefined)).toEqual(['raft', 'raft', 'node4', 'node5']);
  expect(linked('raft')).toEqual(['raft', 'raft']);
  const follower = model.nodes.find(({ isManager, name }) => isManager && name !== model.leader).name;
  expect(linked([follower, 'node5'])).toEqual([follower, 'node5']);
});

test('the arcs of a focus have a name', () => {
  const { model } = layoutWith(['managers'], 310);
  const space = { width: 960, height: 310, clients: 'below', measure };
  const labels = placeStaticLabels(layoutOverview(focused(model, { managers: ['node5'] }), space), measure);
  expect(labelsOf(labels, 'mark').map(({ text }) => text)).toEqual(['heartbeats']);
});

test.each([
  ['shop:orders-v1', 'shop:orders-v2', ['v1', 'v2']],
  ['shop:api', 'shop:latest', ['api', 'latest']],
  ['shop:customers', 'shop:customers-v2', ['old', 'v2']],
  ['nginx:1', 'httpd:1', ['old', 'new']],
])('the tags of an update from %s to %s tell the two apart', (before, after, expected) => {
  const snapshot = testCluster(1, 0, web(2));
  const tasks = snapshot.tasks.map((task) => ({ ...task, image: task.slot === 1 ? before : after }));
  const services = snapshot.services.map((service) => ({ ...service, image: after }));
  const [card] = layoutWith([], 300, { ...snapshot, tasks, services }).cards.values();
  expect(card.tiles.map(({ tile }) => tile.tag)).toEqual(expected);
});

test.each([10, 40, 400])('during an update, each tile of %i tasks shows its version', (replicas) => {
  const snapshot = testCluster(3, 2, web(replicas));
  const tasks = snapshot.tasks.map((task) => ({ ...task, image: task.slot % 2 ? 'web:v1' : 'web:v2' }));
  const services = snapshot.services.map((service) => ({ ...service, image: 'web:v2' }));
  const tiles = [...layoutWith([], 200, { ...snapshot, tasks, services }).cards.values()].flatMap((card) => card.tiles);
  const written = ({ tile, face, counted }) => (face.size === 'square' || counted ? face.lines.join() : tile.tag);
  expect(tiles.length).toBeGreaterThanOrEqual(10);
  for (const placed of tiles) expect(written(placed)).toContain(placed.tile.outdated ? 'v1' : 'v2');
});
