import { call, started } from '../core/host.ts';
import { fillGaps } from '../gaps.ts';

const performance = {
  // A package may load this before any process has started.
  get timeOrigin(): number {
    return started.atMs;
  },
  now: (): number => call('now') - started.atMs,
};
fillGaps(performance, 'performance.', 'mark measure clearMarks getEntries getEntriesByName eventLoopUtilization');

export default { performance };
