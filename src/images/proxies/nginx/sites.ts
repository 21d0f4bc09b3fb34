/** Describes nginx's servers to their clients: how to reach each, which rule has matched, and how long a connection is kept. */

import type { Micros } from '../../../protocol/events.ts';
import type { ProxyRoute } from '../../../protocol/proxy-route.ts';
import { durationOf } from '../messages.ts';
import { type NginxConfig, serversOn } from './config.ts';
import { type Directive, named, setting } from './syntax.ts';

/** Returns a server's names, without the placeholders of a default server. */
function namesOf(server: Directive): string[] {
  return named(server, 'server_name')
    .flatMap(({ args }) => args)
    .filter((name) => !['', '_', 'localhost'].includes(name));
}

/** Lists a request that reaches each HTTP server. It needs a host name only if the server shares its port. */
export function exampleRoutes({ servers }: NginxConfig): ProxyRoute[] {
  return servers.flatMap(({ scope: [block, server], listens }) => {
    const host = namesOf(server).find((name) => /^\w[\w.-]*$/.test(name));
    return (block.name === 'http' ? listens : []).map(
      ({ port, ssl }): ProxyRoute => ({
        port,
        path: '/',
        ...(host && serversOn(servers, port).length > 1 && { host }),
        ...(ssl && { isSecure: true }),
      }),
    );
  });
}

/** Returns the server's name and the location of a request, as the configuration writes them. A stream has neither. */
export function ruleOf(scope: readonly Directive[]): string | undefined {
  const location = scope.findLast(({ name }) => name === 'location');
  const names = namesOf(scope[1]!);
  const server = names.length > 0 ? `server_name ${names.join(' ')}; ` : '';
  return location && `${server}location ${location.args.join(' ')}`;
}

/** Returns `keepalive_timeout`, of which 0 closes each connection after its answer. */
export function keepAliveIn(scope: readonly Directive[]): Micros | undefined {
  const [text] = setting(scope, 'keepalive_timeout');
  return /^0+[a-z]*$/.test(text ?? '') ? 0 : (durationOf(text, 's') ?? undefined);
}
