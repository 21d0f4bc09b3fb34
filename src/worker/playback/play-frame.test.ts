// @module-tag slow
import { describe, expect, test } from 'vitest';
import { cluster, Viewer } from '../../testing/fixtures/worker/viewer.ts';

/** Returns the time of each frame up to `until`, on a machine that takes `wallMs` for a frame. */
async function frameTimes(viewer: Viewer, until: number, wallMs: number): Promise<number[]> {
  viewer.frameMs = wallMs;
  const times: number[] = [];
  while (times.at(-1) !== until) times.push((await viewer.call({ call: 'play-frame', ms: 200, until })).at);
  return times;
}

async function afterFailure(): Promise<Viewer> {
  const viewer = await Viewer.of(cluster(1, 1), { paused: true, clients: false });
  await viewer.kill('node2');
  return viewer;
}

describe("an export's frames", () => {
  test('are the same on a fast and a slow machine, also just after a key was typed', async () => {
    const play = async (wallMs: number): Promise<number[]> => {
      const viewer = await afterFailure();
      viewer.press('d');
      return frameTimes(viewer, viewer.snapshot.now + 25e6, wallMs);
    };
    const fast = await play(1);
    expect(await play(900)).toEqual(fast);
    const steps = fast.slice(1).map((at, index) => at - fast[index]!);
    expect(Math.max(...steps)).toBeGreaterThan(400_000);
    expect(Math.min(...steps)).toBeLessThan(1000);
  });

  test('of the past ignore breakpoints, and leave the cluster as it was', async () => {
    const viewer = await afterFailure();
    const at = viewer.snapshot.now;
    await viewer.call({ call: 'advance', seconds: 25 });
    const { now, eventCount } = viewer.snapshot;
    const replay = async (): Promise<number[]> => {
      await viewer.call({ call: 'look', target: { at } });
      return frameTimes(viewer, now, 20);
    };
    const plain = await replay();
    await viewer.call({ call: 'stop-at', conditions: ['node node2 down'] });
    expect(await replay()).toEqual(plain);
    expect(viewer).toMatchObject({ branches: 1, snapshot: { now, eventCount }, time: { newest: null } });
  });
});
