import { call, started } from '../core/host.ts';
import { fillGaps } from '../gaps.ts';

const performance = {
  // A package may load this before any process has started.
  get timeOrigin(): number {
    return started.atMs;
  },
  now: (): number => call('now') - started.atMs,
  eventLoopUtilization(before = { idle: 0, active: 0 }): object {
    const busy = call('cpuTime') / 1000;
    const [active, idle] = [busy - before.active, Math.max(0, performance.now() - busy) - before.idle];
    return { idle, active, utilization: active / (active + idle) || 0 };
  },
};
fillGaps(performance, 'performance.', 'mark measure clearMarks getEntries getEntriesByName');

/** Simplified: it observes nothing, because marks are a gap and QuickJS reports no collection of garbage. */
class PerformanceObserver {
  observe(): void {}

  disconnect(): void {}
}

/** Simplified: it takes no samples, and stays as Node's is before its first. */
const monitorEventLoopDelay = (): object => ({
  ...{ count: 0, min: 2 ** 63, max: 0, mean: Number.NaN, stddev: Number.NaN },
  ...{ enable: () => true, disable: () => true, reset: () => undefined, percentile: () => 0 },
});

const constants = {
  NODE_PERFORMANCE_GC_MINOR: 1,
  NODE_PERFORMANCE_GC_MAJOR: 4,
  NODE_PERFORMANCE_GC_INCREMENTAL: 8,
  NODE_PERFORMANCE_GC_WEAKCB: 16,
};

export default { performance, PerformanceObserver, monitorEventLoopDelay, constants };
