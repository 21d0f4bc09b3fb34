/**
 * Turns the recorded hops of one exchange (a request and its answer) into the steps of an animation. A `curl` to a port
 * of the routing mesh gives `enter`, `balance`, `send` and `reply`. `request-steps.ts` picks the steps that are shown.
 *
 *   hop     a packet's passage through one network stage, its `room`: `resolver` (DNS), `nat` (a published port),
 *           `ipvs` and `snat` (a load balancer), `wire` (between hosts), `task` and `app` (a container, its program)
 *   place   a point on the drawn path, such as a container, a port or a load balancer
 *   way     on a hop, its direction (`out` or `back`). A step's `way` is a `Path`: the places that the packet visits
 */
import type { Hop, PacketHeader } from '../../protocol/network-view.ts';
import type { Exchange, Instant, Party, Place, RequestStep, StepKind } from '../../protocol/request-story.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { isAnswered } from './commands.ts';
import { addressOf } from './names.ts';
import { type Route, routeOf } from './route.ts';

/** A step without the fields that `request-steps.ts` adds, such as its time on screen. */
export type DraftStep = Omit<RequestStep, 'exchange' | 'explainsTunnel' | 'startMs' | 'endMs'>;

type TimedHop = Hop & Instant;
type Path = RequestStep['way'];

