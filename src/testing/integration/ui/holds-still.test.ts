// @module-tag slow
/** No story moves a node, and the suggested commands change only when the user acts. */
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { deepEqual } from '../../../lib/deep-equal.ts';
import { suggestCommands } from '../../../ui/features/terminal/suggestions.ts';
import { layoutOverview } from '../../../ui/views/overview/layout/layout.ts';
import { modelOf } from '../../fixtures/ui/overview.ts';
import { Viewer } from '../../fixtures/worker/viewer.ts';

/** The picture at 1366x650, beside a lesson, and on a phone. */
const SPACES = [
  { width: 1138, height: 402 },
  { width: 791, height: 402 },
  { width: 390, height: 497 },
].map((size) => ({ ...size, clients: 'left', measure: (text, font) => text.length * font * 0.56 }));
const SHOP_UPDATE = '--update-delay 5s --image embair/swarm-demo:customers-v2 demo_customers';

/** Counts the frames in which something has another place than in the frame before. */
function movesIn(frames: Map<string, string>[]): number {
  return frames.filter((frame, at) => [...frame].some(([key, place]) => (frames[at - 1]?.get(key) ?? place) !== place))
    .length;
}

/** Returns the snapshots from just before the action until the ended tasks have left the picture. */
async function record(viewer: Viewer, act: () => Promise<unknown>) {
  const snapshots = [viewer.snapshot];
  viewer.frameMs = 400;
  viewer.onFrame = () => snapshots.push(viewer.snapshot);
  await act();
  await viewer.until(() => viewer.story !== null && viewer.story.phase.is !== 'recap');
  while (viewer.story && viewer.story.phase.is !== 'recap') await viewer.frame();
  const endedAt = viewer.snapshot.now;
  await viewer.until(() => viewer.snapshot.now > endedAt + 15e6);
  return snapshots;
}

/** Only a partition moves the nodes, once, to its two sides. */
function expectStill(snapshots, moves = 0) {
  const models = snapshots.map(modelOf).filter((model, at, all) => !deepEqual(model, all[at - 1]));
  const counts = SPACES.map((space) => {
    const frames = models.map((model) => [...layoutOverview(model, space).cards.values()]);
    return movesIn(frames.map((all) => new Map(all.map(({ node, box }) => [node.name, JSON.stringify(box)]))));
  });
  const host = snapshots.at(-1).machines.find(({ power }) => power).name;
  const told = snapshots.slice(1).filter(({ story }) => story && story.phase.is !== 'recap');
  const offers = new Set(told.map((snapshot) => suggestCommands(snapshot, host, null).join()));
  expect(counts).toEqual(SPACES.map(() => moves));
  expect([...offers]).toHaveLength(1);
}

test.each([
  ['voting-app', 'node1'],
  ['voting-app', 'node3'],
  ['blog', 'node2'],
  ['microservices', 'node1'],
  ['drupal', 'node2'],
])('%s holds still after %s is killed', async (name, host) => {
  const viewer = await Viewer.of(scenarioNamed(name));
  expectStill(await record(viewer, () => viewer.kill(host)));
});

test.each([
  ['voting-app', '--force vote'],
  ['voting-app', '--force db'],
  ['voting-app', '--image redis:7 redis'],
  ['blog', '--force blogstack_app'],
  ['microservices', SHOP_UPDATE],
  ['drupal', '--image drupal:9 drupal'],
  ['first-swarm', '--image nginx:1.27 web'],
  ['first-swarm', '--replicas 14 web'],
])('%s holds still during the update %s', async (name, change) => {
  const viewer = await Viewer.of(scenarioNamed(name));
  expectStill(await record(viewer, () => viewer.run(`docker service update -d ${change}`)));
});

test("the shop holds still during the manual's update", async () => {
  const viewer = await Viewer.of(scenarioNamed('microservices'));
  await record(viewer, () => viewer.run('docker service scale -d demo_customers=10'));
  expectStill(await record(viewer, () => viewer.run(`docker service update -d ${SHOP_UPDATE}`)));
});

test('the voting app holds still during a drain', async () => {
  const viewer = await Viewer.of(scenarioNamed('voting-app'));
  expectStill(await record(viewer, () => viewer.run('docker node update --availability drain node3')));
});

test('the voting app holds still during a partition', async () => {
  const viewer = await Viewer.of(scenarioNamed('voting-app'));
  expectStill(await record(viewer, () => viewer.fault({ kind: 'partition', machines: ['node3', 'node5'] })), 1);
});

test('a moment has the same places when it is rewound to', async () => {
  const viewer = await Viewer.of(scenarioNamed('drupal'));
  const snapshots = await record(viewer, () => viewer.run('docker service update -d --force drupal'));
  const played = snapshots.at(-2);
  await viewer.kill('node2');
  viewer.setTime({ playing: false });
  await viewer.call({ call: 'look', target: { at: played.now } });
  expect(played.lastAction.rollouts).toHaveLength(1);
  expect(modelOf(viewer.snapshot).nodes).toEqual(modelOf(played).nodes);
});

test('a card shows neither a task nor an order to stop that is still on its way', async () => {
  const viewer = await Viewer.of();
  const snapshots = await record(viewer, () => viewer.run('docker service update -d --force web'));
  const [coming, going, all] = [new Set(), new Set(), new Set()];
  for (const snapshot of snapshots) {
    const tiles = modelOf(snapshot).nodes.flatMap((node) => node.tiles);
    const stateOf = (id) => tiles.find(({ ref }) => ref === `task:${id}`)?.states[0] ?? 'no tile';
    for (const { states } of tiles) all.add(states[0]);
    for (const { newTasks = [], stoppedTasks = [] } of snapshot.messages) {
      for (const id of newTasks) coming.add(stateOf(id));
      for (const id of stoppedTasks) going.add(stateOf(id));
    }
  }
  expect([[...coming], [...going]]).toEqual([['no tile'], ['Running']]);
  expect(all).toContain('Stopping');
});
