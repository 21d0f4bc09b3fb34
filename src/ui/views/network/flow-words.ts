/**
 * A flow and its hops in words: titles, what a room did in two short lines, what changed, and the command that shows the same on a real host.
 * The stage, the ledger and the inspector say the same because they all ask here.
 */
import { t } from '@lingui/core/macro';
import type { FlowView, GossipView, Hop, LoadView, NetworkView, Room } from '../../../protocol/network-view.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { hopRule } from '../../narration/hop-rule.ts';
import { reasonText } from '../../narration/reason-text.ts';
import { taskName, taskWithId } from '../../state/rows.ts';
import { listed } from './gossip-gap.ts';

/** `curl`-like: where to, over what. */
export function goalText({ target }: Pick<FlowView, 'target'>): string {
  const { host, port, protocol } = target;
  if (protocol === 'icmp') return `ping ${host}`;
  return `${host}:${port}${protocol === 'udp' ? '/udp' : ''}`;
}

/** Where it comes from: a host's shell, a container, the outside. */
export function originText(snapshot: Snapshot, { origin }: Pick<FlowView, 'origin'>): string {
  if (origin.kind === 'outside') return t`outside the cluster`;
  if (origin.kind === 'host') return origin.machine;
  return onMachine(containerText(snapshot, origin.container), origin.machine);
}

/** A container by its task's name, else by its own. */
export function containerText(snapshot: Snapshot, container: string): string {
  const endpoint = snapshot.network?.endpoints.find((one) => one.container === container);
  const task = taskWithId(snapshot, endpoint?.task ?? null);
  return task ? taskName(task) : (endpoint?.name ?? container.slice(0, 12));
}

/** Where it ended, with the place: `answered by web.2 on node3`, `dropped at node1, nat: port not published`. */
export function endingText(snapshot: Snapshot, flow: FlowView): string {
  const drop = flow.hops.find((hop) => hop.result === 'dropped');
  if (drop)
    return t`dropped at ${placeText(drop)}: ${drop.reason ? reasonText(drop.reason) : hopRule(drop.rule)}${drop.detail ? ` (${reasonText(drop.detail)})` : ''}`;
  const delivered = flow.hops.find((hop) => hop.result === 'delivered') ?? flow.hops.find((hop) => hop.room === 'app');
  const who = taskOfFlow(snapshot, flow);
  const by = delivered ? (who ? onMachine(who, delivered.machine) : delivered.machine) : '';
  if (flow.state === 'done') return by ? t`answered by ${by}` : t`answered`;
  if (flow.state === 'failed') return reasonText(flow.outcome) || t`failed`;
  if (flow.state === 'held') return by ? t`held open with ${by}` : t`held open`;
  return flow.state === 'serving' ? t`${by || t`the task`} works on it` : t`on its way`;
}

/** Name of the task that the flow reached, if it reached one. */
function taskOfFlow(snapshot: Snapshot, flow: FlowView): string {
  const hop = flow.hops.find((one) => one.way === 'out' && one.container !== undefined && one.room === 'task');
  return hop?.container ? containerText(snapshot, hop.container) : '';
}

/** From the first to the last hop, in milliseconds. */
export function spanText(flow: FlowView): string {
  const last = flow.hops.at(-1);
  const ms = ((last?.at ?? flow.openedAt) - flow.openedAt) / 1000;
  return ms >= 1000 ? `${(ms / 1000).toFixed(2)} s` : `${ms.toFixed(2)} ms`;
}

/** Milliseconds since the flow was opened. */
export const sinceText = (flow: FlowView, hop: Hop): string => ((hop.at - flow.openedAt) / 1000).toFixed(3);

export const placeText = (hop: Pick<Hop, 'machine' | 'room'>): string => `${machineText(hop)}, ${roomName(hop.room)}`;

/** A hop outside of every machine has no machine's name. */
export const machineText = (hop: Pick<Hop, 'machine'>): string => hop.machine || t`outside`;

