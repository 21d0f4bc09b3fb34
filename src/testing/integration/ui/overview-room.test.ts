// @module-tag slow
/** The Overview at moments of the real engine: what it says by position and size, and that every needed label finds a place. */
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { overlaps } from '../../../ui/state/geometry.ts';
import { labelsOf } from '../../../ui/views/overview/labels/label.ts';
import { placeStaticLabels } from '../../../ui/views/overview/labels/static-labels.ts';
import { raftBandOf } from '../../../ui/views/overview/layout/groups.ts';
import { layoutOverview } from '../../../ui/views/overview/layout/layout.ts';
import { markFrame } from '../../../ui/views/overview/marks/mark-frame.ts';
import { overviewModel } from '../../../ui/views/overview/model/model.ts';
import { wallsOf } from '../../../ui/views/parts/columns/areas.ts';
import { serviceStylesOf } from '../../../ui/views/parts/columns/service-styles.ts';
import { after } from '../../fixtures/ui/after-moves.ts';
import { layoutOf, modelOf } from '../../fixtures/ui/overview.ts';
import { cluster, Viewer } from '../../fixtures/worker/viewer.ts';

const measure = (text, size) => text.length * size * 0.54;
const SIZES = [
  [1138, 402],
  [1138, 242],
  [752, 315],
  [1324, 493],
  [390, 497],
];
const kill = (machine) => ({ kind: 'power-off', machine });

test.each([
  ['five managers lose the leader', cluster(5, 2), kill('node1')],
  ['twelve nodes lose the leader', cluster(3, 9), kill('node1')],
  ['the voting app loses its database', scenarioNamed('voting-app'), kill('node3')],
  ['the leader is cut off', cluster(3, 2), { kind: 'partition', machines: ['node1', 'node4'] }],
])('when %s, each message, network and island has its label, and no message is on a card', async (_, start, fault) => {
  const viewer = await Viewer.of(start);
  viewer.setTime({ playing: false });
  await viewer.fault(fault);
  const faults = new Set();
  let messages = 0;
  for (let stop = 0; stop < 30 && viewer.story?.phase.is !== 'recap'; stop++) {
    await viewer.call({ call: 'step-beat', direction: 'next' });
    const { snapshot } = viewer;
    const { events } = await viewer.call({ call: 'events' });
    const model = overviewModel(snapshot, snapshot, serviceStylesOf(snapshot), events);
    for (const [width, height] of SIZES) {
      const layout = layoutOverview(model, { width, height, clients: 'left', measure });
      const labels = placeStaticLabels(layout, measure);
      const check = (holds, what) => holds || faults.add(`${what} at ${width}x${height}, ${snapshot.story?.phase.is}`);
      const count = (kind) => labelsOf(labels, kind).length;
      check(layout.names.length === model.networks.length, 'network names');
      check(model.isSending || count('island') === model.islands.length, 'island titles');
      check(count('restore') === Math.min(1, model.islands.length), 'the button');
      const isRoomy = layout.form === 'wide' || layout.form === 'row';
      const silent = model.nodes.filter(({ showsHearts }) => showsHearts);
      check(
        !isRoomy || silent.every(({ name }) => layout.cards.get(name).fixtures[0]?.is === 'missed'),
        'missed heartbeats',
      );
      check(
        !isRoomy ||
          model.isSending ||
          model.nodes.some(({ rank }) => rank) ||
          count('belief') === model.nodes.filter(({ belief }) => belief).length,
        'beliefs',
      );
      const setting = { layout, labels, measure, theme: 'light', hasChosenRequest: false };
      const { sprites } = markFrame(setting, { snapshot, now: snapshot.now, speed: 1, isStill: false });
      const labelled = sprites.filter(({ text, data }) => text?.length > 1 && data.layer === 'managers');
      check(!model.isSending || labelled.length > 0, 'the message');
      for (const { at } of labelled)
        for (const { box } of layout.cards.values())
          check(!overlaps(box, { x: at.x, y: at.y - 11, w: 1, h: 22 }), 'a card');
      messages += labelled.length;
    }
  }
  expect([...faults]).toEqual([]);
  expect(messages).toBeGreaterThan(0);
});

test('a partition makes two islands, on which a living node does not look dead and a dead one stays', async () => {
  const split = '!partition node1 node4; 60';
  const layout = layoutOf(await after('first-swarm', split));
  expect([...layout.cards.keys()]).toEqual(['node1', 'node4', 'node2', 'node3', 'node5']);
  expect(wallsOf(layout)).toHaveLength(1);
  expect(layout.model.islands.map(({ titles }) => titles[1])).toEqual(['1 of 3: no quorum', '2 of 3: quorum']);
  expect(layout.cards.get('node4').node).toMatchObject({ tone: 'down', isConnected: true });
  const { nodes } = modelOf(await after('first-swarm', `${split}; !power-off node4; 1`));
  expect(nodes[1]).toMatchObject({ name: 'node4', tone: 'failed', island: 0 });
});

test('reservations fill a node to scale, and the waiting task sticks out', async () => {
  const create =
    'node1: docker service create -d --name big --replicas 7 --reserve-cpu 0.75 --reserve-memory 10G nginx; 9';
  const { width, blocks } = layoutOf(await after('1+2', create)).cards.get('node2').fixtures[0].plan;
  expect(blocks.map(({ x, w }) => x + w > width)).toEqual([false, false, true]);
  expect(blocks[0].w / width).toBeCloseTo(10 / 23.54);
});

test('a running task has no word, except for its version during an update', async () => {
  const statesOf = (snapshot, height) =>
    [...layoutOf(snapshot, { height }).cards.values()].flatMap(({ tiles }) =>
      tiles.flatMap(({ tile, face }) => (tile.look === 'running' ? face.state.slice(-4) : [])),
    );
  expect(new Set(statesOf(await after('first-swarm', '1'), 386))).toEqual(new Set(['']));
  const updating = await after('first-swarm', 'node1: docker service update -d --image nginx:1.27 web; 12');
  for (const height of [386, 240]) expect(new Set(statesOf(updating, height))).toEqual(new Set(['1.26', '1.27']));
});

test('a single manager has no Raft band, and a volume stands below the tasks of its node', async () => {
  const layout = layoutOf(await after('blog', '1'));
  expect(raftBandOf(layout)).toBeNull();
  const { tiles, fixtures, foot } = layout.cards.get('node2');
  expect(fixtures).toMatchObject([{ is: 'volume', isLarge: true }, { text: 'storage=fast' }]);
  expect(tiles.map(({ box }) => box.y + box.h <= foot.y)).toEqual([true, true]);
});
