/**
 * IPVS forgets a TCP connection that has been idle for 900 s, and tells neither end. The client's next packet gets a
 * reset, and the server's is dropped. Source: Linux `net/netfilter/ipvs/ip_vs_proto_tcp.c tcp_timeouts`.
 *
 * Simplified: every program turns TCP keepalive on, so `net.ipv4.tcp_keepalive_time` below 900 at either end is enough.
 */
import type { Micros } from '../../../protocol/events.ts';
import type { DropDetail } from '../../../protocol/hop-rules.ts';
import type { ContainerConfig } from '../../runtime/container.ts';
import type { NodeNetwork } from '../node-network.ts';
import type { Flow } from './flow-state.ts';

const IDLE_SECONDS = 900;
/** The default of Linux. */
const KEEPALIVE_SECONDS = 7200;

export function keepsConnectionsAlive({ carried }: Pick<ContainerConfig, 'carried'>): boolean {
  const sysctls = carried?.Sysctls as Readonly<Record<string, string>> | undefined;
  return Number(sysctls?.['net.ipv4.tcp_keepalive_time'] ?? KEEPALIVE_SECONDS) < IDLE_SECONDS;
}

/** Refreshes the connection's IPVS entry for a new packet. Returns the reason instead if the entry has expired. */
export function refreshEntry(
  { ipvs, origin, server }: Flow,
  now: Micros,
  node: (machine: string) => NodeNetwork,
): Extract<DropDetail, { code: 'idle-timeout' }> | null {
  if (!ipvs) return null;
  const idleSeconds = Math.floor((now - ipvs.lastPacketAt) / 1_000_000);
  const isExpired =
    idleSeconds >= IDLE_SECONDS &&
    ![server, origin.kind === 'container' ? origin : null].some(
      (end) => end && node(end.machine).state.sandboxes.get(end.container)?.keepsAlive,
    );
  if (isExpired) return { code: 'idle-timeout', node: ipvs.machine, service: ipvs.service, idleSeconds };
  ipvs.lastPacketAt = now;
  return null;
}
