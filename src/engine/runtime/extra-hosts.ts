/** The extra entries of a container's hosts file. Source: `moby: daemon/container_operations.go buildSandboxOptions`. */
import { type ContainerConfig, carriedList } from './container.ts';

/** The address of `docker0`, which `host-gateway` stands for. */
const HOST_GATEWAY = '172.17.0.1';

export function extraHostsOf(config: Pick<ContainerConfig, 'carried'>): { name: string; address: string }[] {
  // Each entry is `NAME:ADDRESS`.
  return carriedList(config, 'ExtraHosts').map((entry) => {
    const at = entry.indexOf(':');
    const address = entry.slice(at + 1);
    return { name: entry.slice(0, at), address: address === 'host-gateway' ? HOST_GATEWAY : address };
  });
}
