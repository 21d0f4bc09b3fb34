/** Lists the URLs at which services are published, for the Browser's start page. */
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { formatUrl } from './address.ts';

export interface PublishedUrl {
  service: string;
  address: string;
}

/** Returns one URL per published TCP port. Any node serves a routing mesh port, so the first with power is used. */
export function publishedUrls(snapshot: Snapshot): PublishedUrl[] {
  const machine = snapshot.machines.find(({ power, nodeId }) => power && nodeId) ?? snapshot.machines[0];
  if (!machine) return [];
  return snapshot.services.flatMap(({ id, name, ports }) =>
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
        const url = { host: endpoint?.machine ?? machine.name, port, path: '/' };
        return { service: name, address: formatUrl(url) };
      }),
  );
}
