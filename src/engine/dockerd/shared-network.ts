/** Implements `--network container:<name|id>`, with which a container uses another one's network namespace. */
import { type Container, type ContainerConfig, carriedList, isUp, sharedNetworkOf } from '../runtime/container.ts';
import type { RuntimeError } from '../runtime/runtime-host.ts';
import type { GivenContainer } from './convert/container-from.ts';
import type { Daemon } from './daemon.ts';
import { invalidParameter } from './errors.ts';

/** Rejects the options that belong to the other container, and replaces its name with its ID. */
export function withSharedNetwork(
  config: ContainerConfig,
  { HostConfig: host }: GivenContainer,
  daemon: Daemon,
): ContainerConfig {
  const ref = sharedNetworkOf(config);
  if (ref === null) return config;
  if (ref === '') throw invalidParameter('Invalid network mode: invalid container format container:<name|id>');
  const conflicts: [boolean, string][] = [
    [config.hostname !== '', 'hostname and the network mode'],
    [
      Boolean(host?.Links?.length),
      "container type network can't be used with links. This would result in undefined behavior",
    ],
    [carriedList(config, 'Dns').length > 0, 'dns and the network mode'],
    [carriedList(config, 'ExtraHosts').length > 0, 'custom host-to-IP mapping and the network mode'],
    [config.networks.some(({ mac }) => mac), 'mac-address and the network mode'],
    [config.ports.length > 0 || Boolean(host?.PublishAllPorts), 'port publishing and the container type network mode'],
    [config.exposed !== undefined, 'port exposing and the container type network mode'],
  ];
  const conflict = conflicts.find(([isGiven]) => isGiven);
  if (conflict) throw invalidParameter(`conflicting options: ${conflict[1]}`);
  const mode = `container:${daemon.host.runtime.find(ref)?.id ?? ref}`;
  return { ...config, mode, networks: [], offline: true };
}

/** Returns why a container cannot join the other one's network now, or null. */
export function sharedNetworkError(daemon: Daemon, container: Container): RuntimeError | null {
  const ref = sharedNetworkOf(container.config);
  if (ref === null || isUp(container)) return null;
  const other = daemon.host.runtime.find(ref);
  if (!other)
    return { kind: 'not-found', message: `joining network namespace of container: No such container: ${ref}` };
  if (other === container) return { kind: 'invalid', message: 'cannot join own network namespace' };
  if (isUp(other)) return null;
  const why =
    other.state === 'restarting'
      ? `container: Container ${other.id} is restarting, wait until the container is running`
      : `a non running container: container ${other.config.name} is ${other.state}`;
  return { kind: 'conflict', message: `cannot join network namespace of ${why}` };
}
