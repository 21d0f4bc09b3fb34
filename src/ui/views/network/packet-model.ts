/**
 * Collects the data that `packet-picture.tsx` draws: the mechanisms (DNS, load balancer, tunnel) that one packet
 * passes, its headers, and where it failed. That packet is the request's first or, while the user follows the request
 * step by step, that of the current step.
 */
import type { Route } from '../../../diagnosis/requests/route.ts';
import type { PacketHeader } from '../../../protocol/network-view.ts';
import type { RequestStep, StepKind } from '../../../protocol/request-story.ts';
import type { Followed } from '../../state/followed.ts';
import { goesBack } from './followed-route.ts';
import {
  addressingMechanisms,
  localBridge,
  type Mechanism,
  type MechanismId,
  reusedConnection,
  server,
  tunnel,
} from './mechanisms.ts';
import { TUNNEL_PARTS, type TunnelCrossing, tunnelCrossingOf } from './tunnel-crossing.ts';

export interface PacketModel {
  mechanisms: Mechanism[];
  /** The packet's passage through the VXLAN tunnel, or null if it does not enter one. */
  crossing: TunnelCrossing | null;
  /** The packet goes from the server to the caller. */
  isBack: boolean;
  /** The packet while it stays on one node, with the addresses that the step has replaced. */
  local: { after: PacketHeader; before?: PacketHeader } | null;
  failed: MechanismId | undefined;
  /** The mechanisms that the current step passes in turn. There are none unless the request is followed. */
  current: readonly MechanismId[];
}

export function packetModel(route: Route, followed: Followed | null): PacketModel {
  const reused = followed?.exchange.reused;
  const step = followed?.step.kind === 'recap' ? undefined : followed?.step;
  const isBack = step !== undefined && goesBack(step);
  // The route describes only a connection's first packet. A reply, or a packet on a reused one, has its step's hops.
  const laterPacketStep = isBack || reused ? (step ?? followed?.story.steps[0]) : undefined;
  const hops = laterPacketStep?.hops ?? route.attempt;
  const hasArrived = laterPacketStep !== undefined && laterPacketStep.kind !== 'drop';
  const crossing = tunnelCrossingOf(hops, route.drop?.hop, hasArrived);
  const bridge = hops.find(({ room, machine }) => room === 'bridge' && machine === route.entry);
  const meetsServer = isBack || hasArrived || hops.some(({ room }) => room === 'task' || room === 'app');
  const showsServer = meetsServer && route.task && (crossing || route.task.machine === route.entry);
  const mechanisms = [
    ...(reused ? [reusedConnection(reused)] : addressingMechanisms(route)),
    ...(crossing ? tunnel(crossing) : []),
    ...(!crossing && bridge ? [localBridge()] : []),
    ...(showsServer ? [server(route)] : []),
  ];
  const ids = mechanisms.map(({ id }) => id);
  // A failure is marked on the wire, or else at the last mechanism that the packet has reached.
  const lastReached = isBack ? 'entry' : ids.findLast((id) => id !== 'dns' || route.attempt.length === 0);
  const failedOffWire = route.drop || route.status === 'failed' ? lastReached : undefined;
  const failed = crossing?.loss ? 'wire' : failedOffWire;
  const isOnNode = route.drop?.segment !== 'to-entry';
  const local = bridge ? { after: bridge.after } : (isOnNode && (laterPacketStep ?? step)?.addresses) || null;
  return { mechanisms, crossing, isBack, local, failed, current: step ? mechanismsPassedIn(step, ids, failed) : [] };
}

const MECHANISM_OF_STEP: Partial<Record<StepKind, MechanismId>> = {
  lookup: 'dns',
  enter: 'entry',
  balance: 'balancer',
};

function mechanismsPassedIn(
  { kind }: RequestStep,
  ids: readonly MechanismId[],
  failed?: MechanismId,
): readonly MechanismId[] {
  const only = MECHANISM_OF_STEP[kind] ?? failed;
  if (only) return [only];
  if (ids.includes('unwrap')) return TUNNEL_PARTS;
  return ids.includes('bridge') ? ['bridge'] : ids.filter((id) => id !== 'dns').slice(-1);
}

/**
 * Returns the mechanism that the packet is at, at time `ms`. The middle one of three gets half of the step's time,
 * because a packet rests half-way in the other views too.
 */
export function mechanismAt(
  { current }: PacketModel,
  { startMs, endMs }: RequestStep,
  ms: number,
): MechanismId | undefined {
  const elapsed = Math.max(0, Math.min(1, (ms - startMs) / (endMs - startMs)));
  return current[Math.round(elapsed * (current.length - 1))];
}
