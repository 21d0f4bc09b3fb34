/** Tells the diagnosis which variable holds an address, and which service a call to `localhost` may have meant. */
import { NOT_HTTP } from '../../docker/behaviour/settings.ts';
import type { ImageLibrary } from '../../engine/runtime/image-library.ts';
import { localMentionsOf, mentionsOf } from '../servers/mentions.ts';
import { usualPort } from './servers.ts';

const WEB_PORTS: Readonly<Record<string, number>> = { http: 80, https: 443 };

export const addressFacts: ImageLibrary['addressFacts'] = (spec) => {
  const mentions = [...mentionsOf(spec), ...localMentionsOf(spec, [])];
  const hostVariables = mentions.flatMap(({ source, host, port, scheme }) =>
    source.is === 'environment' ? { variable: source.name, host, port: port ?? WEB_PORTS[scheme] ?? null } : [],
  );
  const port = usualPort(spec.image.replace(/^.*\/|[:@].*$/g, ''));
  return { ...(hostVariables.length > 0 && { hostVariables }), ...(port && NOT_HTTP.has(port) && { storePort: port }) };
};
