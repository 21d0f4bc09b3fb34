/** Finds and numbers the user's own requests that passed a load balancer, to tell them from background traffic. */
import { cached } from '../../../../lib/cached.ts';
import type { Micros } from '../../../../protocol/events.ts';
import type { FlowView } from '../../../../protocol/network-view.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';

export interface BalancedRequest {
  /** The id of the traced connection. */
  flow: number;
  at: Micros;
  /** Counts the requests to one service, from 1. */
  number: number;
  /** A `BalancerView.key`. */
  balancer: string;
  service: string;
  task: string;
  hasFailed: boolean;
  /** A server made it in order to answer another request. */
  isNested: boolean;
}

/** Returns true if the request failed. A kept-open connection that is closed mid-request does not count. */
export const hasFailed = ({ state, outcome, serverError, isBadAnswer }: FlowView): boolean =>
  serverError !== undefined || isBadAnswer || (state === 'failed' && !outcome.startsWith('closed'));

const cache = new WeakMap<readonly FlowView[], BalancedRequest[]>();

/** Oldest first. */
export const balancedRequestsOf = ({ network }: Snapshot): BalancedRequest[] =>
  network ? cached(cache, network.flows, findBalancedRequests) : [];

/** Returns the latest requests. A success does not push out the last failure. */
export function latestRequests(calls: readonly BalancedRequest[], limit = 2): BalancedRequest[] {
  const latest = calls.slice(-limit);
  const failure = calls.findLast((call) => call.hasFailed);
  return failure && !latest.includes(failure) ? latest.with(0, failure) : latest;
}

function findBalancedRequests(flows: readonly FlowView[]): BalancedRequest[] {
  const calls: BalancedRequest[] = [];
  for (const flow of flows.toSorted((a, b) => a.id - b.id)) {
    const hop = flow.hops.findLast(({ choice }) => choice !== undefined);
    if (hop?.ruleCode.code !== 'ipvs') continue;
    // A task's container is named SERVICE.SLOT.TASK_ID.
    const [service = '', , task = ''] = hop.ruleCode.container.split('.');
    calls.push({
      flow: flow.id,
      at: hop.at,
      number: calls.filter((call) => call.service === service).length + 1,
      balancer: `${hop.machine}/${hop.mark}`,
      service,
      task,
      hasFailed: hasFailed(flow),
      isNested: flow.within !== null,
    });
  }
  return calls;
}
