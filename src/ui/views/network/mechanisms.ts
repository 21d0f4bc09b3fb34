/**
 * Describes the mechanisms that a packet meets, from the DNS lookup to the task, each with its real addresses. They are
 * the labels of the packet diagram. A route's `attempt` holds the hops of its packet on the way out. A function returns
 * null if the packet skipped its mechanism. A hop's `room` is its network stage: `nat` (a published port), `ipvs` (the
 * load balancer) or `snat` (its rewrite of the source). The id `entry` is the label for how the packet gets in.
 */

import { t } from '@lingui/core/macro';
import { addressOf } from '../../../diagnosis/requests/names.ts';
import type { Route } from '../../../diagnosis/requests/route.ts';
import { isIntroduced } from '../../../diagnosis/words/introduced-terms.ts';
import type { Hop } from '../../../protocol/network-view.ts';
import type { Exchange } from '../../../protocol/request-story.ts';
import { TUNNEL_PARTS, type TunnelCrossing } from './tunnel-crossing.ts';

export type MechanismId = 'dns' | 'entry' | 'balancer' | 'bridge' | 'wrap' | 'wire' | 'unwrap' | 'task';

export interface Mechanism {
  id: MechanismId;
  title: string;
  /** One name or address is turned into others. */
  change?: { from: string; to: readonly string[]; isError?: boolean };
  /** A tooltip with a detail that the captions leave out. */
  hint?: string;
}

/** Returns the mechanisms that have given a new connection its destination. */
export const addressingMechanisms = (route: Route): Mechanism[] =>
  [lookup(route), entryMechanism(route), balancer(route)].filter((one) => one !== null);

export function reusedConnection({ sent, received }: NonNullable<Exchange['reused']>): Mechanism {
  return {
    id: 'entry',
    title: t`Reused connection`,
    ...(sent.dst !== received.dst && { change: { from: sent.dst, to: [received.dst] } }),
  };
}

function lookup({ flow, lookup: hop, attempt }: Route): Mechanism | null {
  const from = hop && 'name' in hop.ruleCode ? hop.ruleCode.name : flow.target.host;
  const isError = hop?.result === 'dropped';
  // Without a DNS answer, the packet's destination stands in. If that is the name itself, nothing was looked up.
  const to = isError ? [t`not found`] : (hop?.answer ?? [addressOf(attempt[0]?.after.dst ?? '')]);
  return to[0] === from ? null : { id: 'dns', title: 'DNS', change: { from, to, isError } };
}

const isRefusal = ({ reason }: Hop): boolean => reason === 'port not published' || reason === 'connection refused';

/** Describes how the packet enters: by routing (if no node handles it), a virtual IP or a published port. */
function entryMechanism({ flow, via, entry: entryNode, attempt, drop, service }: Route): Mechanism | null {
  const [client] = attempt;
  if (!client) return null;
  const { host, port, protocol } = flow.target;
  const address = addressOf(client.after.dst) || host;
  const isUnrouted = client.result === 'dropped';
  if (entryNode === null)
    return {
      id: 'entry',
      title: t`Routing`,
      change: { from: address, to: [isUnrouted ? t`no route` : t`default route`], isError: isUnrouted },
    };
  if (via === 'vip')
    return {
      id: 'entry',
      title: t`Virtual IP (VIP)`,
      change: { from: address, to: [service?.name ?? host] },
      hint: t`One stable address for the whole service. The client's own node handles it.`,
    };
  if (via === 'direct' || protocol === 'icmp') return null;
  const nat = attempt.find(({ room, result }) => room === 'nat' && result === 'passed');
  const failure = drop && (isRefusal(drop.hop) ? t`refused` : t`no reply`);
  // Shows where the port leads: to the rewritten address, or else to the failure, or else to the node itself.
  const result = nat?.after.dst ?? failure ?? entryNode;
  return {
    id: 'entry',
    title: t`Published port`,
    change: { from: `${address}:${port}`, to: [result], isError: !nat && drop !== null },
  };
}

function balancer({ attempt, balancing }: Route): Mechanism | null {
  const ipvs = attempt.find(({ room }) => room === 'ipvs');
  if (!ipvs) return null;
  const isError = balancing?.choice === undefined;
  return {
    id: 'balancer',
    title: t`Load balancer (IPVS)`,
    change: {
      from: addressOf(ipvs.before.dst),
      to: [isError ? t`No task to choose` : addressOf(ipvs.after.dst)],
      isError,
    },
  };
}

export const localBridge = (): Mechanism => ({ id: 'bridge', title: t`Local bridge` });

export function tunnel({ outer: { network, vni }, reached }: TunnelCrossing): Mechanism[] {
  const hint = t`The real network routes by the nodes' addresses on the outside. VNI ${vni} stands for the overlay network “${network}”.`;
  const parts: Mechanism[] = [
    { id: 'wrap', title: t`Wrap` },
    { id: 'wire', title: isIntroduced('vxlan') ? t`VXLAN tunnel` : t`Tunnel`, hint },
    { id: 'unwrap', title: t`Unwrap` },
  ];
  return parts.slice(0, TUNNEL_PARTS.indexOf(reached) + 1);
}

export function server({ task, attempt }: Route): Mechanism {
  const snat = attempt.find(({ room }) => room === 'snat');
  const source = addressOf(snat?.after.src ?? '');
  const balancer = snat?.machine ?? '';
  return {
    id: 'task',
    title: task?.ref.startsWith('task:') ? t`Task` : t`Container`,
    hint:
      snat &&
      t`It sees ${source}, the load balancer on ${balancer}, as its client: source network address translation (SNAT).`,
  };
}
