/** Says how long requests wait for busy tasks. It reads the queues, because finished requests only tell of the past. */
import { t } from '@lingui/core/macro';
import type { ServiceView, Snapshot } from '../../../../protocol/snapshot.ts';
import type { VisitedApplication } from '../../../../protocol/visitors.ts';
import { withoutStack } from '../short-names.ts';

/** Speaks of the service with the longest waits. Returns null if they are below a second, or no client is waiting. */
export function waitText({ taskLoads, services, network }: Snapshot, application?: VisitedApplication): string | null {
  if (!taskLoads?.some(({ waiting }) => waiting > 0)) return null;
  const timeouts = network?.loads.flatMap(({ inFlight, timeout }) => (inFlight > 0 ? timeout / 1e6 : [])) ?? [];
  const patience = Math.max(0, ...timeouts);
  const [worst] = services
    .filter((service) => !application || mayDelay(service, application))
    .map((service) => {
      // Round robin gives each task the same share of the requests.
      const waits = taskLoads
        .filter((load) => load.service === service.id && !load.isWorker)
        .map(({ waiting, capacity }) => Math.floor(Math.min(patience, waiting / capacity)))
        .sort((a, b) => a - b);
      return { service, median: waits[Math.floor(waits.length / 2)] ?? 0, longest: waits.at(-1) ?? 0 };
    })
    .sort((a, b) => b.median - a.median || b.longest - a.longest);
  if (!worst?.longest) return null;
  const seconds = worst.median || worst.longest;
  if (services.every((one) => one === worst.service || one.ports.length === 0))
    return worst.median ? t`Half wait ${seconds} s or more` : t`Some wait ${seconds} s`;
  const service = withoutStack(worst.service);
  return worst.median ? t`Half wait ≥ ${seconds} s for ${service}` : t`Some wait ${seconds} s for ${service}`;
}

/** A service without a port may be called by those that are visited. */
const mayDelay = ({ name, ports, stack = '' }: ServiceView, application: VisitedApplication): boolean =>
  application.visits.some(
    ({ service, state }) =>
      service === name || (state !== 'works' && ports.length === 0 && stack === application.stack),
  );
