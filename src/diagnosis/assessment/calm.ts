/** Tells whether a failed request can be blamed on the deployed stack itself. */
import type { Micros } from '../../protocol/events.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';

/** Connections to a task that has just been replaced may fail for this long. */
const SETTLING: Micros = 15_000_000;

/** Returns true if the stack's tasks have all run undisturbed for a while before this time. */
export function isCalm({ services, tasks, machines, commands, links = [] }: Snapshot, at: Micros): boolean {
  const own = services.filter(({ stack }) => stack === commands?.file?.stack);
  const current = tasks.filter(
    ({ serviceId, desiredState }) => desiredState !== 'shutdown' && own.some(({ id }) => id === serviceId),
  );
  return (
    links.length === 0 &&
    at - (commands?.file?.at ?? 0) > SETTLING &&
    current.every(
      ({ state, since, machine }) =>
        state === 'complete' ||
        (state === 'running' &&
          at - since > SETTLING &&
          machines.some(({ name, power, cable }) => name === machine && power && cable)),
    )
  );
}
