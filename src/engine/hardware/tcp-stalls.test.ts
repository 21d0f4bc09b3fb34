import { describe, expect, test } from 'vitest';
import { seconds } from '../kernel/time.ts';
import { isStalled, restoreLink, type Stalls, stall } from './tcp-stalls.ts';

/** Returns the time at which a connection goes on after a repair. */
function nextAttempt(stalled, repairedAt) {
  const stalls: Stalls = { a: { b: { ...stalled, resumes: null } } };
  restoreLink(stalls, 'a', 'b', repairedAt);
  return stalls.a.b.resumes;
}

describe('a connection over a link that was broken', () => {
  // Measured between two hosts that send every second, and on new leaders that had asked the partitioned old leader for
  // a vote.
  test.each([
    { wasIdle: false, asked: 0.5, cut: 10, heard: 13.9 },
    { wasIdle: false, asked: 0.5, cut: 20, heard: 27.1 },
    { wasIdle: false, asked: 0.5, cut: 35, heard: 54.1 },
    { wasIdle: false, asked: 0.5, cut: 90, heard: 107 },
    { wasIdle: true, asked: 13.1, cut: 73, heard: 91 },
    { wasIdle: true, asked: 14.2, cut: 73, heard: 90.7 },
  ])('goes on $heard s after a cut of $cut s began', ({ wasIdle, asked, cut, heard: resumesAt }) => {
    const next = nextAttempt({ since: seconds(asked), wasIdle }, seconds(cut)) / 1e6;
    expect(Math.abs(next - resumesAt)).toBeLessThan(1.5);
  });

  test('waits at most two minutes between attempts', () => {
    for (let cut = 1000; cut < 2000; cut += 50)
      expect(nextAttempt({ since: 0, wasIdle: true }, seconds(cut)) - seconds(cut)).toBeLessThanOrEqual(seconds(120));
  });

  test('is not stalled if nothing was sent while the link was broken', () => {
    const stalls: Stalls = {};
    restoreLink(stalls, 'a', 'b', seconds(9));
    expect(isStalled(stalls, 'a', 'b', seconds(9))).toBe(false);
  });

  test('stays stalled if the link breaks again before the next attempt', () => {
    const stalls: Stalls = {};
    stall(stalls, 'a', 'b', seconds(10), 0);
    restoreLink(stalls, 'a', 'b', seconds(20));
    expect(isStalled(stalls, 'a', 'b', seconds(21))).toBe(true);
    expect(isStalled(stalls, 'b', 'a', seconds(21))).toBe(false);
    stall(stalls, 'a', 'b', seconds(22), 0);
    restoreLink(stalls, 'a', 'b', seconds(24));
    // 0.3 s, 0.6 s, 1.2 s ... since the very first loss: the sixth attempt is after 18.9 s.
    expect(isStalled(stalls, 'a', 'b', seconds(28))).toBe(true);
    expect(isStalled(stalls, 'a', 'b', seconds(29))).toBe(false);
  });
});
