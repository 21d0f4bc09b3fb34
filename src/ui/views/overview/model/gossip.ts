/** Words what gossip has told a node about the tasks, for the Gossip layer. */
import { plural, t } from '@lingui/core/macro';
import type { MachineView, Snapshot } from '../../../../protocol/snapshot.ts';
import { taskName, taskWithId } from '../../../state/rows.ts';
import type { Detail } from '../../parts/tile.ts';
import { gapsOf } from '../../shared/backends/gossip-gap.ts';

/** Compares the node's load balancers with the containers that exist. A node without any has nothing to say. */
export function gossipDetails({ name: host, power }: MachineView, snapshot: Snapshot): Detail[] {
  const balancers = snapshot.network?.balancers.filter(({ machine }) => machine === host) ?? [];
  if (!power || balancers.length === 0) return [];
  const listed = new Set<string>();
  const stale = new Set<string>();
  const missing = new Set<string>();
  for (const { key, destinations } of balancers) {
    const gap = gapsOf(snapshot).get(key);
    for (const id of gap?.missing ?? []) missing.add(id);
    for (const { task, weight, endpoint } of destinations)
      if (task !== null && weight > 0) (gap?.stale.has(endpoint) ? stale : listed).add(task);
  }
  const namesOf = (ids: ReadonlySet<string>): string => {
    const only = ids.size === 1 && taskWithId(snapshot, [...ids][0]!);
    return only ? taskName(only) : plural(ids.size, { one: '# task', other: '# tasks' });
  };
  const [gone, unknown] = [namesOf(stale), namesOf(missing)];
  const lines: Detail[] = [];
  if (stale.size > 0) lines.push({ icon: 'ban', text: t`still lists ${gone}` });
  if (missing.size > 0) lines.push({ icon: 'gossip', text: t`not told of ${unknown}` });
  const known = plural(listed.size, { one: 'knows # task', other: 'knows # tasks' });
  return lines.length > 0 ? lines : [{ icon: 'gossip', text: known }];
}
