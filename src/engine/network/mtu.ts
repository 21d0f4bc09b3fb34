/** The MTUs of Docker's networks. Docker assumes that the hosts' own is 1500 unless a network's option says otherwise. */
import { ETHERNET_MTU } from '../hardware/host-interfaces.ts';

export const MTU_OPTION = 'com.docker.network.driver.mtu';
const VXLAN_BYTES = 50;
const ESP_BYTES = 26;

/** Returns the bytes that the tunnel adds to each packet. */
export function tunnelBytes(encrypted: boolean): number {
  return VXLAN_BYTES + (encrypted ? ESP_BYTES : 0);
}

/** ESP pads to a multiple of 4. `moby: daemon/libnetwork/drivers/overlay/encryption.go maxMTU` */
export function overlayMtu(underlay: number, encrypted: boolean): number {
  const mtu = underlay - tunnelBytes(encrypted);
  return encrypted ? mtu - (mtu % 4) : mtu;
}

export function bridgeMtu(options: Readonly<Record<string, string>> | undefined): number {
  return Number(options?.[MTU_OPTION]) || ETHERNET_MTU;
}
