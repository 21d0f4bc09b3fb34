/** The subject and the picture of the first level, for requests that really ran. */
import { describe, expect, it } from 'vitest';
import type { StoryView } from '../../../protocol/story.ts';
import { NetworkWorld, outside } from '../../../testing/fixtures/network-world.ts';
import { networkOf } from '../../../testing/fixtures/ui/network.ts';
import { layoutOf } from '../../../testing/fixtures/ui/overview.ts';
import { overlaps } from '../../state/geometry.ts';
import { stepLine } from '../parts/wiring/step-lines.ts';
import { lengthOf, pointAlong } from '../shared/geometry.ts';
import { boxAround, trailOf } from '../shared/request/request-trail.ts';
import { callsTo } from './direct-calls.ts';
import { layoutNetwork } from './layout.ts';
import { dnsRecords } from './scene.ts';
import type { SubjectInputs } from './subject.ts';

const SPACES = [{}, { width: 760, height: 230 }, { width: 390, height: 460, clients: 'below' as const }];

function cluster(nodes = 3): NetworkWorld {
  const world = new NetworkWorld(nodes);
  world.network('back');
  const on = (node: string) => ({ constraints: [`node.hostname==${node}`] });
  world.service('web', { publish: ['8080:80'], ...on('node3') });
  world.service('api', { networks: ['back'], ...on('node2') });
  world.service('job', { networks: ['back'], ...on('node1') });
  return world;
}

function asked(world: NetworkWorld, origin, host: string, port: number, space = {}) {
  world.ask(origin, host, port);
  const snapshot = world.cluster.snapshot();
  const view = networkOf(snapshot, {}, space);
  const { story, index } = view.subject.drawn!;
  const trail = trailOf(story, index, (step) => stepLine(view.layout, story, step));
  return { snapshot, ...view, trail, kinds: trail.map(({ step, number }) => `${number} ${step.kind}`) };
}

describe.each(SPACES)('in %j', (space) => {
  it('the nodes stand where the Overview has them, each with its load balancer inside', () => {
    const { snapshot, layout } = asked(cluster(), outside, 'node1', 8080, space);
    expect(layout.boxes).toEqual(layoutOf(snapshot, space)!.boxes);
    for (const { box, balancer, tiles, node } of layout.cards.values()) {
      const { x, y, w, h } = balancer!.box;
      expect(node.balancer).toMatchObject({ name: 'web', machine: node.name });
      expect([x >= box.x, y >= box.y, x + w <= box.x + box.w, y + h <= box.y + box.h]).not.toContain(false);
      expect(tiles.filter((placed) => overlaps(placed.box, balancer!.box))).toEqual([]);
    }
  });

  it('the numbered steps lead through the load balancer to the task, and the reply has no number', () => {
    const { layout, trail, kinds } = asked(cluster(), outside, 'node1', 8080, space);
    expect(kinds).toEqual(['1 enter', '2 balance', '3 send']);
    const touches = (box, point) => overlaps(box, boxAround(point, 2));
    const { balancer } = layout.cards.get('node1')!;
    expect(trail[0]!.line.at(-1)).toEqual(trail[1]!.line[0]);
    expect([trail[1]!.line.at(-1), trail[2]!.line[0]].map((end) => touches(balancer!.box, end))).toEqual([true, true]);
    expect(touches(layout.cards.get('node3')!.tiles[0]!.box, trail[2]!.line.at(-1))).toBe(true);
  });
});

it('a call between containers shows the load balancers and addresses of its own network', () => {
  const world = cluster();
  const { subject, nodes, kinds } = asked(world, world.within('job'), 'api', 80);
  expect([subject.network, kinds]).toEqual(['back', ['1 lookup', '2 balance', '3 send']]);
  expect(nodes.map(({ balancer }) => balancer?.name)).toEqual(['api', 'api', undefined]);
  expect(nodes[1]!.tiles[0]!.details).toEqual([{ text: expect.stringMatching(/^10\.0\.1\./) }]);
});

