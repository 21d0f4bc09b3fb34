/** Lists the sites (host names and paths) that a reverse proxy serves behind a published port. */
import type { ProxyRoute } from '../../protocol/proxy-route.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';

/** Returns the routes of the proxy that publishes `port`, if any. Short paths come first, then those with a host. */
export function routesAt({ network, machines }: Snapshot, port: number): ProxyRoute[] {
  for (const { container, machine, ports } of network?.endpoints ?? []) {
    const target = ports.find(({ published, protocol }) => published === port && protocol === 'tcp')?.target;
    if (target === undefined) continue;
    const { containers = [] } = machines.find(({ name }) => name === machine) ?? {};
    const routes =
      containers.find(({ id }) => id === container)?.routes?.filter((route) => route.port === target) ?? [];
    const distinct = new Map(routes.map((route) => [siteOf(route), route]));
    if (distinct.size > 0)
      return [...distinct.values()].sort((a, b) => a.path.length - b.path.length || Number(!a.host) - Number(!b.host));
  }
  return [];
}

/** Returns a text such as `shop.test` or `/api`, which is empty for the front page under any name. */
export const siteOf = ({ host = '', path }: ProxyRoute): string => (path === '/' ? host : host + path);