const roomNames: Readonly<Record<Room, string>> = {
  client: t`client`,
  resolver: 'DNS',
  eth0: 'eth0',
  nat: 'nat',
  docker_gwbridge: 'docker_gwbridge',
  ingress_sbox: 'ingress_sbox',
  lb: t`load balancer`,
  mark: 'mark',
  ipvs: 'IPVS',
  snat: 'SNAT',
  bridge: 'br0',
  vxlan: 'vxlan0',
  wire: t`wire`,
  task: t`task`,
  app: t`app`,
};
export const roomName = (room: Room): string => roomNames[room];

/** Is it taken out of its capsule here, and not put into one? */
const unwraps = (hop: Hop): boolean => hop.room === 'vxlan' && /unwrapped/.test(hop.rule);

/** `wrapped for the wire`: what happens at a hop, in a few words. */
export function hopTitle(hop: Hop): string {
  if (hop.result === 'dropped') return t`dropped: ${reasonText(hop.reason ?? t`no reason known`)}`;
  const back = hop.way === 'back';
  if (hop.room === 'wire' && hop.rule.startsWith('sent again')) return t`no answer, tried again`;
  switch (hop.room) {
    case 'client':
      return back ? t`the answer arrives` : t`leaves the client`;
    case 'resolver':
      return t`the name becomes an address`;
    case 'eth0':
      return back ? t`leaves ${machineText(hop)}` : t`arrives at ${machineText(hop)}`;
    case 'nat':
      return back ? t`rewriting undone` : t`destination rewritten`;
    case 'docker_gwbridge':
      return t`over docker_gwbridge`;
    case 'ingress_sbox':
      return back ? t`out of the ingress sandbox` : t`into the ingress sandbox`;
    case 'lb':
      return back ? t`out of the load balancer` : t`held by the load balancer`;
    case 'mark':
      return t`marked for its service`;
    case 'ipvs':
      return back ? t`choice undone` : t`the balancer chooses ${chosenName(hop) ?? t`a task`}`;
    case 'snat':
      return back ? t`client put back` : t`client replaced`;
    case 'bridge':
      return t`over the network’s bridge`;
    case 'vxlan':
      return unwraps(hop) ? t`unwrapped` : t`wrapped for the wire`;
    case 'wire':
      return hop.encapsulation ? t`on the wire, in its capsule` : t`on the wire`;
    case 'task':
      return back ? t`leaves the task` : t`arrives in the task`;
    case 'app':
      return back ? t`the program answers` : t`delivered`;
  }
}

/** What a rewrite means, where learners ask. */
export function captionOf(hop: Hop): string {
  const back = hop.way === 'back';
  const { before, after } = hop;
  if (hop.result === 'dropped' || (before.src === after.src && before.dst === after.dst)) return '';
  switch (hop.room) {
    case 'snat':
      return back ? t`client address put back` : t`client address replaced here`;
    case 'ipvs':
      return back ? t`task hidden again` : t`a task in place of the service`;
    case 'nat':
      return back ? t`door put back` : t`into the mesh`;
    case 'task':
      return back ? t`port put back` : t`published port to target port`;
    case 'docker_gwbridge':
      return back ? t`container put back` : t`the host’s address in place of the container’s`;
    default:
      return '';
  }
}

/** A packet that was lost and is sent again: `no answer, tried again after 1 s`; empty for other hops. */
export function retryText(flow: Pick<FlowView, 'hops'>, hop: Hop): string {
  if (hop.room !== 'wire' || !hop.rule.startsWith('sent again')) return '';
  const lost = flow.hops.findLast((one) => one.result === 'dropped' && one.way === hop.way && one.step < hop.step);
  const seconds = lost ? (hop.at - lost.at) / 1e6 : null;
  return t`no answer, tried again${seconds === null ? '' : t` after ${Number(seconds.toPrecision(2))} s`}`;
}

/** The rule of a hop as one line, without what only machines need. */
export function ruleText(flow: Pick<FlowView, 'hops'>, hop: Hop): string {
  const detail = hop.detail && !hop.rule.includes(hop.detail) ? `; ${reasonText(hop.detail)}` : '';
  return retryText(flow, hop) || `${hopRule(withoutIds(hop.rule))}${detail}`;
}