it('a request that a firewall drops ends on its way', () => {
  const world = cluster();
  world.cluster.fault({ kind: 'port-close', machine: 'node3', port: 4789, protocol: 'udp' });
  const { kinds, trail } = asked(world, outside, 'node1', 8080);
  expect(kinds).toEqual(['1 enter', '2 balance', '3 drop']);
  expect(lengthOf(trail[2]!.line)).toBeGreaterThan(0);
});

it('a path is left out once it has become impossible, unless the user has picked the request', () => {
  const world = cluster();
  world.ask(outside, 'node1', 8080);
  world.cluster.fault({ kind: 'power-off', machine: 'node3' });
  const snapshot = world.cluster.snapshot();
  expect(networkOf(snapshot).subject).toMatchObject({ lapse: 'failed', drawn: null, source: 'traced' });
  const { id } = world.last;
  expect(networkOf(snapshot, { picked: { id, newest: id } }).subject.drawn).not.toBeNull();
});

it('the nodes on the path are shown even if the filter hides them, or the cluster is too large', () => {
  const { snapshot, subject, layout } = asked(cluster(20), outside, 'node17', 8080);
  expect([...layout.cards.keys()]).toEqual(expect.arrayContaining(['node3', 'node17']));
  expect(layout.cards.size + layout.hidden).toBe(20);
  const space = { width: 1080, height: 350, clients: 'left', measure: (text) => text.length * 7 } as const;
  const filtered = layoutNetwork(snapshot, { machines: [], tasks: [] }, subject, {}, space)!;
  expect([...filtered.cards.keys()]).toEqual(['node3', 'node17']);
  expect(filtered.cards.get('node3')!.tiles.map(({ tile }) => tile.name)).toEqual(['web.1']);
});

it('a service without a VIP has DNS records, and the calls to one of them are numbered', () => {
  const world = cluster().service('peers', { networks: ['back'], mode: 'dnsrr', replicas: 2 });
  const call = (host: string) => {
    const { snapshot, subject } = asked(world, world.within('job'), host, 80);
    return { records: dnsRecords(snapshot, subject), calls: callsTo(snapshot, 'peers', subject.route) };
  };
  expect(call('api').records).toEqual([]);
  const saved = call('peers').records[0]!;
  expect(call(saved).calls.map(({ number }) => number)).toEqual([1, 2]);
  world.update('peers', (spec) => Object.assign(spec.TaskTemplate as object, { ForceUpdate: 1 }));
  world.run(40);
  const { records } = call(saved);
  expect(records).toHaveLength(2);
  expect(records).not.toContain(saved);
});

it.each(SPACES)('a path goes around a node that is off, in %j', (space) => {
  const world = cluster();
  world.cluster.fault({ kind: 'power-off', machine: 'node2' });
  const { layout, trail, kinds } = asked(world, outside, 'node1', 8080, space);
  expect(kinds).toEqual(['1 enter', '2 balance', '3 send']);
  const { line } = trail[2]!;
  const points = Array.from({ length: lengthOf(line) }, (_, travelled) => boxAround(pointAlong(line, travelled), 1));
  expect(points.filter((point) => overlaps(point, layout.cards.get('node2')!.box))).toEqual([]);
});

it('the background traffic waits while the caption narrates an election, unless the user has picked it', () => {
  const world = cluster();
  world.ask(outside, 'node1', 8080);
  const { network, ...rest } = world.cluster.snapshot();
  const sourceIn = (phase: string, choices: Partial<SubjectInputs> = {}): string => {
    const story = { phase: { is: phase } } as StoryView;
    const snapshot = { ...rest, network: { ...network!, flows: [] }, story };
    return networkOf(snapshot, { sample: world.last, ...choices }).subject.source;
  };
  expect([sourceIn('election'), sourceIn('election', { failure: world.last })]).toEqual(['none', 'none']);
  expect(sourceIn('election', { picked: { id: 'sample', newest: null } })).toBe('background');
  expect(sourceIn('recap')).toBe('background');
});
