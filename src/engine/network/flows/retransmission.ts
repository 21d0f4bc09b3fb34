/**
 * TCP retransmits a lost packet with exponential backoff. A SYN stays with the task that IPVS chose for it while that task is in the
 * rotation. Afterwards it is balanced afresh, because Docker sets `expire_nodest_conn`, so a request to a dead task is late, not lost.
 * Source: `moby: libnetwork/osl/namespace_linux.go`.
 *
 * Simplified: unless it is balanced afresh, a packet is repeated from where it was lost, not from its sender.
 */
import type { Micros } from '../../../protocol/events.ts';
import type { HopRule } from '../../../protocol/hop-rules.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { Choice } from '../balancer.ts';
import type { Flow, Transit } from './flow-state.ts';
import type { HopRecorder } from './hop-recorder.ts';
import { headerOf, pathFrom, setSource } from './packets.ts';

/** Retransmission timeout for a connection's first packet (RFC 6298). Later packets use `RETRANSMIT`. */
const SYN_RETRANSMIT: Micros = 1_000_000;
const RETRANSMIT: Micros = 200_000;
const LONGEST_WAIT: Micros = 120_000_000;
/** One more than `tcp_syn_retries` and `tcp_retries2`. So a SYN gives up after 127 s, and a later packet after 924.6 s. */
const SYN_ATTEMPTS = 7;
const ATTEMPTS = 16;

/** Returns false if the packet is lost for good. */
export function scheduleRetransmission(kernel: Kernel, flow: Flow, transit: Transit): boolean {
  if (flow.target.protocol !== 'tcp') return false;
  if (++transit.attempts >= SYN_ATTEMPTS && (transit.path || kernel.earlier.includes('lenientConnections')))
    return false;
  const base = transit.path ? SYN_RETRANSMIT : RETRANSMIT;
  const wait = Math.min(base * 2 ** (transit.attempts - 1), LONGEST_WAIT);
  transit.resendAt = kernel.now + wait;
  kernel.schedule(wait, 'flow.again', 'world', transit.id, transit.cause);
  return true;
}

/** Returns true if the wait for the last attempt has ended, and with it the connection. */
export const isExhausted = ({ attempts }: Transit): boolean => attempts >= ATTEMPTS;

/** Forgets the route to a task that has left the rotation, and puts the SYN back at its client, with the same source port. */
export function restartAtClient(hops: HopRecorder, flow: Flow, transit: Transit, gone: Choice): void {
  const path = pathFrom(flow, 'leave', flow.remote!.address);
  setSource(path, flow.local!.address, flow.local!.port);
  transit.path = path;
  flow.legs = [];
  flow.ipvs = null;
  flow.backend = null;
  flow.dropped = null;
  if (!flow.recorded) return;
  const header = headerOf(path.packet);
  const rule: HopRule = { code: 'rebalance', attempt: transit.attempts + 1, node: gone.machine };
  hops.record(flow, transit, path.machine, header, header, { room: 'client', rule });
}
