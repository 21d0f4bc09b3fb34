// @module-tag slow
/** Whatever a cluster of up to twelve nodes runs, nothing overlaps, every node is in sight, and every task is drawn or counted. */
import { i18n } from '@lingui/core';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { testCluster } from '../../../../testing/fixtures/ui/overview.ts';
import * as english from '../../../../testing/fixtures/ui/overview-picture.ts';
import { taskOf, withMachine, withNode } from '../../../../testing/fixtures/ui/snapshots.ts';
import { importSource } from '../../../../tooling/import-source.mjs';
import { translation } from '../../../../tooling/site/translation.mjs';
import { overlaps } from '../../../state/geometry.ts';
import { pathToNetwork } from '../../parts/wiring/paths.ts';
import { cardObstacles } from '../labels/static-labels.ts';

/** The picture's size in each supported window, after any magnification. */
const WINDOWS = {
  '1366x650': [1138, 402, 'left'],
  '1366x650 beside a lesson': [791, 402, 'left'],
  '1920x950': [1324, 493, 'left'],
  '1024x768': [816, 486, 'left'],
  '1024x768 beside a lesson': [712, 398, 'below'],
  'a projector of 1920x1080': [752, 315, 'left'],
  'a projector of 1024x768': [752, 490, 'left'],
  '200 % zoom': [683, 270, 'below'],
  'a tablet': [612, 847, 'left'],
  'a phone': [390, 497, 'below'],
};
const measure = (text, size, weight) => [...text].length * size * (weight >= 600 ? 0.56 : 0.52) + 1;

const between = (min, max) => fc.integer({ min, max });
const NAMES = ['db', 'web', 'worker', 'customers_db', 'storefront-frontend', 'checkout-payments-reconciliation-api'];
const NETWORKS = ['ingress', 'frontend', 'backend', 'default', 'production_backend', 'mail-server-network', 'a', 'b'];
const clusters = fc.record({
  nodes: between(1, 12),
  managers: between(1, 7),
  services: fc.uniqueArray(
    fc.record({
      name: fc.constantFrom(...NAMES),
      replicas: fc.oneof(between(1, 3), between(1, 12), between(1, 300)),
      networks: fc.subarray(NETWORKS),
      hasCost: fc.boolean(),
    }),
    { selector: ({ name }) => name, maxLength: 6 },
  ),
  hostPrefix: fc.constantFrom('node', 'node', 'swarm-manager-0', 'ip-10-0-12-13'),
  volumes: fc.array(fc.tuple(between(0, 11), fc.constantFrom('db-data', 'shop_customer-database-volume', 'v')), {
    maxLength: 5,
  }),
  dead: fc.subarray([0, 2, 3, 7]),
  cutOff: fc.oneof(fc.constant([]), fc.subarray([0, 1, 4, 5, 9])),
  pending: fc.oneof(fc.constant(0), between(1, 40)),
});

function snapshotOf({ nodes, managers, services, hostPrefix, volumes, dead, cutOff, pending }) {
  let left = 300;
  const capped = services.map((one) => ({ ...one, replicas: left - (left = Math.max(0, left - one.replicas)) }));
  const leaders = Math.min(managers, nodes);
  let snapshot = testCluster(leaders, nodes - leaders, capped);
  const hosts = snapshot.machines.map(({ name }) => name);
  const hostsAt = (indices) => hosts.filter((_, index) => indices.includes(index));
  for (const [index, host] of hosts.entries()) {
    const own = [...new Set(volumes.flatMap(([at, name]) => (at % nodes === index ? name : [])))];
    const held = { anonymous: false, createdAt: 0, containers: [], contents: { unit: 'row', count: 1200 } };
    snapshot = withMachine(snapshot, host, { volumes: own.map((name) => ({ ...held, name })) });
  }
  const silence = { heardAt: snapshot.now - 6e6, downAt: snapshot.now + 9e6, periods: 3 };
  for (const host of hostsAt(dead))
    snapshot = withNode(withMachine(snapshot, host, { power: false, raft: null }), host, { silence });
  const side = hostsAt(cutOff);
  const costly = capped.filter(({ hasCost }) => hasCost).map(({ name }) => name);
  const waiting = Array.from({ length: services.length > 0 ? pending : 0 }, (_, at) =>
    taskOf(services[0].name, 0, 400 + at, null, 'pending', snapshot.now, { err: 'no suitable node' }),
  );
  const whole = {
    ...snapshot,
    tasks: [...snapshot.tasks, ...waiting],
    links: hosts.flatMap((from) =>
      hosts.flatMap((to) => (side.includes(from) === side.includes(to) ? [] : { from, to, cut: true })),
    ),
    taskLoads: snapshot.machines
      .flatMap(({ containers }) => containers)
      .flatMap(({ id, name }) => (costly.includes(name.split('.')[0]) ? { container: id } : [])),
  };
  return JSON.parse(JSON.stringify(whole).replace(/"node(\d+)"/g, `"${hostPrefix}$1"`));
}

