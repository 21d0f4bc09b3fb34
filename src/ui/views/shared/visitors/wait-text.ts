/** Says how long requests wait for busy tasks. It reads the queues, because finished requests only tell of the past. */
import { t } from '@lingui/core/macro';
import type { ServiceView, Snapshot } from '../../../../protocol/snapshot.ts';
import type { VisitedApplication } from '../../../../protocol/visitors.ts';

/** Gives the slowest service's median wait, or else its longest. Null if it is below 1 s or no client waits. */
export function waitText({ taskLoads, services, network }: Snapshot, application?: VisitedApplication): string | null {
  if (!taskLoads?.some(({ waiting }) => waiting > 0)) return null;
  const timeouts = network?.loads.flatMap(({ inFlight, timeout }) => (inFlight > 0 ? timeout / 1e6 : [])) ?? [];
  const longestTimeout = Math.max(0, ...timeouts);
  const [worst] = services
    .filter((service) => !application || mayDelay(service, application))
    .map((service) => {
      // Takes the median over the tasks, because round robin gives each the same share of the requests.
      const waits = taskLoads
        .filter((load) => load.service === service.id && !load.isWorker)
        .map(({ waiting, capacity }) => Math.floor(Math.min(longestTimeout, waiting / capacity)))
        .sort((a, b) => a - b);
      return { median: waits[Math.floor(waits.length / 2)] ?? 0, longest: waits.at(-1) ?? 0 };
    })
    .sort((a, b) => b.median - a.median || b.longest - a.longest);
  if (!worst?.longest) return null;
  const seconds = worst.median || worst.longest;
  if (application) return worst.median ? t`Visitors wait ${seconds} s` : t`Some visitors wait ${seconds} s`;
  return worst.median ? t`Requests wait ${seconds} s` : t`Some requests wait ${seconds} s`;
}

/** Returns true if the service is visited, or has no port and so may be called by a visited one. */
const mayDelay = ({ name, ports, stack = '' }: ServiceView, application: VisitedApplication): boolean =>
  application.visits.some(
    ({ service, state }) =>
      service === name || (state !== 'works' && ports.length === 0 && stack === application.stack),
  );