/** Returns all steps. `snapshot` is from the exchange's time, and names the tasks that a packet never reached. */
export function exchangeSteps(exchange: Exchange, snapshot: Snapshot): DraftStep[] {
  const hops: readonly TimedHop[] = exchange.flow.hops;
  const attempts = attemptsOf(hops.filter(({ way }) => way === 'out'));
  const stepsByAttempt = exchange.reused
    ? [reusedConnectionSteps(exchange, attempts.flat())]
    : attempts.map((attemptHops) => attemptSteps(exchange, attemptHops, snapshot));
  const lastAttempt = stepsByAttempt.at(-1)!;
  if (exchange.kind === 'lookup' || lastAttempt.at(-1)?.kind === 'drop') return stepsByAttempt.flat();
  const hopsBack = hops.filter(({ way }) => way === 'back');
  const answer = returnStep(exchange, lastAttempt, hopsBack);
  // A handover (as of a blocking pop) or a poll shows only its answer, because the user's request did not ask for it.
  return exchange.kind === 'request' ? [...stepsByAttempt.flat(), answer] : [answer];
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

/** Builds a step that ends at `when`. Its tunnel and its addresses are read from `hops`, unless overridden. */
function draftStep(
  kind: StepKind,
  sender: Place,
  path: Path,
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
    way: path,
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

/** Returns the first drop at the stage and host of the last one, so that retransmissions are left out. */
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
  const ingressName = via === 'mesh' ? snapshot.network?.overlays.find(({ ingress }) => ingress)?.name : undefined;
  const network = ingressName ?? hops.find((hop) => hop.room !== 'resolver' && hop.network)?.network ?? null;
  const steps: DraftStep[] = [];
  let packetPlace = caller;
  let firstUnusedHop = 0;
  // Turns the hops from `firstUnusedHop` to `index` into a step from `packetPlace` to `to` (null: the packet stays).
  // It then advances both variables, so that the next step begins where this one ends.
  const addStepUpTo = (index: number, kind: StepKind, to: Place | null, overrides: Partial<DraftStep>): void => {
    const stepHops = hops.slice(firstUnusedHop, index + 1);
    const when = stepHops.at(-1) ?? steps.at(-1) ?? began;
    steps.push(draftStep(kind, caller, to ? [packetPlace, to] : [packetPlace], stepHops, when, overrides));
    packetPlace = to ?? packetPlace;
    firstUnusedHop = index + 1;
  };
  const indexOfPassed = (room: Hop['room']): number =>
    hops.findIndex((hop) => hop.room === room && hop.result === 'passed');

  // Only a DNS hop has an `answer`.
  if (hops[0]?.answer) addStepUpTo(0, 'lookup', null, { network: hops[0].network ?? null });
  if (exchange.kind === 'lookup' && firstUnusedHop > 0) return steps;

  const port: Place | null = entry === null ? null : { is: 'port', machine: entry, port: flow.target.port };
  const portIndex = indexOfPassed('nat');
  if (portIndex >= 0 && port) addStepUpTo(portIndex, 'enter', port, {});

  const balancerIndex = Math.max(indexOfPassed('ipvs'), indexOfPassed('snat'));
  if (balancerIndex >= 0) {
    const balancer: Place = { is: 'balancer', machine: hops[balancerIndex]!.machine };
    addStepUpTo(balancerIndex, 'balance', balancer, { receiver, network });
  }

  if (delivery) {
    addStepUpTo(hops.length - 1, 'send', receiver, { receiver, network });
    return steps;
  }

  // The packet never arrived, so the attempt ends at its drop, or else at its last hop.
  const drop = finalDrop(hops);
  const endHop = drop ?? hops.at(-1);
  const endIndex = drop ? hops.indexOf(drop) : hops.length - 1;
  const destination = via === 'port' && flow.target.protocol !== 'icmp' ? port : receiver;
  const dropPlace = endHop ? placeOfDrop(endHop, destination, packetPlace) : null;
  const isLost = endHop?.room === 'wire' && dropPlace !== null;
  addStepUpTo(endIndex, 'drop', dropPlace, { receiver, network, isLost });
  return steps;
}

/** Returns where a packet was dropped, or was going when a wire lost it. Null if it has not left `from`. */
function placeOfDrop({ room, machine, ruleCode }: Hop, destination: Place | null, from: Place): Place | null {
  if (room === 'resolver' || room === 'client') return null;
  if (room === 'ipvs') return { is: 'balancer', machine };
  if (room === 'wire')
    return destination ?? ('to' in ruleCode && ruleCode.to ? { is: 'node', machine: ruleCode.to } : { is: 'internet' });
  // A hop outside the cluster has no machine.
  if (machine === '') return { is: 'internet' };
  const hasLeftNode = !('machine' in from) || from.machine !== machine;
  if (hasLeftNode) return destination ?? { is: 'node', machine };
  return room === 'task' || room === 'app' || destination?.is === 'port' ? destination : null;
}

/** Returns where the packet was going: a container, the internet, a load balancer or a node. Null if unknown. */
function receiverOf({ task, via, entry, attempt, delivery }: Route, { tasks }: Snapshot): Place | null {
  if (task?.machine) {
    // `ref` is `task:ID`, or `container:ID` for a standalone container.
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
function reusedConnectionSteps(exchange: Exchange, hops: readonly TimedHop[]): DraftStep[] {
  const { kind, caller, server, reused, delivered, began, flow } = exchange;
  const entry = hops.find(({ room }) => room === 'nat');
  const ports: Place[] = entry ? [{ is: 'port', machine: entry.machine, port: flow.target.port }] : [];
  const path: Path = [caller, ...ports, ...(server ? [server] : [])];
  const overrides = { receiver: server, network: reused!.network };
  if (delivered || kind !== 'request') {
    const addresses = { before: reused!.sent, after: reused!.received };
    return [draftStep('send', caller, path, hops, delivered ?? began, { ...overrides, addresses })];
  }
  const drop = finalDrop(hops);
  const stepHops = drop ? hops.slice(0, hops.indexOf(drop) + 1) : hops;
  const when = drop ?? exchange.ended ?? hops.at(-1) ?? began;
  return [draftStep('drop', caller, path, stepHops, when, { ...overrides, isLost: path.length > 1 })];
}

const swapped = ({ protocol, src, dst }: PacketHeader): PacketHeader => ({ protocol, src: dst, dst: src });

/** Returns the answer's step, which takes the request's path in reverse, or a `drop` if no answer arrived. */
function returnStep(exchange: Exchange, outbound: readonly DraftStep[], hops: readonly TimedHop[]): DraftStep {
  const { kind, caller, ended, reused, began } = exchange;
  const arrival = outbound.at(-1)!;
  // Each step begins where the previous one ended, so its first place is skipped.
  const [sender = caller, ...pathBack] = [caller, ...outbound.flatMap(({ way: path }) => path.slice(1))].reverse();
  const overrides: Partial<DraftStep> = {
    receiver: caller,
    network: arrival.network,
    ...(reused && { addresses: { before: swapped(reused.received), after: swapped(reused.sent) } }),
  };
  const answerKind = kind === 'handover' || kind === 'poll' ? kind : 'reply';
  if (ended && isAnswered(exchange))
    return draftStep(answerKind, sender, [sender, ...pathBack], hops, ended, overrides);
  const drop = finalDrop(hops);
  if (drop) {
    // An answer that was dropped in a VXLAN tunnel is shown as lost on the first leg of its way back.
    const path: Path = drop.encapsulation ? [sender, ...pathBack.slice(0, 1)] : [sender, ...pathBack];
    return draftStep('drop', sender, path, hops.slice(0, hops.indexOf(drop) + 1), drop, { ...overrides, isLost: true });
  }
  // No answer came and none was dropped, so the packet stays at the server. An unfinished exchange sorts last.
  const when = ended ?? { at: exchange.flow.endedAt ?? began.at, order: Number.MAX_SAFE_INTEGER };
  return draftStep('drop', caller, [sender], [], when, { receiver: sender, network: arrival.network });
}
