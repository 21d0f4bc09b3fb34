import { describe, expect, it } from 'vitest';
import type { RequestView } from '../../../../protocol/network-view.ts';
import type { MessageView } from '../../../../protocol/snapshot.ts';
import { layoutOf, testCluster, web } from '../../../../testing/fixtures/ui/overview.ts';
import { messageOf, withMachine } from '../../../../testing/fixtures/ui/snapshots.ts';
import { portPoint } from '../../parts/wiring/paths.ts';
import { placeStaticLabels } from '../labels/static-labels.ts';
import { arcAnchorOf } from '../layout/arcs.ts';
import { requestRoute } from '../layout/routes.ts';
import { markFrame } from './mark-frame.ts';

const cluster = testCluster(3, 2, web(5));
const layout = layoutOf(cluster)!;
const { now } = cluster;

/** Messages that have not ended at `now + later` are highlighted. */
function frameOf(
  all: MessageView[],
  later = 0,
  changes: Partial<RequestView>[] = [],
  isStill = false,
  requestsFrom = 0,
) {
  const requests = changes.map(
    (change, index): RequestView => ({
      id: index + 1,
      kind: 'load',
      origin: { kind: 'outside' },
      target: { host: 'node2', port: 80, protocol: 'tcp' },
      title: 'GET /',
      entry: 'node2',
      entered: true,
      network: null,
      server: { machine: 'node4', container: 'c-web.4' },
      lostTowards: null,
      status: 200,
      failure: null,
      endedAt: now,
      ...change,
    }),
  );
  const at = now + later;
  const messages = all.filter(({ departs, arrives, dropped }) => departs <= at && at < arrives && !dropped);
  const recentMessages = all.filter(({ arrives, dropped }) => arrives <= at || dropped);
  const highlights = messages.map(({ id }) => ({ id, topic: 'assignment' }));
  const snapshot = { ...cluster, now: at, messages, recentMessages, highlights, recentRequests: requests };
  const measure = (text) => text.length * 7;
  const setting = {
    layout,
    labels: placeStaticLabels(layout, measure),
    measure,
    theme: 'light',
    hasChosenRequest: false,
  };
  return markFrame({ ...setting, requestsFrom }, { snapshot, now: at, speed: 1, isStill });
}

const midway =
  (arcAnchorOf(layout, layout.cards.get('node1')).x + arcAnchorOf(layout, layout.cards.get('node2')).x) / 2;

it('leads a request that found a queue full to its task, and marks nothing on the network', () => {
  const overloaded = { machine: 'node4', container: 'c-web.4' };
  const { sprites, trails } = frameOf([], 1_500_000, [{ server: null, status: 0, failure: 'timed out', overloaded }]);
  expect(sprites.flatMap(({ text }) => text || [])).toEqual(['web.4 is overloaded']);
  expect(trails).toMatchObject([{ className: 'overview-trail' }]);
});

it('leaves out a request that was typed in an earlier step of a scene', () => {
  const trailsFrom = (time: number) => frameOf([], 1_000_000, [{ kind: 'typed' }], false, time).trails;
  expect(trailsFrom(now)).toHaveLength(1);
  expect(trailsFrom(now + 1_000_000)).toEqual([]);
});

