/**
 * Finds the routes (port, host and path) whose requests pass through a reverse proxy, such as Traefik, to an
 * application behind it. It sends probes into a `Trial`, a copy of the cluster, so the real one stays unchanged.
 */
import type { ServiceView } from '../../protocol/snapshot.ts';
import type { Start } from '../../protocol/start.ts';
import type { ProxiedRoute, WebRoute } from '../../protocol/web-route.ts';
import { SECOND, Trial, type TrialPlatform } from '../../sandbox/copy/trial.ts';
import type { World } from '../../sandbox/simulation/world.ts';
import { canProxy, isDataStore, mayHaveProxy, webPortsOf } from '../clients/service-roles.ts';
import { findRoutes } from '../failure-test/routes.ts';

/** The user waits for the probes, so there are fewer than in the failure test. */
const MOST_ADDRESSES = 20;
const LONGEST_START_SECONDS = 60;
/** Traefik reads the services this often. */
const DISCOVERY_INTERVAL = 15 * SECOND;

export const proxiedRoutes = (world: World, start: Start, platform: TrialPlatform): Promise<ProxiedRoute[]> =>
  routesIn(Trial.of(world, platform), start);

/**
 * Returns one proxied route per port, for the simulated clients of a newly imported cluster. It is empty if they can
 * only call published ports directly, and null if they have nothing to call.
 */
export async function openingRoutes(world: World, start: Start, platform: TrialPlatform): Promise<WebRoute[] | null> {
  const snapshot = world.snapshot();
  const found = mayHaveProxy(snapshot) ? await routesIn(await waitUntilStarted(Trial.of(world, platform)), start) : [];
  const routes = found.map(({ route }) => route);
  if (routes.length === 0 && snapshot.services.flatMap(webPortsOf).length === 0) return null;
  return routes.filter((route) => route === routes.find(({ port }) => port === route.port));
}

async function waitUntilStarted(trial: Trial): Promise<Trial> {
  const isStarting = (): boolean => trial.world.snapshot().services.some(({ running, desired }) => running < desired);
  for (let seconds = 0; seconds < LONGEST_START_SECONDS && isStarting(); seconds += 5) await trial.advance(5 * SECOND);
  await trial.advance(DISCOVERY_INTERVAL);
  return trial;
}

/** Returns the routes whose request went on from the published service (the proxy) to another one. */
async function routesIn(trial: Trial, { files = {} }: Start): Promise<ProxiedRoute[]> {
  const services = new Map(trial.world.snapshot().services.map((service) => [service.id, service]));
  const routes = await findRoutes(trial, Object.values(files), MOST_ADDRESSES);
  return routes.flatMap(({ serviceId: proxy, port, host, path, tls, dialled }) => {
    const application = applicationIn([proxy, ...dialled.keys()].flatMap((id) => services.get(id) ?? []))?.id;
    return application && application !== proxy ? { route: { port, host, path, tls }, proxy, application } : [];
  });
}

/** `chain` holds the services in the order in which a request reached them. A web server at its end is the application. */
function applicationIn(chain: readonly ServiceView[]): ServiceView | undefined {
  const programs = chain.filter((service, index) => index === 0 || !isDataStore(service));
  return programs.find((service) => !canProxy(service)) ?? programs.at(-1);
}
