/**
 * Remembers the latest request or DNS lookup that the user typed, such as a `curl` or `nslookup`, so that the page can
 * describe it in a caption. This only observes, and changes no routing.
 */

import { deepEqual } from '../../../lib/deep-equal.ts';
import type { HopEnd } from '../../../protocol/connection-view.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { FlowOrigin, FlowView, Hop } from '../../../protocol/network-view.ts';
import { LOOKUP_FLOW, LOOP_GAP, type TypedRequest } from '../../../protocol/request-story.ts';
import type { AppResponse, ResolveResult } from '../../runtime/sockets.ts';
import { type Flow, isNotHttp, isReused } from './flow-state.ts';
import { EMPTY_HEADER, viewOf } from './packets.ts';
import { relayOf } from './relays.ts';
import { resolverRule } from './routing.ts';

const MAX_SERVERS = 100;

export interface TypedRequests {
  latest: TypedRequest | null;
  /** Tools such as ping look a name up before they open a flow to its address. */
  lookup: FlowView | null;
}

/**
 * Notes a request that the user typed. `outcome` is the answer, or else why there was none. Requests in quick
 * succession, as from a shell loop, add up to one `run`, whose `answers` are `[container, count, machine]`.
 */
export function noteTyped(typed: TypedRequests, flow: Flow, outcome: AppResponse | string, now: Micros): void {
  const { latest } = typed;
  const [isAnswered, status] = typeof outcome === 'string' ? [false, 0] : [true, outcome.status];
  const hasFailed = !isAnswered || status >= 500;
  const run: Run =
    latest && continues(latest, flow) ? latest.run : { since: flow.askedAt, count: 0, failed: 0, answers: [] };
  const relay = isAnswered ? relayOf(flow, status) : undefined;
  // If proxies relayed the request, the last container in `relay` has answered it.
  const server = hasFailed ? undefined : (relay?.at(-1) ?? flow.ends?.to);
  const ref = { flow: flow.id, sentAt: flow.askedAt };
  const skipsBalancer = isReused(flow) && flow.ipvs !== null;
  typed.latest = {
    ref,
    endedAt: now,
    flow: {
      ...viewOf(flow, isAnswered ? 'answered' : String(outcome)),
      state: isAnswered ? 'done' : 'failed',
      hops: [...earlierLookup(typed, flow), ...flow.hops],
    },
    caller: flow.ends?.from?.container ?? null,
    status,
    ...(isAnswered && isNotHttp(flow, status) && { isNotHttp: true as const }),
    ...(relay && { relay }),
    ...(skipsBalancer && { skipsBalancer }),
    ...(flow.hello &&
      typeof outcome !== 'string' && { handshake: { hello: flow.hello, certificate: outcome.certificate } }),
    run: {
      ...run,
      count: run.count + 1,
      ...(skipsBalancer && run.count > 0 && { reused: (run.reused ?? 0) + 1 }),
      ...(hasFailed && { failed: run.failed + 1, lastFailed: ref }),
      ...(server && { answers: withAnswer(run.answers, server) }),
      ...(server && relay && { relayed: withProxies(run.relayed, relay.slice(0, -1)) }),
    },
  };
}

type Run = TypedRequest['run'];

function withAnswer(answers: Run['answers'], { container, machine }: HopEnd): Run['answers'] {
  const known = answers.find(([name, , node]) => name === container && node === machine);
  if (known) return answers.map((one) => (one === known ? [container, known[1] + 1, machine] : one));
  return answers.length < MAX_SERVERS ? [...answers, [container, 1, machine]] : answers;
}

function withProxies(relayed: Run['relayed'], passed: readonly HopEnd[]): NonNullable<Run['relayed']> {
  const { count = 0, proxies = [] } = relayed ?? {};
  const added = passed.filter(
    ({ container, machine }) => !proxies.some((one) => one.container === container && one.machine === machine),
  );
  return { count: count + 1, proxies: [...proxies, ...added].slice(0, MAX_SERVERS) };
}

/**
 * Returns true if the flow continues the loop of the latest request. A loop may go round the nodes, but stays with one
 * port, or in a container with one name.
 */
function continues({ ref, endedAt, flow: last }: TypedRequest, { origin, target, askedAt }: Flow): boolean {
  if (ref.flow === LOOKUP_FLOW || askedAt - endedAt > LOOP_GAP || !deepEqual(origin, last.origin)) return false;
  const isSameHost = target.host === last.target.host || (origin.kind !== 'container' && target.protocol !== 'icmp');
  return isSameHost && target.port === last.target.port;
}

/** Returns the resolver hop of a lookup by which the flow's client has just learned the address it dials, if any. */
export function earlierLookup({ lookup, latest }: TypedRequests, flow: Flow): readonly Hop[] {
  const isFresh = latest !== null && flow.openedAt - latest.endedAt <= LOOP_GAP;
  const isSameClient = isFresh && flow.origin.kind === 'container' && deepEqual(lookup?.origin, flow.origin);
  return isSameClient && lookup?.hops[0]?.answer?.includes(flow.target.host) ? lookup.hops : [];
}

/** A lookup sends no packet through the engine, so it is noted as a flow with the resolver as its only hop. */
export function noteLookup(
  typed: TypedRequests,
  origin: Exclude<FlowOrigin, { kind: 'outside' }>,
  caller: string | null,
  answer: ResolveResult,
  at: Micros,
): FlowView {
  const ruleCode = answer.ok
    ? resolverRule(answer.name, answer)
    : ({ code: 'dns-unknown', name: answer.name } as const);
  const hop: Hop = {
    flow: LOOKUP_FLOW,
    step: 0,
    at,
    way: 'out',
    machine: origin.machine,
    room: 'resolver',
    ruleCode,
    before: EMPTY_HEADER,
    after: EMPTY_HEADER,
    event: 0,
    ...(answer.ok
      ? { result: 'passed', answer: answer.addresses, ...(answer.network !== null && { network: answer.network }) }
      : { result: 'dropped', reason: 'name not found' }),
  };
  const flow: FlowView = {
    id: LOOKUP_FLOW,
    origin,
    target: { host: answer.name, port: 53, protocol: 'udp' },
    within: null,
    openedAt: at,
    endedAt: at,
    state: answer.ok ? 'done' : 'failed',
    hops: [hop],
    outcome: answer.ok ? 'answered' : 'name not found',
  };
  const run = { since: at, count: 1, failed: Number(!answer.ok), answers: [] };
  typed.lookup = flow;
  typed.latest = { ref: { flow: LOOKUP_FLOW, sentAt: at }, endedAt: at, flow, caller, status: 0, run };
  return flow;
}
