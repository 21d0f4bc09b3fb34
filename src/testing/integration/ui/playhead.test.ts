// @module-tag slow
/** A moment has one picture, whether it is played, advanced to, rewound to or opened from a link. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { resolveFault } from '../../../course/format/fault-text.ts';
import { parseMove, resolveHostPlaceholders } from '../../../course/format/move.ts';
import { sceneMoves } from '../../../course/talks/scene.ts';
import { ambientOrder } from '../../../protocol/network-call.ts';
import { marksAt } from '../../../ui/views/shared/marks/mark.ts';
import { messageMarks } from '../../../ui/views/shared/marks/message-marks.ts';
import { requestMarks } from '../../../ui/views/shared/marks/request-marks.ts';
import { cluster, Viewer } from '../../fixtures/worker/viewer.ts';
import { shippedScenes } from '../../talks/shipped.ts';

const marksOf = (snapshot) =>
  marksAt(
    [
      ...messageMarks(snapshot, 1, 'sessions'),
      ...messageMarks(snapshot, 1, 'raft'),
      ...requestMarks(snapshot, 1, false),
    ],
    snapshot.now,
  );

const pictureOf = (snapshot) => ({ now: snapshot.now, marks: marksOf(snapshot), highlights: snapshot.highlights });

/** `steps` are lists of moves. `wait` brings the viewer to a later time. */
async function perform(start, steps, wait) {
  const viewer = await Viewer.of(start, { paused: true, clients: false });
  viewer.frameMs = 100;
  for (const moves of steps) {
    const before = viewer.snapshot;
    for (const move of moves.map((one) => resolveHostPlaceholders(one, before))) {
      if (move.kind === 'wait') await wait(viewer, viewer.snapshot.now + Math.round(move.seconds * 1e6));
      else if (move.kind === 'clients')
        await viewer.call({ call: 'load-start', order: ambientOrder(move.perSecond, undefined, move.visitors) });
      else if (move.kind === 'fault') await viewer.fault(resolveFault(move.fault, viewer.snapshot));
      else if (move.isSetup) await viewer.run(move.command, move.host);
      else viewer.type(move.command, move.host);
      await viewer.call({ call: 'advance', seconds: 0 });
    }
  }
  return viewer;
}

function expectCausesFirst(snapshot) {
  for (const { label, message, to } of marksOf(snapshot)) {
    if (!label) continue;
    expect(snapshot.now, label).toBeLessThanOrEqual(message.arrives);
    const { raft, containers } = snapshot.machines.find(({ name }) => name === to);
    expect(raft?.arrivals?.map(({ id }) => id) ?? [], label).not.toContain(message.id);
    for (const task of message.newTasks ?? [])
      expect(
        containers.map(({ taskId }) => taskId),
        label,
      ).not.toContain(task);
  }
}

const spread = (list, count) => list.filter((_, index) => index % Math.ceil(list.length / count) === 0);

/** Returns the labels that were seen. */
async function expectOnePicture(start, steps) {
  const frames = [];
  const played = await perform(start, steps, async (viewer, until) => {
    const from = viewer.snapshot.now;
    viewer.onFrame = () => viewer.snapshot.now > from && viewer.snapshot.now < until && frames.push(viewer.snapshot);
    viewer.setTime({ playing: true, pauseAt: until });
    await viewer.until(() => viewer.snapshot.now >= until);
    viewer.setTime({ playing: false });
    viewer.onFrame = () => {};
  });
  for (const frame of frames) expectCausesFirst(frame);
  const slowed = frames.filter(({ highlights }) => highlights.length > 0);
  const samples = [...spread(frames, 5), ...spread(slowed, 5)].sort((a, b) => a.now - b.now);
  expect(samples.length).toBeGreaterThan(0);

  const advanced = await perform(start, steps, async (viewer, until) => {
    const advanceTo = (at) => viewer.call({ call: 'advance', seconds: (at - viewer.snapshot.now) / 1e6 });
    for (const sample of samples.filter(({ now }) => now > viewer.snapshot.now && now < until)) {
      await advanceTo(sample.now);
      expect(pictureOf(viewer.snapshot), 'advanced').toEqual(pictureOf(sample));
    }
    await advanceTo(until);
  });
  expect(advanced.beats).toEqual(played.beats);

  const open = async () => {
    const { link } = await played.call({ call: 'share', view: 'cluster' });
    expect(await advanced.call({ call: 'open', moment: { link } })).toMatchObject({ failure: null });
    expect(pictureOf(advanced.snapshot), 'linked').toEqual(pictureOf(played.snapshot));
  };
  await open();
  expect(advanced.beats).toEqual(played.beats);
  for (const [index, sample] of samples.toReversed().entries()) {
    await played.call({ call: 'look', target: { at: sample.now } });
    expect(pictureOf(played.snapshot), 'rewound').toEqual(pictureOf(sample));
    if (index % 3 === 0) await open();
  }
  return new Set(frames.flatMap(marksOf).map(({ label }) => label));
}

const wait = (seconds) => ({ kind: 'wait', seconds });
const command = (text, host = 'node2') => ({ kind: 'command', host, command: text });
const fault = (kind, machine) => ({ kind: 'fault', fault: { kind, machine } });

test('after the leader is killed', async () => {
  const moves = [{ kind: 'clients', perSecond: 2 }, wait(2), fault('power-off', 'node1'), wait(60)];
  const labels = await expectOnePicture(cluster(3, 2), [moves]);
  expect([...labels].join()).toMatch(/RequestVote.*Vote granted.*Register.*new web\./);
});

test.each(shippedScenes())('in the scene $id', async ({ start, setup = [], steps }) => {
  const prepared = setup.map((text) => [{ ...parseMove(text), isSetup: true }]);
  await expectOnePicture(start, [...prepared, ...steps.map(sceneMoves), [wait(2)]]);
});

const node = fc.constantFrom('node1', 'node2', 'node3', 'node4', 'node5');
const action = fc.oneof(
  fc.tuple(fc.constantFrom('power-off', 'power-on', 'cable-cut', 'daemon-restart'), node).map((one) => fault(...one)),
  fc.integer({ min: 0, max: 14 }).map((count) => command(`docker service scale -d web=${count}`)),
  fc
    .tuple(fc.constantFrom('promote', 'demote', 'update --availability drain'), node)
    .map((one) => command(`docker node ${one.join(' ')}`)),
  fc
    .constantFrom('docker service update -d --image nginx:1.27 web', 'docker swarm ca --rotate -d', 'curl -m 2 node4')
    .map((one) => command(one)),
);
const session = fc.record({
  seed: fc.integer({ min: 1, max: 1e6 }),
  managers: fc.constantFrom(3, 5),
  perSecond: fc.constantFrom(1, 2, 20),
  steps: fc.array(fc.tuple(action, fc.constantFrom(0.3, 2, 8, 25).map(wait)), { minLength: 2, maxLength: 4 }),
});

test.each(await fc.sample(session, { seed: 1, numRuns: 4 }))(
  'in random session %#',
  async ({ seed, managers, perSecond, steps }) => {
    await expectOnePicture(cluster(managers, 2, { seed }), [[{ kind: 'clients', perSecond }], ...steps]);
  },
);
