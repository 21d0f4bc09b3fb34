import { describe, expect, it } from 'vitest';
import type { TaskView } from '../../../protocol/snapshot.ts';
import { taskOf } from '../../../testing/fixtures/ui/snapshots.ts';
import { isVisible, visibleUntil } from './task-states.ts';

describe('a task', () => {
  const now = 100_000_000;
  const task = (state: TaskView['state'], more: Partial<TaskView> = {}) =>
    taskOf('web', 0, 6, 'node4', state, now, more);

  it('stays visible for eight virtual seconds after it is replaced', () => {
    const dead = task('failed', { since: now, successor: 'next' });
    expect(visibleUntil(dead)).toBe(now + 8_000_000);
    expect([isVisible(dead, now + 7_999_999), isVisible(dead, now + 8_000_000)]).toEqual([true, false]);
  });

  it('stays visible if it ended without a replacement', () => {
    expect(visibleUntil(task('failed', { since: now }))).toBeNull();
    expect(visibleUntil(task('failed', { since: now, desiredState: 'shutdown' }))).toBeNull();
    expect(visibleUntil(task('failed', { since: now, desiredState: 'remove' }))).toBe(now + 8_000_000);
  });
});