/** Why it went no further, in a sentence that names what would have to be otherwise; empty where nothing was dropped. */
export function dropText(snapshot: Snapshot, flow: FlowView, hop: Hop): string {
  if (hop.result !== 'dropped') return '';
  const port = portOf(hop.before.dst) || String(flow.target.port);
  const here = machineText(hop);
  switch (hop.reason) {
    case 'name not found':
      return strangerText(snapshot, flow);
    case 'port not published':
      return unpublishedText(snapshot, hop, port);
    case 'no backend':
      return t`${here} knows no healthy task to send it to: none runs, none is healthy, or ${here} has not heard of one yet.`;
    case 'connection refused':
      return hop.room === 'app'
        ? t`It arrived, but no process in the container listens on port ${port}.`
        : t`It was turned away on ${here}.`;
    case 'not on this network':
      return t`${originText(snapshot, flow)} has no way to ${flow.target.host}: they share no network.`;
    case 'no such address':
      return t`Nobody ${here} knows of has ${addressOf(hop.before.dst)} any more: the task is gone, and not everybody has heard it.`;
    case 'network not here':
      return t`${here} has no such network: no task of its needs it.`;
    case 'not decrypted':
      return t`${here} has not the key that it was encrypted with: ${reasonText(hop.detail ?? '')}.`;
    case 'node unreachable':
      return t`Nothing came through: ${reasonText(hop.detail ?? t`the machine at the other end does not answer`)}.`;
    case 'port closed':
      return t`A firewall swallowed it: ${reasonText(hop.detail ?? t`the port is closed`)}. Nobody tells the sender.`;
    case 'lost on the way':
      return t`The link lost it. TCP sends it again.`;
    case 'does not answer':
      return t`The connection is taken, and nothing is said.`;
    case 'timed out':
    case 'connection reset':
    case undefined:
      return reasonText(hop.detail ?? '');
  }
}

/** A door is there only while somebody stands behind it. */
function unpublishedText({ services }: Snapshot, hop: Hop, port: string): string {
  const here = machineText(hop);
  const owner = services.find(({ ports }) => ports.some(({ published }) => String(published) === port));
  if (!owner) return t`Nothing on ${here} listens on port ${port}, and no service publishes it.`;
  return owner.ports.some(({ published, mode }) => String(published) === port && mode === 'host')
    ? t`${owner.name} publishes port ${port} on the machines where its tasks run, and ${here} has none.`
    : t`${owner.name} publishes port ${port}, but ${here} knows no task of it that takes connections: the door goes with the last one.`;
}

/** Why a name is not known: who has it, and on which networks that is. */
function strangerText(snapshot: Snapshot, flow: FlowView): string {
  const { host } = flow.target;
  const { origin } = flow;
  const nets = (container: string): string[] =>
    snapshot.network?.endpoints
      .find((one) => one.container === container)
      ?.interfaces.filter(({ kind }) => kind === 'overlay')
      .map(({ networkName }) => networkName) ?? [];
  if (origin.kind !== 'container')
    return t`${host} is no name that a machine knows: names of services are only known inside their networks.`;
  const own = nets(origin.container);
  const who = originText(snapshot, flow).replace(/ \S+ \S+$/, '');
  const service = snapshot.services.find(({ name }) => name === host || name.endsWith(`_${host}`));
  const theirs = new Set(
    snapshot.network?.endpoints
      .filter((one) => service && one.service === service.id)
      .flatMap(({ container }) => nets(container)) ?? [],
  );
  const mine = own.filter((name) => name !== 'ingress');
  const on = mine.length > 0 ? t`${who} is on ${mine.join(', ')}` : t`${who} is on no overlay network of its own`;
  const others = [...theirs].filter((name) => name !== 'ingress');
  if (service && others.length > 0)
    return t`${service.name} is on ${others.join(', ')}; ${on}. Names are known only inside a network.`;
  return t`${on}: nothing there is called ${host}.`;
}

export function chosenName(hop: Hop): string | undefined {
  const chosen = hop.candidates?.find((one) => one.endpoint === hop.choice);
  return chosen && withoutIds(chosen.name);
}

