import { call, started } from '../core/host.ts';
import { fillGaps } from '../gaps.ts';

const performance = { timeOrigin: started.atMs, now: (): number => call('now') - started.atMs };
fillGaps(performance, 'performance.', 'mark measure clearMarks getEntries getEntriesByName eventLoopUtilization');

export default { performance };
