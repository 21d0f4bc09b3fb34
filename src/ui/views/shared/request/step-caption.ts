/**
 * Writes the caption for each step of a request that the user follows. `Followed` holds the current `step`, its
 * `exchange` (one call and its reply) and the `story`: all steps and exchanges, of which 0 is the user's own request.
 */

import { plural, t } from '@lingui/core/macro';
import { i18n } from '#i18n';
import {
  failsHandshake,
  isAnswered,
  isProbe,
  isPush,
  isRejected,
  isWrite,
} from '../../../../diagnosis/requests/commands.ts';
import { routeOf } from '../../../../diagnosis/requests/route.ts';
import { isIntroduced } from '../../../../diagnosis/words/introduced-terms.ts';
import { containerTitle } from '../../../../diagnosis/words/names.ts';
import { type CaptionText, captionLines, duration, shortList } from '../../../../diagnosis/words/wording.ts';
import { numberText } from '../../../../lib/number-text.ts';
import type { Micros } from '../../../../protocol/events.ts';
import type { Hop } from '../../../../protocol/network-view.ts';
import type { Exchange, Handshake, Place, RequestStep } from '../../../../protocol/request-story.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { type Followed, followedAt } from '../../../state/followed.ts';
import { shortener } from '../task-names.ts';
import { addressWithOwner, endName, hostName, nameWithNode, proxyList, relayText } from './request-names.ts';
import { badAnswerText, dropText, keptConnectionText, routeText } from './route-text.ts';
import { answerText, droppingHop, isInferred, lookupOf, placeName } from './step-labels.ts';

/** The owners of more addresses would not fit a caption. */
const MAX_NAMED_OWNERS = 3;

export function stepCaption(followed: Followed, snapshot: Snapshot): CaptionText {
  const { step } = followed;
  const [sender, receiver] = endsOf(followed, snapshot);
  switch (step.kind) {
    case 'enter':
      return enterText(followed, snapshot);
    case 'lookup':
      return lookupText(sender, step.hops[0]!, snapshot);
    case 'balance':
      return balanceText(followed, receiver);
    case 'send':
      return sendText(followed, snapshot);
    case 'reply':
      return replyText(followed, sender, receiver);
    case 'handover':
      return captionLines(
        t`${receiver} takes the item from ${sender}.`,
        hasWaited(followed)
          ? t`The item has waited in the queue for its turn.`
          : t`It was waiting for one, on a connection that it keeps open.`,
      );
    case 'poll':
      return captionLines(
        t`${receiver} reads the change from ${sender}.`,
        t`It keeps repeating its query, and now gets a new answer.`,
      );
    case 'drop':
      return { ...captionLines(dropHeadline(followed, snapshot), reasonText(followed, snapshot)), isAlarming: true };
    case 'recap':
      return recapText(followed, snapshot);
  }
}

/** Returns true if the item was taken later than it was put into the queue. */
const hasWaited = ({ story, exchange: { cause, began } }: Followed): boolean =>
  began.at > (story.exchanges[cause ?? 0]!.delivered?.at ?? began.at);

/** Names a sender or receiver for a caption, which has more space than the packet's label. */
function captionName(place: Place, snapshot: Snapshot): string {
  const name = placeName(place, snapshot);
  return place.is === 'container' ? endName({ ...place, name }) : name;
}

const endsOf = ({ step: { sender, receiver }, exchange }: Followed, snapshot: Snapshot): [string, string] => [
  captionName(sender, snapshot),
  receiver ? captionName(receiver, snapshot) : hostName(snapshot, exchange.flow),
];

/** Formats a span to one decimal: in milliseconds below a second, and otherwise as a `duration`. */
const spanText = (span: Micros): string =>
  span < 1e6
    ? `${numberText(Math.round(span / 100) / 10, i18n.locale)}\u00a0ms`
    : duration(Math.round(span / 1e5) / 10);

/** Says so if the step begins a new attempt. */
function retryText({ step, exchange }: Followed): string {
  const code = step.hops[0]?.ruleCode.code;
  const delay = spanText(step.at - exchange.began.at);
  if (code === 'next-address') return t`After ${delay}, the caller tries the name's next address.`;
  return code === 'rebalance'
    ? t`TCP has kept retrying. After ${delay}, the first task is no longer in the rotation.`
    : '';
}

function enterText(followed: Followed, snapshot: Snapshot): CaptionText {
  const { step, exchange } = followed;
  const { port } = exchange.flow.target;
  const node = step.hops.at(-1)!.machine;
  const mechanism =
    routeOf(snapshot, { ...exchange.flow, hops: step.hops }).via === 'mesh'
      ? t`The routing mesh opens a published port on every node.`
      : t`This port leads straight to one container, without the routing mesh.`;
  return captionLines(t`The request enters at ${node}, on port ${port}.`, retryText(followed) || mechanism);
}

