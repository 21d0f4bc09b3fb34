/**
 * Splits one exchange (a request and its answer) into steps such as lookup, load balancing, send and reply.
 * `request-steps.ts` picks those that are animated when the user follows a request. A hop's `room` is its network
 * stage.
 */
import type { Hop, PacketHeader } from '../../protocol/network-view.ts';
import type { Exchange, Instant, Party, Place, RequestStep, StepKind } from '../../protocol/request-story.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { isAnswered } from './commands.ts';
import { addressOf } from './names.ts';
import { type Route, routeOf } from './route.ts';

export type DraftStep = Omit<RequestStep, 'exchange' | 'explainsTunnel' | 'startMs' | 'endMs'>;

type TimedHop = Hop & Instant;
type Way = RequestStep['way'];

/** Returns all steps. `snapshot` is from the exchange's time, and names the tasks that a packet never reached. */
export function exchangeSteps(exchange: Exchange, snapshot: Snapshot): DraftStep[] {
  const hops: readonly TimedHop[] = exchange.flow.hops;
  const attempts = attemptsOf(hops.filter(({ way }) => way === 'out'));
  const out = exchange.reused
    ? [onOpenConnection(exchange, attempts.flat())]
    : attempts.map((stepHops) => attemptSteps(exchange, stepHops, snapshot));
  const last = out.at(-1)!;
  if (exchange.kind === 'lookup' || last.at(-1)?.kind === 'drop') return out.flat();
  const hopsBack = hops.filter(({ way }) => way === 'back');
  const back = returnStep(exchange, last, hopsBack);
  // The question of a handover or a poll was asked before, and is no part of this request.
  return exchange.kind === 'request' ? [...out.flat(), back] : [back];
}

/** Splits hops into attempts. A client retries with a name's next address, or with a SYN that is balanced anew. */
function attemptsOf(hops: readonly TimedHop[]): TimedHop[][] {
  const attempts: TimedHop[][] = [[]];
  for (const hop of hops) {
    if (hop.ruleCode.code === 'rebalance' || hop.ruleCode.code === 'next-address') attempts.push([]);
    attempts.at(-1)!.push(hop);
  }
  return attempts;
}

function draftStep(
  kind: StepKind,
  sender: Place,
  way: Way,
  hops: readonly TimedHop[],
  when: Instant,
  overrides: Partial<DraftStep>,
): DraftStep {
  const addressed = hops.filter(({ before }) => addressOf(before.src) !== '');
  return {
    kind,
    at: when.at,
    order: when.order,
    sender,
    receiver: null,
    way,
    isLost: false,
    network: null,
    tunnel: tunnelIn(hops),
    addresses: addressed[0] ? { before: addressed[0].before, after: addressed.at(-1)!.after } : null,
    hops,
    ...overrides,
  };
}

function tunnelIn(hops: readonly Hop[]): DraftStep['tunnel'] {
  for (const { ruleCode, encapsulation } of hops) {
    const rule = ruleCode.code === 'conntrack' ? ruleCode.rule : ruleCode;
    if (rule.code === 'tunnel' && encapsulation) return { ...encapsulation, from: rule.from, to: rule.to };
  }
  return null;
}

/** Returns the drop that a packet has not got past. Of its repetitions, that is the first. */
function finalDrop(hops: readonly TimedHop[]): TimedHop | undefined {
  const last = hops.findLast(({ result }) => result === 'dropped');
  return (
    last &&
    hops.find(({ result, room, machine }) => result === 'dropped' && room === last.room && machine === last.machine)
  );
}

/**
 * Cuts one attempt's hops into steps: DNS lookup, entry at a published port and load balancing, each if it happened,
 * and then the delivery or the drop.
 */
function attemptSteps(exchange: Exchange, hops: readonly TimedHop[], snapshot: Snapshot): DraftStep[] {
  const { caller, flow, began } = exchange;
  const route = routeOf(snapshot, { ...flow, state: 'out', hops });
  const { via, entry, delivery } = route;
  const receiver = (delivery && exchange.server) ?? receiverOf(route, snapshot);
  const ingress = via === 'mesh' ? (snapshot.network?.overlays.find((one) => one.ingress)?.name ?? null) : null;
  const network = ingress ?? hops.find((hop) => hop.room !== 'resolver' && hop.network)?.network ?? null;
  const steps: DraftStep[] = [];
  let position = caller;
  let nextHop = 0;
  // Turns the unused hops up to `index` into a step that moves the packet to `to`, or leaves it in place (null).
  const addStepUpTo = (index: number, kind: StepKind, to: Place | null, overrides: Partial<DraftStep>): void => {
    const stepHops = hops.slice(nextHop, index + 1);
    const when = stepHops.at(-1) ?? steps.at(-1) ?? began;
    steps.push(draftStep(kind, caller, to ? [position, to] : [position], stepHops, when, overrides));
    position = to ?? position;
    nextHop = index + 1;
  };
  const indexOfPassed = (room: Hop['room']): number =>
    hops.findIndex((hop) => hop.room === room && hop.result === 'passed');

  if (hops[0]?.answer) addStepUpTo(0, 'lookup', null, { network: hops[0].network ?? null });
  if (exchange.kind === 'lookup' && nextHop > 0) return steps;
  const port: Place | null = entry === null ? null : { is: 'port', machine: entry, port: flow.target.port };
  if (indexOfPassed('nat') >= 0 && port) addStepUpTo(indexOfPassed('nat'), 'enter', port, {});
  const balancing = Math.max(indexOfPassed('ipvs'), indexOfPassed('snat'));
  if (balancing >= 0)
    addStepUpTo(balancing, 'balance', { is: 'balancer', machine: hops[balancing]!.machine }, { receiver, network });
  if (delivery) {
    addStepUpTo(hops.length - 1, 'send', receiver, { receiver, network });
    return steps;
  }
  const drop = finalDrop(hops);
  const end = drop ?? hops.at(-1);
  const isLost = end?.room === 'wire';
  const destination = via === 'port' && flow.target.protocol !== 'icmp' ? port : receiver;
  const to = end ? placeOfDrop(end, destination, position) : null;
  addStepUpTo(drop ? hops.indexOf(drop) : hops.length - 1, 'drop', to, {
    receiver,
    network,
    isLost: isLost && to !== null,
  });
  return steps;
}