describe('a Raft message in the Overview', () => {
  const vote = messageOf('raft.vote-request', 'node1', 'node2', now, now + 400, { term: 4 });

  it('is drawn where it really is if it has a label, and leaves only a fading trail', () => {
    expect(frameOf([vote], 200).sprites).toMatchObject([
      { text: 'node1: RequestVote, term 4 →', at: { x: expect.closeTo(midway) } },
    ]);
    expect(frameOf([vote], 400)).toMatchObject({ sprites: [], trails: [{ fades: { since: now + 400 } }] });
    expect(frameOf([vote], 1e6).trails).toEqual([]);
  });

  it('stands still for the same moments with reduced motion', () => {
    const [early, late, after] = [1, 399, 400].map((later) => frameOf([vote], later, [], true).sprites);
    expect(early).toMatchObject([{ style: expect.stringContaining('--arrow: polygon(100% 5') }]);
    expect([late, after]).toEqual([early, []]);
  });

  it('moves by its age if it is routine, and fades beside a label', () => {
    const heartbeat = messageOf('raft.heartbeat', 'node2', 'node1', now - 400_000, now - 399_700);
    expect(frameOf([heartbeat]).sprites).toMatchObject([{ text: '', style: '', at: { x: expect.closeTo(midway) } }]);
    expect(frameOf([heartbeat, vote]).sprites[1].style).toContain('opacity');
    expect(frameOf([heartbeat], 400_000).sprites).toEqual([]);
  });

  it('ends halfway when it is dropped', () => {
    const dropped = { at: now + 200, reason: 'cut' };
    expect(frameOf([{ ...vote, dropped }], 1000)).toMatchObject({
      sprites: [{ text: '✕', at: { x: expect.closeTo(midway) } }],
      trails: [],
    });
  });
});

describe('requests in the Overview', () => {
  const ended = (change) => frameOf([], 1_500_000, [change]);

  it('go from the clients through the dialled port to the task that answered', () => {
    const { sprites, trails } = ended({});
    expect(sprites).toMatchObject([{ text: '' }, { text: '200 OK from web.4' }]);
    const { box } = layout.cards.get('node4').tiles[0];
    expect(trails[0].line.at(-1)).toEqual({ x: box.x + box.w, y: box.y + box.h / 2 });
    expect(trails[0].line[0]).toEqual(layout.clientPath[0]);
    expect(trails[0].line).toContainEqual(portPoint(layout, layout.cards.get('node2'), 80));
  });

  it('fail in front of a node that they never entered', () => {
    const { sprites, trails } = ended({ entered: false, server: null, failure: 'timed out' });
    const [port] = layout.cards.get('node2').ports;
    expect(sprites).toMatchObject([{ text: '✕' }, { text: 'timed out' }]);
    expect(trails[0].line.at(-1)).toEqual({ x: port.x, y: layout.clientLine });
  });

  it('fail on the ingress line at the node to which they were forwarded', () => {
    const { trails } = ended({ server: null, lostTowards: 'node5', failure: 'timed out' });
    const { box } = layout.cards.get('node5');
    expect(trails[0].line.at(-1)).toEqual({ x: Math.round(box.x + box.w / 2), y: layout.lanes.get('ingress') });
  });

  it('end before a node that is off, and not in it', () => {
    const off = layoutOf(withMachine(cluster, 'node5', { power: false }));
    const request = { origin: { kind: 'outside' }, target: { port: 80 }, entry: 'node2', entered: true };
    const { line } = requestRoute(off, { ...request, server: null, lostTowards: 'node5', failure: 'timed out' });
    expect(line.at(-1).x).toBeLessThan(off.cards.get('node5').box.x);
  });

  it('are sampled, with room kept for a failure and for a typed request, whose label comes first', () => {
    const crowd = Array.from({ length: 20 }, () => ({}));
    const { sprites } = frameOf([], 700_000, [
      ...crowd,
      { server: null, failure: 'connection refused' },
      { kind: 'typed', entry: 'node5' },
    ]);
    expect(sprites.map(({ key, text }) => [key, text])).toEqual([
      ['request 22', 'GET / → web.4'],
      ['request 1', ''],
      ['request 21', ''],
    ]);
  });

  it('have one label between them, which the latest typed one gets', () => {
    const typed = [
      { kind: 'typed', server: null, failure: 'timed out' },
      { kind: 'typed', status: 404 },
      { kind: 'typed' },
    ];
    const { sprites, trails } = frameOf([], 1_500_000, [{}, ...typed]);
    expect(sprites.filter(({ text }) => text?.length > 1)).toMatchObject([{ text: '200 OK from web.4' }]);
    expect(trails).toHaveLength(1);
  });

  it('never show a call before its cause has arrived', () => {
    const end = (slot) => ({ machine: `node${slot}`, container: `c-web.${slot}` });
    const call = (from, to) => ({
      kind: 'internal',
      origin: { kind: 'container', ...end(from) },
      server: end(to),
      entry: null,
      network: 'ingress',
    });
    const travelling = (later, requests) =>
      frameOf([], later, requests).sprites.flatMap(({ glide, data }) => (glide ? data.to : []));
    const chain = [call(3, 2), call(4, 3), {}];
    expect([travelling(1e5, chain), travelling(1.5e6, chain)]).toEqual([['c-web.4'], ['c-web.3']]);
    expect(travelling(1e5, [{ ...call(4, 3), kind: 'typed', isCaused: true }, { kind: 'typed' }])).toEqual(['c-web.4']);
  });

  it('of the clients are named below their line, where the words cover nothing', () => {
    const [words] = ended({}).sprites.filter(({ text }) => text);
    expect(words.at.y - 8).toBeGreaterThan(layout.clientLine);
  });

  it('leave one cross where several have failed', () => {
    const lost = { entered: false, server: null, failure: 'timed out' };
    const { sprites } = frameOf([], 1_900_000, [lost, { ...lost, endedAt: now + 400_000 }]);
    expect(sprites.filter(({ text }) => text === '✕')).toHaveLength(1);
  });

  it('are not drawn long after they ended', () => {
    expect(frameOf([], 5e6, [{}]).sprites).toEqual([]);
  });
});