export function lookupText(caller: string, hop: Hop, snapshot: Snapshot): CaptionText {
  const { name, isVip, ...lookup } = lookupOf(hop, snapshot);
  const { answer = [], machine } = hop;
  const addresses =
    isVip || answer.length > MAX_NAMED_OWNERS
      ? lookup.addresses
      : answer.map((address) => addressWithOwner(snapshot, address, machine)).join(', ');
  const lead = t`${caller} looks up the name ${name}.`;
  if (isVip && hop.answer!.length > 1)
    return captionLines(lead, t`Several services share that name, so Docker's DNS answers with ${addresses}.`);
  if (isVip) return captionLines(lead, t`Docker's DNS answers with ${addresses}, the service's virtual IP (VIP).`);
  return hop.network === undefined
    ? captionLines(lead, t`It is no name of Docker's, so the host's DNS server answers: ${addresses}.`)
    : captionLines(
        lead,
        t`Docker's DNS answers without a virtual IP, with the address of each container: ${addresses}.`,
      );
}

function balanceText(followed: Followed, task: string): CaptionText {
  const { machine: node, candidates = [] } = followed.step.hops.find((hop) => hop.candidates)!;
  const count = candidates.filter(({ weight }) => weight > 0).length;
  const turns = plural(count, {
    one: 'It knows no other task that takes requests for this service.',
    other: 'It gives each new connection to the next of # tasks.',
  });
  return captionLines(t`The load balancer on ${node} picks ${task}.`, retryText(followed) || turns);
}

/**
 * Describes a call by the first that fits: the user's own request, a proxy's rule, an inferred call, a push to a queue,
 * a write, or a plain call.
 */
function sendText(followed: Followed, snapshot: Snapshot): CaptionText {
  const { step, exchange, story } = followed;
  const [sender, receiver] = endsOf(followed, snapshot);
  const { host } = exchange.flow.target;
  if (step.receiver?.is === 'internet') return captionLines(t`The request leaves the cluster for ${host}.`);
  if (step.receiver?.is === 'balancer')
    return captionLines(
      t`The ping ends at the load balancer.`,
      t`It answers for the virtual IP, so this says nothing about the tasks.`,
    );
  const way = retryText(followed) || cpuText(exchange) || transportText(followed);
  if (step.exchange === 0)
    return captionLines(t`The request reaches ${receiver}.`, skipsBalancer(exchange) ? keptConnectionText() : '', way);
  if (exchange.rule) return captionLines(t`${sender} calls ${receiver}.`, ruleText(exchange.rule), way);
  if (isInferred(exchange, snapshot))
    return captionLines(t`${sender} calls ${receiver}.`, t`This call is inferred from the service's definition.`, way);
  const isDone = isAnswered(exchange) && !isRejected(exchange);
  const isTakenByWorker = story.exchanges.some(({ cause }) => cause === step.exchange);
  if (isDone && isPush(exchange) && (isTakenByWorker || hasOtherCaller(exchange, snapshot))) {
    return captionLines(
      t`${sender} puts an item into a queue in ${receiver}.`,
      isTakenByWorker ? way : t`No worker was waiting for it.`,
    );
  }
  const isStored = isDone && (isWrite(exchange) || isPush(exchange)) && exchange.ended?.status === 0;
  if (isStored) return captionLines(t`${sender} writes to ${receiver}.`, way);
  const before = story.steps[story.steps.indexOf(step) - 1];
  const isRepeated =
    before?.kind === 'send' &&
    before.receiver &&
    captionName(before.sender, snapshot) === sender &&
    captionName(before.receiver, snapshot) === receiver;
  return captionLines(isRepeated ? t`${sender} calls ${receiver} again.` : t`${sender} calls ${receiver}.`, way);
}

const skipsBalancer = ({ reused, flow }: Exchange): boolean =>
  reused !== null && flow.hops.some(({ room }) => room === 'ipvs');

/** Traefik quotes with backticks, which would end the caption's code span. */
const asCode = (rule: string): string => rule.replaceAll('`', '"');

function ruleText(ruleSource: string): string {
  const rule = asCode(ruleSource);
  return t`The proxy's rule \`${rule}\` has matched.`;
}

/** Returns true if another service uses the same server. A list that only one service uses is no queue. */
function hasOtherCaller({ caller, server }: Exchange, { network }: Snapshot): boolean {
  const [callerId, serverId] = [caller, server].map((one) => one?.is === 'container' && (one.service ?? one.container));
  return (network?.connections ?? []).some(
    ({ from, to }) => to?.id === serverId && from?.kind === 'service' && from.id !== callerId,
  );
}