const contains = (outer, { x, y, w, h }) =>
  x >= outer.x && y >= outer.y && x + w <= outer.x + outer.w + 0.01 && y + h <= outer.y + outer.h + 0.01;
const countOf = (tiles) => tiles.reduce((sum, { counted }) => sum + (counted?.length ?? 1), 0);

/** Returns what is wrong with a picture. */
function faultsOf({ layout, labels }, { width, height }, snapshot) {
  const faults = [];
  const check = (holds, what) => holds || faults.push(what);
  const cards = [...layout.cards.values()];
  const stage = { x: 0, y: 0, w: width, h: height };
  check(layout.height === height && cards.length === snapshot.machines.length, 'a node is out of sight');
  const parts = cards.flatMap((card) => cardObstacles(card, measure).filter(({ w }) => w > 1));
  const written = [...parts, ...layout.names, ...labels.all, ...(layout.tray ? [layout.tray.box] : [])];
  for (const boxes of [layout.boxes, written])
    for (const [index, box] of boxes.entries()) {
      check(contains(stage, box), `${JSON.stringify(box)} is out of sight`);
      const other = boxes.slice(index + 1).find((one) => overlaps(one, box));
      check(!other, `${JSON.stringify(box)} overlaps ${JSON.stringify(other)}`);
    }
  for (const card of cards) {
    const { node, box, tiles, head } = card;
    check(countOf(tiles) === node.tiles.length, `${node.name} shows ${countOf(tiles)} of ${node.tiles.length} tasks`);
    check(head.lines.join('').endsWith(node.name.slice(-2)), `${node.name} has lost its name`);
    check(measure(head.statusText, 13, 600) <= head.status.w, `the status of ${node.name} is too long`);
    for (const { text, box: place } of card.headings)
      check(contains(box, place) && measure(text, 13, 600) <= place.w, `the heading ${text} sticks out`);
    for (const placed of tiles) {
      const { tile, face, counted } = placed;
      check(contains(box, placed.box), `${tile.name} sticks out`);
      check(face.size === 'square' || counted || face.lines.join('') === tile.label, `${tile.name} is cut`);
      check(
        face.lines.every((line) => measure(line, face.type, 700) <= placed.box.w),
        `${face.lines} is too long`,
      );
      for (const network of tile.networks.filter((id) => card.rails.includes(id))) {
        const [, socket, end] = pathToNetwork(layout, card, placed, network);
        const rail = { ...socket, w: Math.max(0.1, end.x - socket.x), h: Math.max(0.1, end.y - socket.y) };
        check(
          contains(box, rail) && !tiles.some((one) => overlaps(one.box, rail)),
          `the rail of ${tile.name} is hidden`,
        );
      }
    }
  }
  const drawn = countOf(cards.flatMap(({ tiles }) => tiles)) + countOf(layout.tray?.tiles ?? []);
  check(drawn === snapshot.tasks.length, `${drawn} of ${snapshot.tasks.length} tasks are shown`);
  return faults.slice(0, 3);
}

// The German bundle switches the language of the process, which other test files share.
const { locale } = i18n;
afterAll(() => i18n.activate(locale));

const LANGUAGES = {
  English: async () => english,
  German: async () => importSource('src/testing/fixtures/ui/overview-picture.ts', (await translation('de')).plugin),
};

test.each(Object.keys(LANGUAGES))(
  'in %s, any cluster fits any window, and its tasks move no node',
  async (language) => {
    const { pictureOf } = await LANGUAGES[language]();
    await fc.assert(
      fc.property(clusters, fc.constantFrom(...Object.keys(WINDOWS)), (cluster, window) => {
        const [width, height, clients] = WINDOWS[window];
        const space = { width, height, clients, measure };
        const snapshot = snapshotOf(cluster);
        const picture = pictureOf(snapshot, space);
        expect(picture, 'it has left the cluster to the map').not.toBeNull();
        expect(faultsOf(picture, space, snapshot)).toEqual([]);
        const services = cluster.services.map((one) => ({ ...one, replicas: one.replicas + 1, hasCost: !one.hasCost }));
        const other = snapshotOf({ ...cluster, services, volumes: [], pending: 1 });
        expect(pictureOf(other, space).layout.boxes).toEqual(picture.layout.boxes);
      }),
      { seed: 1, numRuns: 250 },
    );
  },
);