/** `web.1.hq577c3lpyx2zmnos7dqncmzp` is `web.1`, and a global task `web.NODE.TASK` is `web`, as long as nobody needs the ids. */
export const withoutIds = (text: string): string => text.replace(/(\w)((?:\.[a-z0-9]{25}){1,2})\b/g, '$1');

/** A task's name and its machine; names of global tasks end with it. */
const onMachine = (task: string, machine: string): string =>
  task.endsWith(t` on ${machine}`) ? task : t`${task} on ${machine}`;

const addressOf = (end: string): string => end.replace(/:\d+$/, '');
const portOf = (end: string): string => /:(\d+)$/.exec(end)?.[1] ?? '';

/** What a room did, in two short lines for its box. */
export function roomLines(hop: Hop): [string, string] {
  if (hop.result === 'dropped') return [reasonText(hop.reason ?? t`dropped`), ''];
  const { after, before } = hop;
  const port = portOf(after.dst);
  switch (hop.room) {
    case 'client':
      return [t`sends to`, addressOf(after.dst)];
    case 'resolver':
      return [t`the name is`, hop.answer?.[0] ?? addressOf(after.dst)];
    case 'eth0':
      return [after.protocol, port ? `→ :${port}` : ''];
    case 'nat':
      return before.dst === after.dst ? [t`passes`, ''] : [t`DNAT to`, addressOf(after.dst)];
    case 'docker_gwbridge':
      return before.src === after.src
        ? [t`to`, withoutIds(hop.rule.split(': to ')[1] ?? t`the host`)]
        : [t`source is`, addressOf(after.src)];
    case 'ingress_sbox':
      return [t`enters`, t`by eth1`];
    case 'lb':
      return [t`holds`, addressOf(before.dst)];
    case 'mark':
      return [t`set`, hop.mark === undefined ? '' : `0x${hop.mark.toString(16)}`];
    case 'ipvs':
      return [chosenName(hop) ?? t`chosen`, addressOf(after.dst)];
    case 'snat':
      return [t`source is`, addressOf(after.src)];
    case 'bridge':
      return [t`to`, addressOf(after.dst)];
    case 'vxlan':
      if (unwraps(hop)) return [t`unwrap`, hop.network ?? ''];
      return hop.encapsulation
        ? [`VNI ${hop.encapsulation.vni}`, t`+${overheadOf(hop.encapsulation.mtu)} bytes`]
        : [t`wrapped`, ''];
    case 'wire':
      return [hop.encapsulation ? `UDP ${hop.encapsulation.port}` : after.protocol, ''];
    case 'task':
      return before.dst === after.dst
        ? [t`arrives`, port ? `:${port}` : '']
        : ['REDIRECT', `${portOf(before.dst)} → ${port}`];
    case 'app':
      return [t`listens on`, port ? `:${port}` : after.protocol];
  }
}

/** Bytes that the outer headers take of an Ethernet frame's 1500. */
const overheadOf = (mtu: number): number => 1500 - mtu;

/** What a hop changed: a word, and old → new. */
export function changeText(hop: Hop): { effect: string; change: string } {
  const { before, after } = hop;
  if (hop.result === 'dropped') return { effect: t`dropped`, change: `${before.src} → ${before.dst}` };
  if (hop.room === 'resolver') return { effect: t`name`, change: hop.answer?.join(', ') ?? '' };
  const changes: string[] = [];
  const words: string[] = [];
  if (before.src !== after.src) {
    words.push(t`from`);
    changes.push(`${before.src} → ${after.src}`);
  }
  if (before.dst !== after.dst) {
    words.push(t`to`);
    changes.push(`${before.dst} → ${after.dst}`);
  }
  if (changes.length > 0) return { effect: words.join(', '), change: changes.join('; ') };
  if (hop.room === 'mark' && hop.mark !== undefined)
    return { effect: 'mark', change: t`none → 0x${hop.mark.toString(16)}` };
  if (hop.room === 'vxlan') {
    const capsule = hop.encapsulation;
    if (unwraps(hop) || !capsule)
      return { effect: unwraps(hop) ? t`unwrapped` : t`wrapped`, change: `${after.src} → ${after.dst}` };
    return {
      effect: t`wrapped`,
      change: t`+${overheadOf(capsule.mtu)} bytes, ${capsule.outerSrc} → ${capsule.outerDst}:${capsule.port}`,
    };
  }
  return { effect: hop.result === 'delivered' ? t`delivered` : t`passes`, change: `${after.src} → ${after.dst}` };
}

