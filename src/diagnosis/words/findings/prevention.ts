/** The remedies that keep a finding from arising: changes to the stack file or the swarm, made before anything fails. */
import { t } from '@lingui/core/macro';
import type { Finding } from '../../../protocol/finding.ts';
import type { SchedulerFilter } from '../../../protocol/reasons.ts';

export interface Prevention {
  remedy: string;
  /** The keys, below the service, of the setting that it is about. Null if it is about the swarm and not the file. */
  setting: readonly string[] | null;
}

const CONSTRAINTS = ['deploy', 'placement', 'constraints'];

export const shareStorage = (): string =>
  t`Keep the data on storage that all nodes share, such as a volume with the driver_opts of an NFS server (type: nfs, o: addr=SERVER, device: :/PATH). Two tasks of a database must never run on it at once.`;

const secondNode = (): Prevention => ({
  remedy: t`Remove the constraint, or let a second node meet it.`,
  setting: CONSTRAINTS,
});

/** Returns null where the finding's own remedy is the only one. */
export function preventionOf(finding: Finding, isUpdate: boolean): Prevention | null {
  switch (finding.code) {
    case 'quorum-lost':
    case 'no-manager': {
      const hasThree = finding.code === 'quorum-lost' && (finding.figures.quorum?.total ?? 0) >= 3;
      const remedy = hasThree
        ? t`Bring back or replace the managers that were already missing, so that a majority is left when one more fails.`
        : t`Run three managers, so that a majority is left when one fails.`;
      return { remedy, setting: null };
    }
    case 'unschedulable':
      return roomFor(finding.figures.filters, isUpdate);
    case 'no-eligible-node':
      return { ...secondNode(), remedy: t`Keep a second node available that meets its constraints, if it has any.` };
    case 'not-restarted':
      return {
        remedy:
          finding.figures.policy?.condition === 'any'
            ? t`Remove max_attempts from the restart_policy.`
            : t`Set the restart_policy's condition to any, without max_attempts. If the program is meant to run once, use mode: replicated-job instead.`,
        setting: ['deploy', 'restart_policy'],
      };
    case 'volume-left-behind':
      return { remedy: shareStorage(), setting: ['volumes'] };
    case 'update-drops-requests':
      return {
        remedy: t`Add a healthcheck. A new task then gets requests, and the update goes on, only once it is healthy.`,
        setting: ['image'],
      };
    default:
      return null;
  }
}

/** Constraints come last, because the other filters only see the nodes that meet them. */
function roomFor(filters: readonly SchedulerFilter[], isUpdate: boolean): Prevention | null {
  const isFull = filters.some((filter) => ['host-ports', 'max-replicas', 'resources'].includes(filter));
  if (isUpdate && isFull)
    return {
      remedy: t`Use order: stop-first, so that the old task makes room for the new one.`,
      setting: ['deploy', 'update_config', 'order'],
    };
  if (filters.includes('max-replicas'))
    return {
      remedy: t`Raise max_replicas_per_node, run fewer replicas, or add a node that suits the service.`,
      setting: ['deploy', 'placement', 'max_replicas_per_node'],
    };
  if (filters.includes('host-ports'))
    return {
      remedy: t`A host-mode port allows one task per node. Use mode: global, run fewer replicas, or publish the port through the routing mesh.`,
      setting: ['ports'],
    };
  if (filters.includes('resources'))
    return {
      remedy: t`Reserve less, or add a node, so that the others have room for the tasks of any one.`,
      setting: ['deploy', 'resources', 'reservations'],
    };
  if (filters.includes('constraints')) return secondNode();
  return filters.every((filter) => filter === 'ready')
    ? { remedy: t`Add a node that can take over.`, setting: null }
    : null;
}