function cpuText({ cpu }: Exchange): string {
  if (!cpu?.isDone) return '';
  const waited = spanText(cpu.waited);
  const computed = spanText(cpu.computed);
  return cpu.waited > 0
    ? t`It waits ${waited} in the queue, and takes ${computed} to compute.`
    : t`It finds no queue, and takes ${computed} to compute.`;
}

/**
 * Names the server whose CPU took most of an exchange's time, which may be that of a nested call. It is empty if
 * finished work on a CPU explains less than half of that time.
 */
function delayText(exchanges: readonly Exchange[], index: number, snapshot: Snapshot): string {
  const isPartOfExchange = (at: number | null): boolean =>
    at === index || (at !== null && exchanges[at]!.kind === 'request' && isPartOfExchange(exchanges[at]!.cause));
  const cpuTimeOf = ({ cpu }: Exchange): Micros => (cpu ? cpu.waited + cpu.computed : 0);
  const involved = exchanges.filter((_, at) => isPartOfExchange(at));
  const { cpu, server } = involved.reduce((a, b) => (cpuTimeOf(b) > cpuTimeOf(a) ? b : a));
  const { began, ended, flow } = exchanges[index]!;
  if (!cpu || !server) return '';
  const took = (ended?.at ?? flow.endedAt ?? Infinity) - began.at;
  if (cpu.isDone && involved.reduce((total, one) => total + cpuTimeOf(one), 0) < took / 2) return '';
  const name = captionName(server, snapshot);
  const waited = spanText(cpu.waited);
  const computed = spanText(cpu.computed);
  if (cpu.waited === 0) return t`${name} computed for ${computed}.`;
  return cpu.computed > 0
    ? t`It waited ${waited} in the queue of ${name}, which then computed for ${computed}.`
    : t`${name} is overloaded: after ${waited}, the request was still in its queue.`;
}

function transportText({ step }: Followed): string {
  const { tunnel, network, receiver, explainsTunnel } = step;
  if (droppingHop(step)?.reason === 'overloaded') return t`The queue was full at first, so TCP tried again.`;
  if (droppingHop(step)) return t`A packet was lost on the way, and TCP sent it again.`;
  if (network === null) return t`It uses no overlay network.`;
  if (!tunnel) {
    const node = receiver && 'machine' in receiver ? receiver.machine : '';
    return t`It stays on ${node}, within the network ${network}.`;
  }
  const { from, to } = tunnel;
  if (!explainsTunnel || !isIntroduced('vxlan'))
    return t`The overlay network ${network} carries it from ${from} to ${to}.`;
  return tunnel.encrypted
    ? t`On the overlay network ${network}, ${from} wraps (VXLAN) and encrypts the packet for ${to}.`
    : t`On the overlay network ${network}, ${from} wraps the packet (VXLAN), and ${to} unwraps it.`;
}

export function handshakeText({ certificate }: Handshake, server: string): CaptionText {
  const reason = certificate ? t`The client does not accept its certificate.` : t`It does not speak TLS on this port.`;
  return { ...captionLines(t`The TLS handshake with ${server} fails.`, reason), isAlarming: true };
}

export const notHttpText = (server: string): CaptionText => ({
  ...captionLines(
    t`${server} does not speak HTTP on this port.`,
    t`The network works, but this server needs its own client.`,
  ),
  isAlarming: true,
});

function replyText({ step, exchange }: Followed, sender: string, receiver: string): CaptionText {
  if (failsHandshake(exchange)) return handshakeText(exchange.handshake!, sender);
  if (exchange.isNotHttp) return notHttpText(sender);
  if (isProbe(exchange)) return captionLines(t`${sender} accepted the connection.`, t`Its port is open.`);
  const answer = answerText(exchange);
  const back = step.exchange === 0 ? t`The reply takes the same way back.` : t`${receiver} gets this error.`;
  if (exchange.flow.isBadAnswer)
    return {
      ...captionLines(t`${sender} answers with ${answer}.`, t`That is not the page that the visitor expected.`),
      isAlarming: true,
    };
  if (isRejected(exchange))
    return {
      ...captionLines(
        exchange.ended?.status ? t`${sender} answers with ${answer}.` : t`${sender} answers with an error.`,
        back,
      ),
      isAlarming: true,
    };
  if (step.sender.is !== 'container') return captionLines(back);
  return captionLines(exchange.ended?.status ? t`${sender} answers with ${answer}.` : t`${sender} answers.`, back);
}

function dropHeadline(followed: Followed, snapshot: Snapshot): string {
  const [sender, receiver] = endsOf(followed, snapshot);
  const drop = droppingHop(followed.step);
  if (!drop) return t`No answer comes from ${receiver}.`;
  if (drop.reason === 'overloaded') return t`The queue of ${receiver} is full.`;
  if (drop.room === 'resolver') return t`${sender} gets no address for ${receiver}.`;
  if (drop.way === 'back') return t`The reply of ${sender} is lost.`;
  return followed.step.isLost ? t`The packet for ${receiver} is lost.` : t`The call to ${receiver} fails.`;
}

