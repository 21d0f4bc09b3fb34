/** Finds what went wrong when an imported swarm was started in the simulator. */
import { t } from '@lingui/core/macro';
import type { TraceEvent } from '../../protocol/events.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';

/** Names the objects that the daemon rejected, the images that are stand-ins, and the services whose tasks fail or wait. */
export function problemsInCopy(events: Iterable<TraceEvent>, { machines, services, tasks }: Snapshot): string[] {
  const notes: string[] = [];
  for (const event of events) {
    if (event.kind !== 'start.refused') continue;
    const { name, message } = event.data;
    notes.push(t`${name} is left out, because Docker rejects it: ${message}`);
  }
  const standIns = machines.flatMap(({ containers }) => containers.filter(({ standIn }) => standIn));
  const images = [...new Set(standIns.map(({ image }) => image.replace(/@sha256:.*$/, '')))].join(', ');
  if (images)
    notes.push(t`No real image runs here. These are played by a stand-in that only answers requests: ${images}.`);
  for (const { id, name, running, desired } of services) {
    const reason = tasks.findLast((task) => task.serviceId === id && task.err !== '')?.err;
    if (reason && (running < desired || desired === 0))
      notes.push(t`Not every task of ${name} runs in the copy: ${reason}`);
  }
  return notes;
}
