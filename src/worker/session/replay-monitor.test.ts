import { expect, test } from 'vitest';
import { ReplayCancelled } from '../../sandbox/replay/slices.ts';
import { ReplayMonitor } from './replay-monitor.ts';

test('progress is reported five times a second, and cancelling does not wait for the next report', async () => {
  let now = 0;
  const reportedAt: number[] = [];
  const monitor = new ReplayMonitor({ wallNow: () => now }, () => reportedAt.push(now));
  await monitor.watch('session', async (onProgress) => {
    for (; now <= 1000; now += 40) onProgress({ share: 0.5 });
    expect(reportedAt).toEqual([400, 600, 800, 1000]);
    monitor.cancel();
    expect(() => onProgress({ share: 0.5 })).toThrow(ReplayCancelled);
  });
});
