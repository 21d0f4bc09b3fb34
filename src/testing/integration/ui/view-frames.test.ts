// @module-tag slow
/** The frames of the Raft, Application and Network views, from real sessions. */
import { expect, test } from 'vitest';
import { ambientOrder } from '../../../protocol/network-call.ts';
import { trafficFrame } from '../../../ui/views/application/traffic-dots.ts';
import { recentFailure } from '../../../ui/views/network/unread-failure.ts';
import { chartedMessages, raftMessages } from '../../../ui/views/raft/kept-messages.ts';
import { ringFrame } from '../../../ui/views/raft/ring-frame.ts';
import { sequenceRows } from '../../../ui/views/raft/sequence.ts';
import { cluster, Viewer } from '../../fixtures/worker/viewer.ts';

const line = [
  { x: 0, y: 0 },
  { x: 1000, y: 0 },
];
const lines = new Map([['>80/tcp', line]]);
const centers = new Map(
  Object.entries({ node1: { x: 500, y: 800 }, node2: { x: 0, y: 50 }, node3: { x: 1000, y: 50 } }),
);
const positions = [...centers.values()].map((center) => ({ center, button: { ...center, w: 1, h: 1 } }));
const layout = { radius: 40, positions, width: 1100, height: 900 };
const ring = { centers, layout, bubbles: [], measure: (text) => text.length * 7 };
const momentOf = ({ snapshot }, changes = {}) => ({
  snapshot,
  now: snapshot.now,
  speed: 1,
  isStill: false,
  ...changes,
});
const advance = (viewer, seconds) => viewer.call({ call: 'advance', seconds });
const look = (viewer, at) => viewer.call({ call: 'look', target: { at: Math.round(at) } });

async function open(perSecond = 0) {
  const viewer = await Viewer.of(cluster(3, 0), { paused: true, clients: false });
  viewer.setTime({ shownMessages: 'raft' });
  if (perSecond) await viewer.call({ call: 'load-start', order: ambientOrder(perSecond) });
  return viewer;
}

test('a vote is drawn where it is, leaves a trail, and keeps the decision on it', async () => {
  const viewer = await open();
  await viewer.kill('node1');
  await advance(viewer, 60);
  const vote = raftMessages(viewer.snapshot).find(({ kind, ok }) => kind === 'raft.vote-reply' && ok);
  expect(vote.arrival).toMatchObject({ id: vote.id, at: vote.arrives });
  const spriteOf = (changes) =>
    ringFrame(ring, momentOf(viewer, changes)).sprites.find(({ data }) => data.id === String(vote.id));

  await look(viewer, (vote.departs + vote.arrives) / 2);
  expect(spriteOf()).toMatchObject({ text: 'Vote granted', at: { x: expect.closeTo(500, -1) } });
  expect(spriteOf({ now: vote.departs }).text, 'its label would cover its sender').toBe('✓');
  const crowded = ringFrame({ ...ring, bubbles: [{ x: 450, y: 40, w: 100, h: 22 }] }, momentOf(viewer));
  expect(
    crowded.sprites.map(({ text }) => text),
    'it would cover a decision',
  ).not.toContain('Vote granted');
  const still = spriteOf({ now: vote.departs, isStill: true });
  expect([still.at.x, still.glide]).toEqual([500, undefined]);
  expect(still.text).toBe(vote.to === 'node3' ? 'Vote granted →' : '← Vote granted');

  await look(viewer, vote.arrives);
  expect(spriteOf()).toBeUndefined();
  expect(ringFrame(ring, momentOf(viewer)).trails.map(({ key }) => key)).toContain(`message ${vote.id}`);
});

