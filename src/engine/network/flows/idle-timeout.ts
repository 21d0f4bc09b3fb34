/**
 * IPVS forgets a TCP connection that has been idle for 900 s, and tells neither end. The client's next packet gets a
 * reset, and the server's is dropped. Source: Linux `net/netfilter/ipvs/ip_vs_proto_tcp.c tcp_timeouts`.
 *
 * Simplified: except on a stream, which has its own probes (`keep-alive.ts`), every program turns TCP keepalive on. So
 * `net.ipv4.tcp_keepalive_time` below 900 at either end is enough.
 */
import type { Micros } from '../../../protocol/events.ts';
import type { DropDetail } from '../../../protocol/hop-rules.ts';
import { IDLE_SECONDS } from '../balancer.ts';
import type { NodeNetwork } from '../node-network.ts';
import type { Flow } from './flow-state.ts';

/** Refreshes the connection's IPVS entry for a new packet. Returns the reason instead if the entry has expired. */
export function refreshEntry(
  { ipvs, origin, server, stream }: Flow,
  now: Micros,
  node: (machine: string) => NodeNetwork,
): Extract<DropDetail, { code: 'idle-timeout' }> | null {
  if (!ipvs) return null;
  const idleSeconds = Math.floor((now - ipvs.lastPacketAt) / 1_000_000);
  const isExpired =
    idleSeconds >= IDLE_SECONDS &&
    (stream ||
      ![server, origin.kind === 'container' ? origin : null].some(
        (end) => end && node(end.machine).sandboxOf(end.container)?.keepsAlive,
      ));
  if (isExpired) return { code: 'idle-timeout', node: ipvs.choice.machine, service: ipvs.service, idleSeconds };
  ipvs.lastPacketAt = now;
  return null;
}
