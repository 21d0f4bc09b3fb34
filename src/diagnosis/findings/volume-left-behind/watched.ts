/**
 * The `volume-left-behind` rule for a watched (real) swarm. A manager does not show the volumes of other nodes, so the
 * finding is presumed from the service's spec and the task's move.
 */

import type { ServiceView } from '../../../protocol/snapshot.ts';
import { nameOf } from '../../../protocol/task-slot.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import type { ServiceReport } from '../rule.ts';

export function presumedLeftBehind(service: ServiceView, situation: Situation): ServiceReport<'volume-left-behind'> {
  const volume = service.mounts?.find(({ mayHoldLocalData }) => mayHoldLocalData)?.source;
  if (!volume) return null;
  const slots = situation.slotsOf(service.id);
  for (const slot of slots) {
    const { id = '', node: to, running } = slot.at(-1) ?? {};
    const from = slot.find((one) => one.running)?.node;
    const task = situation.tasks.get(id);
    if (!from || !to || !running || task?.state !== 'running' || task.desiredState !== 'running') continue;
    // Skip it if a replica on the old node still uses the volume. A template name (`{{`) gives each replica its own.
    const possibleUsers = volume.includes('{{') ? [slot] : slots;
    if (possibleUsers.some((other) => other.at(-1)?.node === from && !other.at(-1)?.stopped)) continue;
    return { severity: 'note', since: running, figures: { task: nameOf(task), volume, from, to, isPresumed: true } };
  }
  return null;
}