describe('a message that a follower relays', () => {
  const newTasks = [cluster.tasks[0].id];
  const first = messageOf('dispatcher.assignments', 'node2', 'node1', now, now + 200, { newTasks, agent: 'node4' });
  const second = messageOf('dispatcher.assignments', 'node1', 'node4', now + 200, now + 500, { newTasks });

  it('goes straight from the leader to the agent, half of the way in each leg', () => {
    const frames = [100, 199, 200, 400].map((later) => frameOf([first, second], later).sprites);
    for (const sprites of frames)
      expect(sprites).toMatchObject([{ text: 'new web.1 → node4', data: { from: 'node2', to: 'node4' } }]);
    const places = frames.map(([{ at }]) => at.x);
    expect(places).toEqual(places.toSorted((a, b) => a - b));
    expect(places[2] - places[1]).toBeLessThan(3);
  });

  it('is drawn once if it is routine', () => {
    const legs = [
      messageOf('dispatcher.heartbeat', 'node5', 'node1', now, now + 200),
      messageOf('dispatcher.heartbeat', 'node1', 'node2', now + 200, now + 400, { agent: 'node5' }),
    ];
    expect(frameOf(legs, 1000).sprites).toMatchObject([{ data: { from: 'node5', to: 'node2' } }]);
  });

  it("has only one leg if it is for the follower's own agent", () => {
    expect(frameOf([{ ...first, agent: 'node1' }]).sprites).toMatchObject([
      { data: { to: 'node1' }, glide: { mark: { start: 0, end: 1 } } },
    ]);
  });

  it('does not arrive if its first leg is lost', () => {
    const dropped = { at: now + 100, reason: 'cut' };
    expect(frameOf([{ ...first, dropped }], 1000)).toMatchObject({
      sprites: [{ text: '✕', data: { to: 'node4' } }],
      trails: [],
    });
  });
});

it('gives only one of two assignments its callout', () => {
  const assignments = ['node5', 'node3'].map((to, index) =>
    messageOf('dispatcher.assignments', 'node2', to, now, now + 400, { newTasks: [cluster.tasks[index].id] }),
  );
  const { sprites, trails } = frameOf(assignments, 200);
  expect(sprites.map(({ text }) => text)).toEqual(['new web.1 → node5', '']);
  expect(trails).toHaveLength(2);
});

it('draws one dot where several would pile up', () => {
  const heartbeats = ['node3', 'node4', 'node5'].map((to) =>
    messageOf('raft.heartbeat', 'node2', to, now - 1000, now - 700),
  );
  expect(frameOf(heartbeats).sprites).toHaveLength(1);
});
