import type { Machine } from './machine.ts';

/** Returns the TCP ports on which one task of each service accepts connections from others, by the service's id. */
export function listeningPortsOf(machines: readonly Machine[]): Map<string, number[]> {
  const byService = new Map<string, number[]>();
  for (const { runtime } of machines)
    for (const { config, listening } of runtime.state.containers.values()) {
      const service = config.labels['com.docker.swarm.service.id'];
      const ports = listening.flatMap(({ port, protocol, addresses }) =>
        protocol === 'tcp' && !addresses?.every((address) => address.startsWith('127.')) ? port : [],
      );
      if (service && ports.length > 0) byService.set(service, ports);
    }
  return byService;
}