test('a vote request without room for its label does not look like a heartbeat', async () => {
  const viewer = await open();
  await viewer.kill('node1');
  await advance(viewer, 60);
  const request = raftMessages(viewer.snapshot).find(({ kind, to }) => /vote(?!-reply)/.test(kind) && to !== 'node1');
  await look(viewer, (request.departs + request.arrives) / 2);
  const { sprites } = ringFrame({ ...ring, bubbles: [{ x: 0, y: 0, w: 1100, h: 900 }] }, momentOf(viewer));
  expect(sprites.find(({ data }) => data.id === String(request.id)).text).toBe('?');
});

test('a message does not reach a host that runs no manager', async () => {
  const viewer = await open();
  await viewer.fault({ kind: 'daemon-stop', machine: 'node3' });
  await advance(viewer, 5);
  const { departs } = raftMessages(viewer.snapshot).findLast(({ to }) => to === 'node3');
  await advance(viewer, 1);
  await look(viewer, departs + 300_000);
  const crosses = ringFrame(ring, momentOf(viewer)).sprites.filter(({ text }) => text === '✕');
  expect(new Set(crosses.map(({ data }) => data.to))).toEqual(new Set(['node3']));
});

test('messages and dots are the same after playing and after rewinding', async () => {
  const viewer = await open(2);
  const picture = () => [
    chartedMessages(viewer.snapshot),
    ringFrame(ring, momentOf(viewer)),
    trafficFrame(lines, momentOf(viewer)),
  ];
  await viewer.kill('node1');
  const at = viewer.snapshot.now + 25e6;
  viewer.frameMs = 100;
  viewer.setTime({ playing: true, pauseAt: at });
  await viewer.until(() => viewer.snapshot.now >= at);
  viewer.setTime({ playing: false });
  const played = picture();
  expect(played[2].sprites).not.toEqual([]);
  await advance(viewer, 10);
  await look(viewer, at);
  expect(picture()).toEqual(played);
});

test('where older heartbeats are cut off, the chart has only whole broadcasts', async () => {
  const viewer = await open();
  expect(chartedMessages(viewer.snapshot).cutOff.heartbeats).toBeNull();
  await viewer.kill('node3');
  await advance(viewer, 200);
  const last = raftMessages(viewer.snapshot).findLast(({ kind, to }) => kind === 'raft.heartbeat' && to === 'node2');
  for (const now of [last.departs - 1, last.departs, last.arrives]) {
    await look(viewer, now);
    const { messages, cutOff } = chartedMessages(viewer.snapshot);
    expect(cutOff).toEqual({ heartbeats: expect.any(Number), others: null });
    const rows = sequenceRows({ managers: [...centers.keys()], events: [], messages, now, collapse: false });
    expect(new Set(rows.filter(({ type }) => type === 'heartbeat').map(({ peers }) => peers.size))).toEqual(
      new Set([2]),
    );
  }
});

test('a busy arrow has a few dots at any speed, and as many still arrows', async () => {
  const viewer = await open(20);
  await advance(viewer, 20);
  for (const speed of [1, 2, 10]) {
    const { sprites } = trafficFrame(lines, momentOf(viewer, { speed }));
    expect(sprites.length).toBeOneOf([3, 4]);
    expect(trafficFrame(lines, momentOf(viewer, { speed, isStill: true })).sprites).toMatchObject(
      sprites.map(({ key }) => ({ key, at: { x: 500 }, data: { arrow: '' } })),
    );
  }
});

test('a request that timed out stays for four seconds from its end', async () => {
  const viewer = await open(2);
  const start = viewer.snapshot.now;
  await viewer.fault({ kind: 'port-close', machine: 'node3', port: 80, protocol: 'tcp' });
  await advance(viewer, 40);
  const flow = viewer.snapshot.network.failedSample;
  await advance(viewer, 5);
  await look(viewer, flow.endedAt + 3.9e6);
  expect(recentFailure(viewer.snapshot, 1, false)).toEqual(flow);
  for (const at of [flow.endedAt + 4e6, start]) {
    await look(viewer, at);
    expect(recentFailure(viewer.snapshot, 1, false)).toBeNull();
  }
});
