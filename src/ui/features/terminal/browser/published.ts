/** Lists the URLs at which services are published, for the Browser's start page. */
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { registriesLast } from '../../../../stacks/clients/service-roles.ts';
import { entryHost } from '../../../state/entry-host.ts';
import { formatUrl } from './address.ts';

export interface PublishedUrl {
  service: string;
  address: string;
}

/** Returns one URL per published TCP port. */
export function publishedUrls(snapshot: Snapshot): PublishedUrl[] {
  const meshHost = entryHost(snapshot);
  return registriesLast(snapshot.services).flatMap(({ id, name, ports }) =>
    ports
      .filter(({ protocol }) => protocol === 'tcp')
      .flatMap(({ published, target, mode }) => {
        // A host-mode port is open only on nodes that run a task, and each of them may choose its number.
        const endpoint =
          mode === 'host' ? snapshot.network?.endpoints.find(({ service }) => service === id) : undefined;
        const port =
          published ||
          endpoint?.ports.find((one) => one.mode === mode && one.protocol === 'tcp' && one.target === target)
            ?.published;
        if (!port) return [];
        const host = mode === 'host' ? entryHost(snapshot, port) : meshHost;
        return { service: name, address: formatUrl({ host, port, path: '/' }) };
      }),
  );
}

/** Returns the address that a form suggests: the first published port, or else port 80 of a node. */
export function suggestedUrl(snapshot: Snapshot | null): string {
  if (!snapshot) return '';
  return publishedUrls(snapshot)[0]?.address ?? formatUrl({ host: entryHost(snapshot), port: 80, path: '/' });
}
