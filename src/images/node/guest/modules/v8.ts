/** `node:v8`, as far as metrics read it. Simplified: the heap is QuickJS's, and has no spaces. */

import { call } from '../core/host.ts';

function getHeapStatistics(): object {
  const { used, total } = call('memory');
  return { total_heap_size: used, used_heap_size: used, heap_size_limit: total };
}

export default { getHeapStatistics, getHeapSpaceStatistics: (): object[] => [] };
