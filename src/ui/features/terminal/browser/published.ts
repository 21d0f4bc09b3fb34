/** Lists the URLs at which services are published, for the Browser's start page. */
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { formatUrl, type HttpUrl } from './address.ts';

export interface Published {
  service: string;
  url: HttpUrl;
  address: string;
}

/** Returns one URL per published TCP port. Any node serves a routing mesh port, so the first with power is used. */
export function publishedUrls(snapshot: Snapshot): Published[] {
  const machine = snapshot.machines.find(({ power, nodeId }) => power && nodeId) ?? snapshot.machines[0];
  if (!machine) return [];
  return snapshot.services.flatMap(({ id, name, ports }) =>
    ports
      .filter(({ protocol }) => protocol === 'tcp')
      .map(({ published, mode }) => {
        // A host-mode port is open only on nodes that run a task.
        const holder =
          mode === 'host' ? snapshot.network?.endpoints.find(({ service }) => service === id)?.machine : undefined;
        const url = { host: holder ?? machine.name, port: published, path: '/' };
        return { service: name, url, address: formatUrl(url) };
      }),
  );
}
