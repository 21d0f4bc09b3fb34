// @module-tag slow
import { describe, expect, test } from 'vitest';
import { cluster, Viewer } from '../../testing/fixtures/worker/viewer.ts';

const topicOf = ({ snapshot }) => snapshot.highlights[0]?.topic;

/** Collects the wall time for which each stretch of highlights is shown. */
function stretchesOf(viewer) {
  const stretches = new Map();
  viewer.onFrame = () => {
    for (const [stretch, topic] of new Map(viewer.snapshot.highlights.map((one) => [one.stretch, one.topic])))
      stretches.set(stretch, { topic, ms: (stretches.get(stretch)?.ms ?? 0) + viewer.frameMs });
  };
  return (wanted) => [...stretches.values()].filter(({ topic }) => topic === wanted).map(({ ms }) => ms);
}

describe('slow motion', () => {
  test('shows the first three of many decisions in turn, and then the assignments', async () => {
    const viewer = await Viewer.of();
    const shown = stretchesOf(viewer);
    viewer.type('docker service scale web=20');
    await viewer.recap();
    expect([shown('decision').length, shown('assignment').length]).toEqual([3, 1]);
    expect(Math.min(...shown('decision'), ...shown('assignment'))).toBeGreaterThan(1400);
  });

  test('does not go on through a crash loop', async () => {
    const viewer = await Viewer.of();
    await viewer.run('docker service create -d --name crash --replicas 3 alpine false');
    await viewer.call({ call: 'advance', seconds: 120 });
    const { length } = viewer.beats;
    await viewer.call({ call: 'advance', seconds: 120 });
    expect(viewer.beats.slice(0, length).some(({ highlight }) => highlight)).toBe(true);
    expect(viewer.beats.slice(length)).toEqual([]);
  });

  test('of a story ends with a typed command, and is back when the story is replayed', async () => {
    const viewer = await Viewer.of();
    viewer.type('docker service scale -d web=9');
    await viewer.until(() => topicOf(viewer) === 'decision');
    const [typedAt, at] = [viewer.wallMs, viewer.snapshot.now];
    viewer.type('docker service ls', 'node2');
    await viewer.recap();
    expect(viewer.wallMs - typedAt).toBeLessThan(1000);
    await viewer.call({ call: 'look', target: { at } });
    expect(viewer.time.rate).toBeLessThan(0.001);
  });

  test('still shows an election that begins after the command', async () => {
    const viewer = await Viewer.of();
    const shown = stretchesOf(viewer);
    await viewer.kill('node1');
    viewer.type('docker ps', 'node2');
    await viewer.phase('majority');
    expect(shown('vote').map((ms) => ms > 1100)).toEqual([true, true]);
  });

  test('never holds up a script', async () => {
    const viewer = await Viewer.of();
    const [wallMs, now] = [viewer.wallMs, viewer.snapshot.now];
    await viewer.run('docker service scale web=9');
    expect(viewer.wallMs - wallMs).toBeLessThan((viewer.snapshot.now - now) / 1000 + 200);
  });
});

describe('Previous and Next', () => {
  test('go through the same decisions at the live end and in the past', async () => {
    const viewer = await Viewer.of(cluster(3, 2), { paused: true });
    await viewer.kill('node1');
    const stop = () => [
      viewer.snapshot.now,
      viewer.beats.findLast(({ at }) => at <= viewer.snapshot.now).highlight?.topic ?? viewer.story.phase.is,
    ];
    const stops = [stop()];
    while (viewer.story.phase.is !== 'recap' && stops.length < 30) {
      await viewer.call({ call: 'step-beat', direction: 'next' });
      expect(viewer.time).toMatchObject({ playing: false, newest: null });
      stops.push(stop());
    }
    expect(stops.map(([, name]) => name).join(' ')).toBe(
      'failed timers election vote vote majority unknown-nodes session session session heartbeats down decision rescheduling assignment recap',
    );
    for (const [direction, expected] of [
      ['previous', stops.toReversed()],
      ['next', stops],
    ])
      for (const one of expected.slice(1)) {
        await viewer.call({ call: 'step-beat', direction });
        expect(stop()).toEqual(one);
      }
    expect(viewer.branches).toBe(1);
  });

  test('stay within their bound', async () => {
    const viewer = await Viewer.of();
    await viewer.kill('node1');
    const bound = viewer.snapshot.now + 1e6;
    expect(await viewer.call({ call: 'step-beat', direction: 'next', bound })).toMatchObject({ at: bound });
    expect(viewer.time.playing).toBe(false);
  });
});
