/**
 * Finds the settings with which a stand-in calls `localhost`, which in a container is that container itself.
 * Simplified: many settings name `localhost` as the address at which browsers find the program. So only those of a
 * data store count and, in an image that the user has built, those of a backend.
 */

import { NOT_HTTP } from '../../docker/behaviour/settings.ts';
import type { ServiceFacts, WiredCall } from '../../engine/runtime/wiring.ts';
import { switchLabel } from '../../protocol/inferred-call.ts';
import { localMentionsOf, type Mention } from '../servers/mentions.ts';
import { type Server, usualPort } from './servers.ts';

const DATABASE = /(^|[^a-z])(db|database|datasource|sql)([^a-z]|$)/i;
const CACHE = /(^|[^a-z])cache([^a-z]|$)/i;
const BACKEND = /(^|[^a-z])(api|backend|service|upstream)([^a-z]|$)/i;
const DATABASE_PORTS = [5432, 3306, 27_017, 1433];
const CACHE_PORTS = [6379, 11_211];

/** `nearbyPorts` are those of the services that it may have meant, the likeliest first. */
export function localCalls(facts: ServiceFacts, own: Server, nearbyPorts: () => readonly number[]): WiredCall[] {
  const { annotations, task, endpoint } = facts.service.spec;
  const image = facts.image();
  const published = endpoint?.ports.map(({ publishedPort }) => publishedPort) ?? [];
  const isOff = annotations.labels[switchLabel('localhost')] === 'off';
  const calls = localMentionsOf(task.container, image?.env ?? []).flatMap((mention): WiredCall[] => {
    const { host, source, evidence } = mention;
    const port = portOf(mention, image?.history !== undefined, nearbyPorts);
    if (port === undefined || own.ports.includes(port) || published.includes(port)) return [];
    return [{ to: `${host}:${port}`, host, port, path: null, source, evidence, isOff, isPrevious: false }];
  });
  return calls.filter((call) => calls.find(({ to }) => to === call.to) === call);
}

function portOf(
  { port, scheme, source }: Mention,
  isBuilt: boolean,
  nearbyPorts: () => readonly number[],
): number | undefined {
  const name = 'name' in source ? source.name : '';
  const ofProduct = [usualPort(scheme), usualPort(name), port].find((one) => one && NOT_HTTP.has(one));
  const usual = DATABASE.test(name) ? DATABASE_PORTS : CACHE.test(name) ? CACHE_PORTS : null;
  if (ofProduct || usual) return port ?? ofProduct ?? nearbyPorts().find((one) => usual!.includes(one)) ?? usual![0];
  return isBuilt && BACKEND.test(name) ? (port ?? 80) : undefined;
}
