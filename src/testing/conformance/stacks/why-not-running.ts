/** Imports a stack with the default choices, runs it, and names the first service that fails, with the cause. */
import { createCluster } from '../../../images/clusters.ts';
import type { ImportRequest } from '../../../protocol/import.ts';
import type { ServiceView, Snapshot } from '../../../protocol/snapshot.ts';
import { standingsOf } from '../../../sandbox/observer/standing.ts';
import { tryImport } from '../../../stacks/import/read-import.ts';

const MINUTE = 60_000_000;

/** Returns null if every service has its tasks after three minutes, and the same ones two minutes later. */
export async function whyNotRunning(request: ImportRequest): Promise<string | null> {
  const { world, runner } = await tryImport(request, {
    createWorld: (start) => createCluster(start),
    turn: () => new Promise((resolve) => void setImmediate(resolve)),
    wallNow: () => 0,
  });
  await runner.driver.advance(3 * MINUTE);
  const settled = world.now;
  await runner.driver.advance(settled + 2 * MINUTE);
  const snapshot = world.snapshot();
  const standings = standingsOf(snapshot);
  const runs = ({ id, mode, desired, completed = 0, left = 0 }: ServiceView): boolean => {
    const standing = standings.get(id);
    const serviceTasks = snapshot.tasks.filter(({ serviceId }) => serviceId === id);
    // A global service desires no task where no node accepts it, nor where its task has ended for good.
    if (mode.startsWith('global') && serviceTasks.length === 0) return false;
    // Only jobs have no standing. They must have completed.
    if (!standing) return completed >= desired && (completed > 0 || serviceTasks.length === 0);
    const finished = serviceTasks.filter(({ state, successor }) => state === 'complete' && successor === null).length;
    const steady = standing.live.filter(({ task }) => task.since <= settled).length;
    // `left` counts the slots that are not restarted any more, which is fine only if their tasks completed.
    return left <= finished && steady >= standing.wanted;
  };
  const failed = snapshot.services.find((service) => !runs(service));
  return failed ? `${failed.name} (${failed.image}): ${causeOf(failed, snapshot)}` : null;
}

function causeOf({ id }: ServiceView, { tasks }: Snapshot): string {
  const serviceTasks = tasks.filter(({ serviceId }) => serviceId === id);
  if (serviceTasks.length === 0) return 'no node accepts it';
  const states = [...new Set(serviceTasks.map(({ state }) => state))].join(', ');
  return serviceTasks.findLast(({ err }) => err !== '')?.err ?? `its tasks are ${states}`;
}
