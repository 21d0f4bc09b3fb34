// @module-tag slow
import { describe, expect, it } from 'vitest';
import type { Task } from '../../../docker/engine-api.ts';
import { compareHistories, type History, HistoryRecorder, type Observation } from './state-histories.ts';

const observation = (...tasks: [id: string, state: string, err?: string][]): Observation => ({
  nodes: [],
  services: [],
  tasks: tasks.map(([ID, State, Err]) => ({ ID, Status: { State, Err }, DesiredState: 'running' }) as unknown as Task),
});

/** Returns the histories for these timed observations. */
function seen(...looks: [at: number, observation: Observation][]) {
  const [[from, before], ...rest] = looks as [[number, Observation], ...[number, Observation][]];
  const recorder = new HistoryRecorder(from, before);
  for (const [at, next] of rest) recorder.record(at, next);
  return recorder.histories();
}
const agree = (real: History[], ...simulated: History[][]) =>
  compareHistories(real, simulated).map(({ agrees }) => agrees);

describe('the histories of two swarms', () => {
  const failed = seen([0, observation(['a', 'running'])], [2, observation(['a', 'failed', 'exit 1'])]);

  it('agree regardless of ids, start times and transient states', () => {
    const real = seen(
      [0, observation()],
      [1, observation(['a', 'preparing'])],
      [2, observation(['a', 'starting'])],
      [3, observation(['a', 'running'])],
    );
    const simulated = seen([100, observation()], [101, observation(['z', 'running'])]);
    expect(agree(real, simulated)).toEqual([true, true]);
  });

  it.each([
    ['another end', seen([0, observation(['a', 'running'])], [2, observation(['a', 'complete'])])],
    ['another reason', seen([0, observation(['a', 'running'])], [2, observation(['a', 'failed', 'exit 2'])])],
    ['nothing', seen([0, observation(['a', 'running'])], [2, observation(['a', 'running'])])],
    ['much later', seen([0, observation(['a', 'running'])], [9, observation(['a', 'failed', 'exit 1'])])],
  ])('differ: %s', (_, other) => {
    expect(agree(failed, other)).toContain(false);
    expect(agree(other, failed)).toContain(false);
  });

  it('agree if the real one occurs with some seed and includes what occurs with every seed', () => {
    const running = seen([0, observation(['a', 'running'])], [2, observation(['a', 'running'])]);
    expect(agree(failed, running, failed)).toEqual([true]);
    expect(agree(running, running, failed)).toEqual([]);
    expect(agree(running, failed, failed)).toEqual([false]);
  });

  it.each([
    [0.4, true],
    [4, false],
  ])('may miss a state that lasts %d s: %s', (seconds, may) => {
    const whole = seen(
      [0, observation(['a', 'running'])],
      [1, observation(['a', 'shutdown'])],
      [1 + seconds, observation()],
    );
    const half = seen([0, observation(['a', 'running'])], [1 + seconds, observation()]);
    expect([agree(whole, half)[0], agree(half, whole)[0]]).toEqual([may, may]);
  });
});
