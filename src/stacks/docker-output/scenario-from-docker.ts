/**
 * Builds a scenario that copies a real swarm, from the output of `docker node inspect`, `docker service inspect` and
 * `docker network inspect` (or the Engine API's lists). Hosts keep their roles, labels, availability, architecture and size, and
 * services keep their specs. Ids and addresses are new. `notes` names the differences.
 */

import { plural, t } from '@lingui/core/macro';
import { CallError } from '../../protocol/call-error.ts';
import { type Fields, fieldsOf } from '../../protocol/fields-of.ts';
import { COPIED_SWARM } from '../../protocol/import.ts';
import type { Start } from '../../protocol/start.ts';
import { flag, idOf, inner, time, word } from '../../protocol/untrusted.ts';
import { constraintRewriter, hostnameOf, importedHosts, isLost } from './imported-hosts.ts';
import { importedObjects } from './imported-objects.ts';
import { importedUpdate } from './imported-update.ts';

/** Untrusted JSON lists of the swarm's objects. */
export interface DockerObjects {
  nodes: unknown;
  services?: unknown;
  networks?: unknown;
  configs?: unknown;
  /** Only those of services with an unfinished update are used. */
  tasks?: unknown;
  /** The daemon's `/info`, which tells the time. */
  info?: unknown;
}

export interface SwarmCopy {
  start: Start;
  /** How the copy differs from the original. */
  notes: string[];
}

/** The limits of a simulated cluster. */
const MOST_HOSTS = 50;
const MOST_SERVICES = 200;

/** Throws a `CallError` if the nodes make no swarm. */
export function scenarioFromDocker(objects: DockerObjects): SwarmCopy {
  const notes: string[] = [];
  const hostnames = new Intl.Collator('en', { numeric: true });
  const nodes = rows(objects.nodes)
    .filter((node) => idOf(node) !== null || hostnameOf(node) !== '')
    .sort((a, b) => hostnames.compare(hostnameOf(a), hostnameOf(b)));
  if (nodes.length === 0) throw new CallError(t`No nodes were found. Include the output of docker node inspect.`);
  const managers = nodes.filter((node) => word(inner(node, 'Spec'), 'Role', ['worker', 'manager']) === 'manager');
  if (managers.length === 0) throw new CallError(t`None of the nodes is a manager.`);
  const leader =
    managers.find((node) => flag(inner(node, 'ManagerStatus'), 'Leader')) ??
    managers.find((node) => !isLost(node)) ??
    managers[0]!;
  // A scenario takes its first host as the leader, and lists the other managers before the workers.
  const ordered = [
    leader,
    ...managers.filter((node) => node !== leader),
    ...nodes.filter((node) => !managers.includes(node)),
  ];
  const total = ordered.length;
  if (total > MOST_HOSTS) notes.push(t`Only ${MOST_HOSTS} of the ${total} nodes are copied.`);
  const kept = ordered.slice(0, MOST_HOSTS);
  const hosts = importedHosts(kept, notes);
  const described = {
    services: oldestServices(rows(objects.services), notes),
    networks: rows(objects.networks),
    configs: rows(objects.configs),
  };
  const hostOf = (nodeId: string): string => hosts[kept.findIndex((node) => idOf(node) === nodeId)]?.name ?? '';
  const original = { tasks: rows(objects.tasks), readAt: time(fieldsOf(objects.info), 'SystemTime'), hostOf };
  const updates = described.services.map((service) => importedUpdate(service, original, notes));
  const requests = importedObjects(described, updates, constraintRewriter(kept, hosts), notes);
  const nodeCount = hosts.length;
  const managersKept = kept.filter((node) => managers.includes(node)).length;
  return {
    notes,
    start: {
      name: COPIED_SWARM,
      title: plural(nodeCount, { one: 'Imported swarm, # node', other: 'Imported swarm, # nodes' }),
      seed: 1,
      profile: 'docker',
      hosts,
      managers: managersKept,
      workers: kept.length - managersKept,
      services: [],
      requests,
      privateImages: true,
    },
  };
}

function oldestServices(services: Fields[], notes: string[]): Fields[] {
  const total = services.length;
  if (total > MOST_SERVICES) notes.push(t`Only ${MOST_SERVICES} of the ${total} services are copied.`);
  return services
    .filter((service) => Object.hasOwn(service, 'Spec'))
    .sort(byAge)
    .slice(0, MOST_SERVICES);
}

/** Sorts oldest first, so that services keep the colours that they had while the swarm was watched. */
const byAge = (a: Fields, b: Fields): number => (time(a, 'CreatedAt') ?? 0) - (time(b, 'CreatedAt') ?? 0);

/** Accepts one object, a list, or nothing. */
function rows(value: unknown): Fields[] {
  if (value === undefined || value === null) return [];
  return (Array.isArray(value) ? value.slice(0, 10_000) : [value]).map(fieldsOf);
}
