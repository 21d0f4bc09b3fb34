/** Reads a watched swarm through its Engine API and turns it into a scenario, for "Continue in the simulator". */
import { t } from '@lingui/core/macro';
import type { ApiResponse } from '../../protocol/api.ts';
import { fieldsOf } from '../../protocol/fields-of.ts';
import type { StaleCause } from '../../protocol/stale-cause.ts';
import { inner, text } from '../../protocol/untrusted.ts';
import { hasUnfinishedUpdate } from './imported-update.ts';
import { type SwarmCopy, scenarioFromDocker } from './scenario-from-docker.ts';

/** The watcher's placeholder for a private value begins with this. */
const MASK = '••••••';

/** Rejects with a message for the user if the swarm cannot be read. */
export async function copyWatchedSwarm(
  get: (path: string) => Promise<Pick<ApiResponse, 'status' | 'body'>>,
  outage?: StaleCause,
): Promise<SwarmCopy> {
  // The daemon would hang for 20 s, and might then only say "context deadline exceeded".
  if (outage === 'lost-quorum')
    throw new Error(
      t`The leader has lost its quorum. The swarm can be copied when a majority of the managers is back.`,
    );
  if (outage === 'no-leader')
    throw new Error(t`The watched manager knows of no leader. The swarm can be copied when it has one again.`);
  const read = async (path: string): Promise<unknown[]> => {
    const { status, body } = await get(path);
    if (status === 200 && Array.isArray(body)) return body;
    throw new Error(text(fieldsOf(body), 'message') || t`The daemon answered ${path} with the status ${status}.`);
  };
  const [nodes, services, networks] = await Promise.all([read('/nodes'), read('/services'), read('/networks')]);
  const isUpdating = services.map(fieldsOf).some(hasUnfinishedUpdate);
  const progress = isUpdating && { tasks: await read('/tasks'), info: (await get('/info')).body };
  const { start, notes } = scenarioFromDocker({ nodes, services, networks, ...progress });
  const masked = services
    .map((service) => inner(fieldsOf(service), 'Spec'))
    .filter((spec) => JSON.stringify(spec).includes(MASK))
    .map((spec) => text(spec, 'Name'))
    .join(', ');
  if (masked) notes.push(t`Masked values stay masked in the copies of these services: ${masked}.`);
  return { start, notes };
}
