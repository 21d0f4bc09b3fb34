/**
 * A task has moved to another node without its volume's data. It got a new volume of the same name there. A name that
 * is a template is not covered, nor is a second replica that gets a volume of its own.
 */

import type { ServiceView, VolumeView } from '../../../protocol/snapshot.ts';
import { nameOf } from '../../../protocol/task-slot.ts';
import { isAfter } from '../../facts/history/event-ref.ts';
import type { TaskRecord } from '../../facts/history/task-record.ts';
import { serviceRule } from '../rule.ts';
import { presumedLeftBehind } from './watched.ts';

export const isLocal = ({ shared, mounts }: VolumeView): boolean =>
  !shared && (mounts === undefined || mounts === 'bind');

/** Only the tasks of a replicated service can move. */
export const namedVolumesOf = ({ mode, mounts = [] }: ServiceView): string[] =>
  mounts.filter(({ type, source }) => mode === 'replicated' && type === 'volume' && source).map(({ source }) => source);

export const volumeLeftBehind = serviceRule<'volume-left-behind'>((service, situation) => {
  const names = namedVolumesOf(service);
  if (names.length === 0) return null;
  if (situation.countsOf(service).running === 'unknown') return presumedLeftBehind(service, situation);
  const volumeOn = (node: string | null, name: string): VolumeView | undefined =>
    situation.machineNamed(node)?.volumes?.find((volume) => volume.name === name);
  const hasData = ({ node }: TaskRecord): boolean => names.some((name) => volumeOn(node, name)?.empty === false);
  const history = situation.historyOf(service);
  // A task of an earlier spec may not have mounted the volume. It did not if the volume was created after it, or for
  // another container.
  const mayHaveMounted = ({ id, node, created, running }: TaskRecord, name: string): boolean => {
    if (!isAfter(history?.specChanged, created)) return true;
    const container = situation.containerOf(id, node);
    if (container) return volumeOn(node, name)?.containers.includes(container.id) ?? false;
    const createdAt = situation.history.volumes.get(`${node} ${name}`)?.at ?? volumeOn(node, name)?.createdAt;
    return createdAt !== undefined && createdAt <= (running?.at ?? 0);
  };
  // In each slot, compare the running task (`record`) with an earlier one on another node (`before`).
  for (const recent of history?.slots.values() ?? []) {
    const slot = [...(history?.earlier.get(recent) ?? []), ...recent];
    const record = slot.at(-1);
    const task = record && situation.tasks.get(record.id);
    const ranElsewhere = slot.filter(
      (one) => one.running && one.node !== record?.node && names.some((name) => mayHaveMounted(one, name)),
    );
    const before = ranElsewhere.findLast(hasData) ?? ranElsewhere.at(-1);
    if (!record?.node || !task || !situation.runs(task) || !before?.node || !before.running) continue;
    // Compare with the first task that has data, because a task that is back with the oldest data has left nothing.
    const firstStart = (ranElsewhere.find(hasData) ?? before).running;
    const startedAt = firstStart?.at ?? 0;
    const faults = situation.history.machine(before.node)?.faults;
    const isWiped = !situation.machineNamed(before.node) || isAfter(faults?.get('disk-lost'), before.running);
    // Find a local volume that is newer here than the data there, which still exists or was lost with its disk.
    const volume = names.find((name) => {
      const old = volumeOn(before.node, name);
      const own = volumeOn(record.node, name);
      const heldData = (): boolean => (old ? isLocal(old) && !old.empty : isWiped);
      return mayHaveMounted(before, name) && own && isLocal(own) && own.createdAt > startedAt && heldData();
    });
    if (!volume) continue;
    // `from` is the node with the newest volume that was left behind, and `also` has those with older ones.
    const earlier = ranElsewhere.flatMap(({ node }) => (node && node !== before.node ? node : []));
    const createdOn = (node: string): number => volumeOn(node, volume)?.createdAt ?? Number.MAX_VALUE;
    const also = [...new Set(earlier), before.node]
      .filter((node) => node === before.node || volumeOn(node, volume)?.empty === false)
      .sort((a, b) => createdOn(a) - createdOn(b));
    const from = also.pop() ?? before.node;
    const successors = slot.slice(slot.indexOf(before) + 1);
    const since = successors.find(({ running }) => running)?.running;
    const arrived = successors.find(({ node }) => node === record.node)?.created?.at ?? 0;
    // `hadOwn`: the new node had a volume of that name before the task came. `isLost`: the old volume is gone.
    const hadOwn = (volumeOn(record.node, volume)?.createdAt ?? arrived) < arrived;
    const isLost = !volumeOn(before.node, volume);
    if (isLost && hadOwn) continue;
    return {
      severity: 'note',
      since,
      figures: {
        task: nameOf(task),
        volume,
        from,
        to: record.node,
        ...(also.length > 0 && { also }),
        ...(isLost && { isLost }),
        ...(hadOwn && { hadOwn }),
        ...(isAfter(history?.specChanged, firstStart) && { isUpdated: true }),
        ...(service.desired > 1 && { hasSeveral: true }),
        ...(service.stack !== undefined && { isInStack: true }),
        ...(service.isConstrained && { isConstrained: true }),
      },
    };
  }
  return null;
});
