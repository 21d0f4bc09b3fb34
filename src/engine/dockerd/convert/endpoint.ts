/** A container's network endpoints. IDs and default MAC addresses are derived, so they need no state. */

import type { Given } from '../../../docker/go-types/decode.ts';
import type { endpointSettings } from '../../../docker/go-types/requests.ts';
import { isIpv4, withoutPrefix } from '../../../lib/subnets.ts';
import { macOf } from '../../network/ipv4.ts';
import type { Container } from '../../runtime/container.ts';
import { networksOf } from '../../runtime/container.ts';

/** The settings that a client may choose for an endpoint. */
type GivenEndpoint = Given<typeof endpointSettings>;

export function endpointFrom(
  given: GivenEndpoint | null | undefined,
): Omit<Container['config']['networks'][number], 'id' | 'name'> {
  return {
    address: given?.IPAMConfig?.IPv4Address ?? '',
    aliases: [...(given?.Aliases ?? [])],
    ...(given?.MacAddress && { mac: given.MacAddress.toLowerCase() }),
    ...(given?.DriverOpts && { driverOptions: { ...given.DriverOpts } }),
  };
}

/** Returns a container's networks and its addresses on them. A container without networks is on the default bridge. */
export function attachmentsOf(container: Container): Container['config']['networks'] {
  const { interfaces } = container.attached;
  return networksOf(container.config).map((one) => {
    const endpoint = container.swarmEndpoints?.[one.name || one.id];
    const id = endpoint?.network ?? one.id;
    const given = interfaces.find(({ network, name }) => network === id || name === (one.name || one.id));
    return given ? { ...one, id: given.network, name: given.name, address: given.address } : one;
  });
}

/** Docker derives a MAC address from the IPv4 address. `moby: daemon/libnetwork/netutils GenerateMACFromIP` */
export function macAddress(address: string): string {
  return isIpv4(withoutPrefix(address)) ? macOf(address) : '';
}
