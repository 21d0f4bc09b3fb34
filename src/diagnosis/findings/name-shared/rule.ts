/**
 * Several services have the same name or alias on one network. A stack gives each service its short name as an alias.
 */
import { cached } from '../../../lib/cached.ts';
import type { ServiceView } from '../../../protocol/snapshot.ts';
import { type EventRef, earliest, isAfter } from '../../facts/history/event-ref.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { type Rule, serviceSubject } from '../rule.ts';

interface SharedName {
  networkId: string;
  name: string;
  services: ServiceView[];
}

export const nameShared: Rule<'name-shared'> = (situation) =>
  cached(sharedNamesCache, situation.snapshot.services, sharedNames).flatMap(({ networkId, name, services }) => {
    const network = situation.snapshot.networks?.find(({ id }) => id === networkId)?.name;
    if (!network) return [];
    // The finding is about the service that took the name last.
    const { service, since } = services
      .map((service) => ({ service, since: answersSince(service, situation) }))
      .reduce((last, one) => (isAfter(last.since, one.since) ? last : one));
    return {
      severity: 'note',
      subject: serviceSubject(service),
      key: `${network}/${name}`,
      since,
      figures: { name, network, services: services.map((one) => one.name) },
    };
  });

/** Caches the result. The list of services is the same object until one of them changes. */
const sharedNamesCache = new WeakMap<readonly ServiceView[], SharedName[]>();

/** Returns the names that several services have on one network. Services without a running task are not in DNS. */
function sharedNames(services: readonly ServiceView[]): SharedName[] {
  const names = new Map<string, SharedName>();
  for (const service of services.filter(({ running }) => running > 0))
    for (const { id: networkId, aliases } of service.networks ?? [])
      for (const name of new Set([service.name, ...aliases])) {
        const key = `${networkId} ${name}`;
        names.set(key, { networkId, name, services: [...(names.get(key)?.services ?? []), service] });
      }
  return [...names.values()].filter((one) => one.services.length > 1);
}

/** Returns when the first task with the service's present networks ran. */
function answersSince(service: ServiceView, situation: Situation): EventRef | null {
  const { created = null, update, tasks = [] } = situation.historyOf(service) ?? {};
  const attached = update?.changes.settings?.some(({ setting }) => setting === 'networks') ? update : null;
  const first = tasks.filter((task) => (attached ? isAfter(task.created, attached) : task.opensSlot));
  return earliest(first.map(({ running }) => running)) ?? attached ?? created;
}