/** Returns where a packet was dropped, or was going when a wire lost it. Null if it has not left `from`. */
function placeOfDrop({ room, machine, ruleCode }: Hop, destination: Place | null, from: Place): Place | null {
  if (room === 'resolver' || room === 'client') return null;
  if (room === 'ipvs') return { is: 'balancer', machine };
  if (room === 'wire')
    return destination ?? ('to' in ruleCode && ruleCode.to ? { is: 'node', machine: ruleCode.to } : { is: 'internet' });
  if (machine === '') return { is: 'internet' };
  const hasLeftNode = !('machine' in from) || from.machine !== machine;
  if (hasLeftNode) return destination ?? { is: 'node', machine };
  return room === 'task' || room === 'app' || destination?.is === 'port' ? destination : null;
}

/** Returns where the packet was going: a container, the internet, a load balancer or a node. Null if unknown. */
function receiverOf({ task, via, entry, attempt, delivery }: Route, { tasks }: Snapshot): Place | null {
  if (task?.machine) {
    const [kind, id = ''] = task.ref.split(':');
    const row = tasks.find((one) => one.id === id);
    const container = kind === 'container' ? id : row?.containerId || null;
    return {
      is: 'container',
      ...task,
      machine: task.machine,
      container,
      service: row?.serviceId ?? null,
    } satisfies Party;
  }
  if (attempt.some(({ ruleCode }) => ruleCode.code === 'to-internet')) return { is: 'internet' };
  if (delivery) return { is: delivery.room === 'lb' ? 'balancer' : 'node', machine: delivery.machine };
  return via === 'port' && entry !== null ? { is: 'node', machine: entry } : null;
}

/** Returns the only step of a request on a reused connection, which needs no lookup and no load balancing. */
function onOpenConnection(exchange: Exchange, hops: readonly TimedHop[]): DraftStep[] {
  const { kind, caller, server, reused, delivered, began, flow } = exchange;
  const entry = hops.find(({ room }) => room === 'nat');
  const ports: Place[] = entry ? [{ is: 'port', machine: entry.machine, port: flow.target.port }] : [];
  const way: Way = [caller, ...ports, ...(server ? [server] : [])];
  const overrides = { receiver: server, network: reused!.network };
  if (delivered || kind !== 'request') {
    const addresses = { before: reused!.sent, after: reused!.received };
    return [draftStep('send', caller, way, hops, delivered ?? began, { ...overrides, addresses })];
  }
  const drop = finalDrop(hops);
  const stepHops = drop ? hops.slice(0, hops.indexOf(drop) + 1) : hops;
  const when = drop ?? exchange.ended ?? hops.at(-1) ?? began;
  return [draftStep('drop', caller, way, stepHops, when, { ...overrides, isLost: way.length > 1 })];
}

const swapped = ({ protocol, src, dst }: PacketHeader): PacketHeader => ({ protocol, src: dst, dst: src });

/** Returns the step of the answer, which takes the request's path in reverse. */
function returnStep(exchange: Exchange, out: readonly DraftStep[], hops: readonly TimedHop[]): DraftStep {
  const { kind, caller, ended, reused, began } = exchange;
  const arrival = out.at(-1)!;
  const [sender = caller, ...rest] = [caller, ...out.flatMap(({ way }) => way.slice(1))].reverse();
  const overrides: Partial<DraftStep> = {
    receiver: caller,
    network: arrival.network,
    ...(reused && { addresses: { before: swapped(reused.received), after: swapped(reused.sent) } }),
  };
  const answerKind = kind === 'handover' || kind === 'poll' ? kind : 'reply';
  if (ended && isAnswered(exchange)) return draftStep(answerKind, sender, [sender, ...rest], hops, ended, overrides);
  const drop = finalDrop(hops);
  if (drop) {
    const way: Way = drop.encapsulation ? [sender, ...rest.slice(0, 1)] : [sender, ...rest];
    return draftStep('drop', sender, way, hops.slice(0, hops.indexOf(drop) + 1), drop, { ...overrides, isLost: true });
  }
  // The question stays with a server that does not answer.
  const when = ended ?? { at: exchange.flow.endedAt ?? began.at, order: Number.MAX_SAFE_INTEGER };
  return draftStep('drop', caller, [sender], [], when, { receiver: sender, network: arrival.network });
}
