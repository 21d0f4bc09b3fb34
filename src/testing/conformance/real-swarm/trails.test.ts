import { describe, expect, it } from 'vitest';
import type { Task } from '../../../protocol/engine-api.ts';
import { compareTrails, type Look, type Trail, TrailKeeper } from './trails.ts';

const look = (...tasks: [id: string, state: string, err?: string][]): Look => ({
  nodes: [],
  services: [],
  tasks: tasks.map(([ID, State, Err]) => ({ ID, Status: { State, Err }, DesiredState: 'running' }) as unknown as Task),
});

/** The trails of tasks that were seen so, at these seconds. */
function seen(...looks: [at: number, look: Look][]) {
  const [[from, before], ...rest] = looks as [[number, Look], ...[number, Look][]];
  const keeper = new TrailKeeper(from, before);
  for (const [at, next] of rest) keeper.note(at, next);
  return keeper.trails();
}
const agree = (real: Trail[], ...simulated: Trail[][]) => compareTrails(real, simulated).map(({ agrees }) => agrees);

describe('what two swarms went through', () => {
  const failed = seen([0, look(['a', 'running'])], [2, look(['a', 'failed', 'exit 1'])]);

  it('is the same in other objects at other times, whatever was seen on the way to running', () => {
    const real = seen(
      [0, look()],
      [1, look(['a', 'preparing'])],
      [2, look(['a', 'starting'])],
      [3, look(['a', 'running'])],
    );
    const simulated = seen([100, look()], [101, look(['z', 'running'])]);
    expect(agree(real, simulated)).toEqual([true, true]);
  });

  it.each([
    ['another end', seen([0, look(['a', 'running'])], [2, look(['a', 'complete'])])],
    ['another reason', seen([0, look(['a', 'running'])], [2, look(['a', 'failed', 'exit 2'])])],
    ['nothing', seen([0, look(['a', 'running'])], [2, look(['a', 'running'])])],
    ['much later', seen([0, look(['a', 'running'])], [9, look(['a', 'failed', 'exit 1'])])],
  ])('differs: %s', (_, other) => {
    expect(agree(failed, other)).toContain(false);
    expect(agree(other, failed)).toContain(false);
  });

  it('is what happens with some seed, and has all that happens with each', () => {
    const running = seen([0, look(['a', 'running'])], [2, look(['a', 'running'])]);
    expect(agree(failed, running, failed)).toEqual([true]);
    expect(agree(running, running, failed)).toEqual([]);
    expect(agree(running, failed, failed)).toEqual([false]);
  });

  it.each([
    [0.4, true],
    [4, false],
  ])('a state of %d s may be missed: %s', (seconds, may) => {
    const whole = seen([0, look(['a', 'running'])], [1, look(['a', 'shutdown'])], [1 + seconds, look()]);
    const half = seen([0, look(['a', 'running'])], [1 + seconds, look()]);
    expect([agree(whole, half)[0], agree(half, whole)[0]]).toEqual([may, may]);
  });
});