function reasonText({ story, step, exchange: { flow, server } }: Followed, snapshot: Snapshot): string {
  const drop = droppingHop(step);
  const hops = drop ? flow.hops.filter((hop) => hop.step <= drop.step) : flow.hops;
  const route = routeOf(snapshot, { ...flow, hops });
  const known = { ...route, task: route.task ?? server };
  if (drop) return dropText(snapshot, known, drop);
  const delay = delayText(story.exchanges, step.exchange, snapshot);
  if (delay) return delay;
  return route.status === 'pending' ? t`The caller is still waiting.` : routeText(snapshot, known).explanation;
}

/**
 * Sums up the whole request at its last step: who answered and how fast, and then the most notable of a delay, failed
 * nested calls, the other services involved, and the route. `relay` lists the proxies and the final server.
 */
function recapText({ story }: Followed, snapshot: Snapshot): CaptionText {
  const { steps, exchanges, isCut } = story;
  const request = exchanges[0]!;
  const { ended, began, server, flow } = request;
  const isFailure = ({ kind, exchange }: RequestStep): boolean => kind === 'drop' && !isAnswered(exchanges[exchange]!);
  const failedIndex = steps.findIndex(isFailure);
  const failure = failedIndex < 0 ? null : followedAt(story, failedIndex);
  const reason = failure ? reasonText(failure, snapshot) : '';
  if (!ended || ended.failure)
    return {
      ...captionLines(flow.state === 'failed' ? t`The request failed.` : t`No answer yet.`, reason),
      isAlarming: true,
    };
  if (request.kind === 'lookup') return stepCaption(followedAt(story, 0), snapshot);
  // It was answered: the lead names the final server, behind any proxies.
  const { relay } = request;
  const firstServer = server ? captionName(server, snapshot) : hostName(snapshot, flow);
  const relayed = (relay ?? []).map((one) => containerTitle(one, shortener(snapshot.services, 0)));
  const name = relayed.at(-1) ?? firstServer;
  if (failsHandshake(request) || request.isNotHttp || isProbe(request))
    return replyText(followedAt(story, 0), name, '');
  const took = spanText(ended.at - began.at);
  const answer = answerText(request);
  const leadWithoutError = flow.isBadAnswer ? badAnswerText(name) : t`${name} answered after ${took}.`;
  const lead = ended.status >= 400 ? t`${name} answered with ${answer} after ${took}.` : leadWithoutError;
  if (failure) {
    const hosts = shortList([
      ...new Set(steps.filter(isFailure).map(({ exchange }) => hostName(snapshot, exchanges[exchange]!.flow))),
    ]);
    return {
      ...captionLines(lead, delayText(exchanges, 0, snapshot) || t`Calls that failed on the way: ${hosts}.`),
      isAlarming: true,
    };
  }
  // No call failed: the detail names the others that took part, or else the route.
  const reached = steps.flatMap(({ kind, receiver, exchange }) =>
    exchange > 0 && kind !== 'reply' && kind !== 'drop' && kind !== 'balance' && receiver
      ? captionName(receiver, snapshot)
      : [],
  );
  const others = shortList([...new Set(reached)].filter((one) => !relayed.includes(one)));
  const keptConnection = skipsBalancer(request) ? keptConnectionText() : '';
  const rule = exchanges.findLast(({ cause, rule }) => cause === 0 && rule)?.rule;
  const detail =
    othersText(others, relay, rule, snapshot) ||
    (request.reused ? keptConnection : routeText(snapshot, routeOf(snapshot, flow)).explanation);
  return {
    ...captionLines(lead, delayText(exchanges, 0, snapshot) || detail, isCut ? t`Further calls are not shown.` : ''),
    isAlarming: isRejected(request),
  };
}

/** Names the proxies and the other services that took part. Empty if there were none. */
function othersText(
  others: string,
  relay: Exchange['relay'],
  ruleSource: string | undefined,
  snapshot: Snapshot,
): string {
  if (!relay) return others && t`The request also involved ${others}.`;
  const proxies = proxyList(relay.slice(0, -1), snapshot);
  if (ruleSource && relay.length === 2 && !others) {
    const proxy = nameWithNode(relay[0]!, snapshot);
    const rule = asCode(ruleSource);
    return t`The request went through the proxy ${proxy}, whose rule \`${rule}\` has matched.`;
  }
  return others ? t`The request went through ${proxies}, and also involved ${others}.` : relayText(relay, snapshot);
}