/** Commands that show the same on a real host, for one hop. */
export function seeForReal(flow: FlowView, hop: Hop, network: Pick<NetworkView, 'overlays'>): string[] {
  const id = network.overlays.find((one) => one.name === networkOf(flow, hop))?.network ?? 'NETWORK';
  const isMesh = flow.hops.some((one) => one.room === 'ingress_sbox' && one.machine === hop.machine);
  const inBalancer = `nsenter --net=/run/docker/netns/${isMesh ? 'ingress_sbox' : `lb_${id.slice(0, 9)}`}`;
  const inOverlay = `nsenter --net=/run/docker/netns/1-${id.slice(0, 10)}`;
  const container = (hop.container ?? (flow.origin.kind === 'container' ? flow.origin.container : '')).slice(0, 12);
  const port = portOf(hop.after.dst) || portOf(hop.after.src);
  const filter = flow.target.protocol === 'icmp' ? 'icmp' : `${flow.target.protocol} port ${flow.target.port || port}`;
  switch (hop.room) {
    case 'client':
      return [`ip route get ${addressOf(hop.after.dst)}`];
    case 'resolver':
      return [`docker exec ${container || 'CONTAINER'} nslookup ${flow.target.host} 127.0.0.11`];
    case 'eth0':
      return [`tcpdump -ni eth0 ${filter}`];
    case 'nat':
      return [`iptables -t nat -nL ${isMesh ? 'DOCKER-INGRESS' : 'DOCKER'}`];
    case 'docker_gwbridge':
      return ['ip addr show docker_gwbridge', 'docker network inspect docker_gwbridge'];
    case 'ingress_sbox':
      return ['nsenter --net=/run/docker/netns/ingress_sbox ip addr'];
    case 'lb':
      return ['ip netns', `${inBalancer} ip addr`];
    case 'mark':
      return [`${inBalancer} iptables -t mangle -nL`];
    case 'ipvs':
      return [`${inBalancer} ipvsadm -ln`];
    case 'snat':
      return [`${inBalancer} iptables -t nat -nL POSTROUTING`];
    case 'bridge':
      return [`${inOverlay} bridge fdb show`];
    case 'vxlan':
      return [`${inOverlay} ip -d link show vxlan0`, 'tcpdump -ni any udp port 4789'];
    case 'wire':
      if (!hop.encapsulation) return [`tcpdump -ni any ${filter}`];
      return [hop.encapsulation.encrypted ? 'tcpdump -ni any esp' : 'tcpdump -ni any udp port 4789'];
    case 'task':
      return [
        `nsenter --net=$(docker inspect -f '{{.NetworkSettings.SandboxKey}}' ${container || 'CONTAINER'}) iptables -t nat -nL`,
      ];
    case 'app':
      if (hop.machine === '') return [`traceroute -n ${addressOf(hop.after.dst)}`];
      return [`docker logs ${container || taskContainer(flow) || 'CONTAINER'}`];
  }
}

/** The container that the flow reached, short. */
function taskContainer(flow: FlowView): string {
  return (flow.hops.findLast((hop) => hop.way === 'out' && hop.container !== undefined)?.container ?? '').slice(0, 12);
}

/** Name of the overlay a hop is on: its own, else that of the flow. */
export function networkOf(flow: FlowView, hop: Hop): string | null {
  return hop.network ?? flow.hops.find((one) => one.network !== undefined)?.network ?? null;
}

