// @module-tag slow
/** The Overview draws every step of a real request between the places that the step names. */
import { expect, test } from 'vitest';
import { stopOf } from '../../../protocol/request-story.ts';
import { overlaps } from '../../../ui/state/geometry.ts';
import { layoutOverview } from '../../../ui/views/overview/layout/layout.ts';
import { followedModel } from '../../../ui/views/overview/model/followed-model.ts';
import { swapIfSideways } from '../../../ui/views/parts/columns/frame.ts';
import { serviceStylesOf } from '../../../ui/views/parts/columns/service-styles.ts';
import { packetRestFraction, placeBoxOf, stepLine } from '../../../ui/views/parts/wiring/step-lines.ts';
import { labelPlacement } from '../../../ui/views/shared/request/label-placement.ts';
import { boxAround, packetShare, pointAt } from '../../../ui/views/shared/request/request-trail.ts';
import { example, follow, stepSnapshots } from '../../fixtures/worker/following.ts';

const SPACES = [
  { width: 1120, height: 402, clients: 'left' },
  { width: 1324, height: 493, clients: 'left' },
  { width: 390, height: 500, clients: 'below' },
];
const measure = (text, size) => text.length * size * 0.56;
const touches = (box, point) => overlaps(box, boxAround(point, 2));

function checkStep(layout, story, step) {
  const line = stepLine(layout, story, step);
  const network = layout.model.networks.find(({ name }) => name === step.network)?.id;
  const areaOf = (place) => {
    const card = layout.cards.get(place.machine);
    return place.is === 'balancer'
      ? swapIfSideways(layout, { ...swapIfSideways(layout, card.box), y: layout.lanes.get(network), h: 0 })
      : placeBoxOf(layout, place);
  };
  const about = `${step.kind} ${JSON.stringify(step.way)} in ${layout.width} px`;
  expect([touches(areaOf(step.way[0]), line[0]), touches(areaOf(step.way.at(-1)), line.at(-1))], about).toEqual([
    true,
    true,
  ]);
  expect(
    line.filter(({ x, y }, at) => at > 0 && x !== line[at - 1].x && y !== line[at - 1].y),
    about,
  ).toEqual([]);

  const upright = line.map((point) => swapIfSideways(layout, point));
  const levels = upright.flatMap(({ y }, at) => (y === upright[at - 1]?.y ? y : []));
  const used = [...layout.lanes].flatMap(([id, y]) => (levels.includes(y) ? id : []));
  expect(
    used.filter((id) => id !== network),
    about,
  ).toEqual([]);
  if (step.tunnel && step.way.length > 1) expect(used, about).toContain(network);

  const ends = [step.sender, step.receiver].flatMap((place) => (place?.is === 'container' ? areaOf(place) : []));
  const rest = packetShare(step, stopOf(step), packetRestFraction(layout, story, step));
  if (network && step.way.length > 1 && step.kind !== 'drop')
    expect(
      Math.abs(layout.lanes.get(network) - swapIfSideways(layout, pointAt(line, rest)).y) < 0.5,
      `rests on its network: ${about}`,
    ).toBe(true);
  const labelAt = labelPlacement(line, rest, { width: 240, height: 62 }, { size: layout, ends, obstacles: [] });
  for (const share of [0, 0.25, rest, 0.75, 1])
    expect(
      ends.filter((end) => overlaps(end, labelAt(share).box)),
      about,
    ).toEqual([]);
  return { step, layout, restsAt: pointAt(line, rest) };
}

/** Checks each step at each size, and returns those of the laptop. */
async function drawn(viewer, command) {
  const story = await follow(viewer, command);
  const models = (await stepSnapshots(viewer)).map((one) => followedModel(one, story, serviceStylesOf(one)));
  await viewer.call({ call: 'seek-story', ms: null });
  return SPACES.map((space) =>
    story.steps.map((step, index) => checkStep(layoutOverview(models[index], { ...space, measure }), story, step)),
  )[0];
}

const boxesOf = ({ layout }) =>
  [...layout.cards.values()].flatMap(({ box, tiles }) => [box, ...tiles.map((tile) => tile.box)]);

test.each(['voting-app', 'microservices', 'blog', 'drupal'])(
  'a request to %s is drawn on a picture that holds still',
  async (name) => {
    const viewer = await example(name);
    const [{ published }] = viewer.snapshot.services.flatMap(({ ports }) => ports);
    const frames = await drawn(viewer, name === 'voting-app' ? 'curl -d vote=a node2' : `curl localhost:${published}`);
    expect(frames.length).toBeGreaterThan(4);
    for (const frame of frames) expect(boxesOf(frame)).toEqual(boxesOf(frames[0]));
  },
  60_000,
);

test('hosts, standalone containers, host-mode ports and the internet have their places', async () => {
  const viewer = await example('first-swarm');
  await viewer.run('docker network create -d overlay --attachable net', 'node1');
  await viewer.run(
    'docker service create --name one --network net --constraint node.hostname==node5 -p mode=host,published=82,target=80 nginx',
    'node1',
  );
  const inside = ['curl one', 'curl nope', 'ping -c1 one', 'nslookup one', 'curl 192.168.99.102', 'curl example.com'];
  const kinds = new Set();
  for (const command of [
    'curl node5:82',
    'curl node4:82',
    'ping -c1 node3',
    ...inside.map((one) => `docker run --rm --network net nicolaka/netshoot ${one}`),
  ]) {
    const frames = await drawn(viewer, command);
    for (const frame of frames) expect(boxesOf(frame), command).toEqual(boxesOf(frames[0]));
    for (const { is } of frames.flatMap(({ step }) => step.way)) kinds.add(is);
  }
  expect([...kinds].sort()).toEqual(['balancer', 'container', 'internet', 'node', 'port']);
}, 60_000);

test.each([
  [
    'a closed port 4789',
    (viewer) => viewer.fault({ kind: 'port-close', machine: 'node5', port: 4789, protocol: 'udp' }),
  ],
  ['a dead node', (viewer) => viewer.kill('node5')],
])(
  "a packet that meets %s ends at the node's edge",
  async (_, fail) => {
    const viewer = await example('first-swarm');
    await viewer.run('docker service create --name one --constraint node.hostname==node5 -p 81:80 nginx', 'node1');
    await fail(viewer);
    const { layout, restsAt } = (await drawn(viewer, 'curl -m 2 node2:81')).find(({ step }) => step.kind === 'drop');
    expect(Math.abs(restsAt.x - layout.cards.get('node5').box.x)).toBeLessThan(8);
  },
  60_000,
);
