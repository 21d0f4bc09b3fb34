/**
 * A task got a new volume, while another node has the older one. The rule covers a service's only task, as after a
 * second deployment.
 */
import { nameOf } from '../../../protocol/task-slot.ts';
import { serviceRule } from '../rule.ts';
import { isLocal, namedVolumesOf } from '../volume-left-behind/rule.ts';

export const volumeNotReused = serviceRule<'volume-not-reused'>((service, situation, found) => {
  const names = namedVolumesOf(service);
  if (names.length === 0 || service.desired !== 1 || found.get(service.id, 'volume-left-behind')) return null;
  const { created, tasks: records = [] } = situation.historyOf(service) ?? {};
  const task = records.flatMap(({ id }) => situation.tasks.get(id) ?? []).find((one) => situation.runs(one));
  const host = situation.machineNamed(task?.machine);
  if (!created || !task || !host) return null;
  // Find a volume that is newer than the service on the task's host, while another host has an older one with data.
  for (const volume of names) {
    const own = host.volumes?.find(({ name }) => name === volume);
    if (!own || !isLocal(own) || own.createdAt < created.at) continue;
    const other = situation.snapshot.machines.find(({ volumes }) =>
      volumes?.some((one) => one.name === volume && isLocal(one) && !one.empty && one.createdAt < created.at),
    );
    if (!other) continue;
    return {
      severity: 'note',
      since: records.find(({ node, running }) => node === host.name && running)?.running,
      figures: {
        task: nameOf(task),
        volume,
        from: other.name,
        to: host.name,
        ...(service.stack !== undefined && { isInStack: true }),
        ...(service.isConstrained && { isConstrained: true }),
      },
    };
  }
  return null;
});