/** The ledger as plain text, for a mail or an issue. */
export function ledgerText(snapshot: Snapshot, flow: FlowView): string {
  const head = t`${goalText(flow)} from ${originText(snapshot, flow)}: ${endingText(snapshot, flow)}`;
  const rows = flow.hops.map((hop, index) => {
    const { effect, change } = changeText(hop);
    return [
      String(index + 1),
      sinceText(flow, hop),
      hop.way,
      machineText(hop),
      roomName(hop.room),
      ruleText(flow, hop),
      effect,
      change,
    ];
  });
  const table = [[t`hop`, 'ms', t`way`, t`machine`, t`room`, t`rule`, t`effect`, t`before → after`], ...rows];
  const widths = table[0]!.map((_, column) => Math.max(...table.map((row) => row[column]!.length)));
  const lines = table.map((row) =>
    row
      .map((cell, column) => (column === row.length - 1 ? cell : cell.padEnd(widths[column]!)))
      .join('  ')
      .trimEnd(),
  );
  return [head, ...lines].join('\n');
}

/** Who holds whom for what, as gossip has told each: one sentence per machine that is not simply alive for all. */
export function gossipSentences(gossip: readonly GossipView[]): string[] {
  const says = new Map<string, Map<string, string[]>>();
  for (const view of gossip) {
    for (const { machine, state } of view.doubts) {
      const about = says.get(machine) ?? new Map<string, string[]>();
      about.set(state, [...(about.get(state) ?? []), view.machine]);
      says.set(machine, about);
    }
  }
  return [...says].flatMap(([machine, states]) =>
    [...states].map(
      ([state, by]) => t`${listed(by)} ${by.length === 1 ? t`holds` : t`hold`} ${machine} for ${reasonText(state)}`,
    ),
  );
}

/** The state of gossip in one line. */
export function gossipText(gossip: readonly GossipView[]): string {
  if (gossip.length === 0) return t`Gossip: no machine is in a swarm`;
  const sentences = gossipSentences(gossip);
  if (sentences.length > 0) return `Gossip: ${sentences.join('; ')}`;
  return gossip.length === 1
    ? t`Gossip: one machine, alone`
    : t`Gossip: all ${gossip.length} machines hear of each other`;
}

/** A load generator's counts. */
export function loadText(load: LoadView): string {
  const targets = load.targets.map((target) => goalText({ target })).join(', ');
  const ms = (micros: number) => `${(micros / 1000).toFixed(micros < 10_000 ? 1 : 0)} ms`;
  const failures = Object.entries(load.byFailure).map(([reason, count]) => `${reasonText(reason)} ${count}`);
  return [
    t`Load ${load.id}: ${load.perSecond} requests per second to ${targets}${load.running ? '' : t`, ended`}`,
    t`sent ${load.sent}`,
    t`answered ${load.answered}`,
    t`failed ${load.failed}${failures.length > 0 ? ` (${failures.join(', ')})` : ''}`,
    t`in flight ${load.inFlight}`,
    t`half within ${ms(load.latency.median)}, 95 % within ${ms(load.latency.p95)}`,
  ].join(' · ');
}

/** What to type to see a packet: a request to the first published port, or a service to have one. */
export function firstCommand(snapshot: Snapshot): { command: string; says: string } {
  const ports = snapshot.services.flatMap((service) => service.ports);
  const port = ports.find((one) => one.mode === 'ingress')?.published;
  const held = ports.find((one) => one.mode === 'host' && one.published)?.published;
  if (port === undefined && held !== undefined)
    return {
      command: `curl ${hostsWith(snapshot, held)[0] ?? 'localhost'}:${held}`,
      says: t`Port ${held} is open only where a task is (host mode). Ask one of these machines:`,
    };
  if (port === undefined)
    return {
      command: 'docker service create --name web --replicas 3 -p 80:80 nginx',
      says: t`No port is published yet. A service with one opens a door on every machine:`,
    };
  return {
    command: port === 80 ? 'curl localhost' : `curl localhost:${port}`,
    says: t`No packet has been watched yet. Send one from a terminal, and see every room it passes:`,
  };
}

/** Machines with a container that holds this port of theirs itself. */
function hostsWith({ network }: Snapshot, port: number): string[] {
  return (network?.endpoints ?? [])
    .filter(({ ports }) => ports.some(({ mode, published }) => mode === 'host' && published === port))
    .map(({ machine }) => machine);
}
