/** Reads a container's tools and the services' ports, without changing anything. */
import { imageLacks, imageLists } from '../../images/catalogue/image-tools.ts';
import { usualPort } from '../../images/inference/servers.ts';
import { freeName } from '../../lib/free-name.ts';
import { DEBUG_TOOLS, type DebugInfo } from '../../protocol/debug-info.ts';
import type { ServiceView } from '../../protocol/snapshot.ts';
import type { World } from '../simulation/world.ts';

export function debugInfo(world: World, host: string, container: string): DebugInfo {
  const image = world.imageOfContainer(host, container);
  const listening = world.listeningPorts();
  const { machines, services } = world.snapshot();
  const taken = machines.find(({ name }) => name === host)?.containers.map(({ name }) => name) ?? [];
  const ports = services.flatMap((service) => {
    const port = mainPort(service, listening.get(service.id) ?? []);
    return port === undefined ? [] : [[service.id, port]];
  });
  return {
    tools: DEBUG_TOOLS.filter((tool) => image && (tool === 'sh' ? !imageLacks(image, tool) : imageLists(image, tool))),
    freeName: freeName('debug', taken),
    ports: Object.fromEntries(ports),
  };
}

/** A service that is down or still starting listens nowhere, so its image's name and its published ports decide. */
function mainPort({ image, ports }: ServiceView, listening: readonly number[]): number | undefined {
  const published = ports.filter(({ protocol }) => protocol === 'tcp').map(({ target }) => target);
  const likely = [usualPort(image) ?? [], published].flat();
  return likely.find((port) => listening.includes(port)) ?? listening[0] ?? likely[0];
}
