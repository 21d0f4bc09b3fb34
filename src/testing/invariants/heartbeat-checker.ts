/**
 * Heartbeats: a node is taken for down when its leader has missed three of its beats, neither before nor long after; a new leader
 * takes no node for down before each had twice that time to come back, and takes none for ready that does not. A removed node has no
 * session. Beats are counted where they arrive; what is decided is read from the committed history.
 * Source: `docker swarm init --help` (dispatcher-heartbeat: 5 s), `design/topology.md`.
 */
import type { Cluster } from '../../engine/cluster.ts';
import type { Envelope } from '../../engine/hardware/hardware.ts';
import type { Machine } from '../../engine/machine.ts';
import type { Node } from '../../engine/store/objects.ts';
import type { Micros } from '../../protocol/events.ts';
import type { CommittedEntry, CommittedHistory, HistoryListener } from './committed-history.ts';
import { broken } from './task-checker.ts';
import { Violation } from './violation.ts';

const SECOND = 1_000_000;
const ASSIGNED = 192;
const RUNNING = 512;
/** Each period is the swarm's, give or take so much. */
const JITTER = SECOND / 2;
/** Until a decision is written and committed. */
const TO_DECIDE = 3 * SECOND;
const LOOK = SECOND;
/** Kinds of messages between dispatcher and agents, also by way of another manager. */
const OF_SESSIONS = /^(relay\.)?dispatcher\./;

type Sessions = Readonly<Record<string, { readonly id: string; readonly heardAt: Micros }>>;

/** What a dispatcher has written down. */
interface Dispatcher {
  readonly sessions: Sessions;
  readonly reports: readonly unknown[];
  readonly orphanTimers: Readonly<Record<string, unknown>>;
}

/** From when a node's silence is counted, and how long it may last by the period that was set then. */
interface Grace {
  readonly from: Micros;
  readonly least: Micros;
  readonly most: Micros;
}

/** What one leader has heard in its term. */
interface Term {
  readonly machine: string;
  readonly term: number;
  /** Of nodes that it has not heard yet. */
  readonly unheard: Grace;
  /** Sessions that it had when it was first looked at: when they were last heard is not known. */
  readonly unknown: ReadonlySet<string>;
  /** By node. */
  readonly heard: Map<string, Grace>;
  /** The same without beats of streams that have lost a part: those may be refused, and then do not count. */
  readonly counted: Map<string, Grace>;
  /** Since when it runs and had nothing on its hands, at every look. */
  idleSince: Micros;
}

export class BeatChecker implements HistoryListener {
  /** Since when sessions of nodes that were removed have been seen: by manager and node. */
  private readonly removedSince = new Map<string, Micros>();
  private readonly cluster: Cluster;
  private readonly history: CommittedHistory;
  private readonly terms = new Map<string, Term>();
  /** By node: when it was last given up, and last heard of before that. Until this is committed it may be heard of, and given up, again: so many `times`. */
  private readonly gaveUp = new Map<string, { at: Micros; last: Grace | undefined; times: number }>();
  /** Machines whose agents have missed something that was sent to them since their session began. */
  private readonly torn = new Set<string>();
  /** By machine: when the next beat of its session is to leave. */
  private readonly due = new Map<string, { sessionId: string; at: Micros }>();
  private nextLook: Micros = 0;

  constructor(cluster: Cluster, history: CommittedHistory) {
    this.cluster = cluster;
    this.history = history;
    const { hardware, kernel } = cluster;
    kernel.onEventOf('net.dropped', ({ data }) => {
      if (OF_SESSIONS.test(String(data?.message))) this.torn.add(String(data?.to));
    });
    kernel.onEventOf('manager.leader.started', ({ machine }) => this.begins(cluster.machine(machine!)!));
    kernel.onEventOf('daemon.resumed', ({ machine = '' }) => this.resumes(machine));
    kernel.onEventOf('node.silent', ({ machine = '', objects }) => this.givenUp(machine, objects));
    const refuse = hardware.onRefused;
    hardware.onRefused = (envelope) => {
      if (OF_SESSIONS.test(envelope.kind)) this.torn.add(envelope.to);
      refuse(envelope);
    };
    const deliver = hardware.onMessage;
    hardware.onMessage = (envelope) => {
      if (!envelope.kind.startsWith('dispatcher.')) return deliver(envelope);
      this.checkPace(envelope);
      const before = sessionsOf(cluster.machine(envelope.to));
      const id = nodeOf(envelope);
      const was = before?.[id]?.id;
      const { nextMessage } = hardware.state;
      const { sessionId = was } = envelope.payload as { sessionId?: string };
      const unmoved = sessionId === was ? null : effectsOf(cluster.machine(envelope.to), id);
      deliver(envelope);
      if (unmoved !== null && unmoved !== effectsOf(cluster.machine(envelope.to), id))
        throw new Violation('N8 sessions', `${envelope.to} takes a ${envelope.kind} of a session that is over`);
      this.arrived(envelope, id, was);
      if (envelope.kind === 'dispatcher.refusal') this.checkRefused(envelope);
      if (was !== undefined && envelope.kind === 'dispatcher.heartbeat' && nextMessage === hardware.state.nextMessage)
        throw new Violation('D3 beats are answered', `${envelope.to} says nothing to a beat of ${envelope.from}`);
    };
  }

  /** An agent beats again as long after the answer as that says. */
  private checkPace({ kind, from, to, payload, departs }: Envelope): void {
    const { sessionId, period, via } = payload as { sessionId: string; period: Micros; via?: string };
    if (kind === 'dispatcher.heartbeat-reply') this.due.set(to, { sessionId, at: this.cluster.now + period });
    const due = kind === 'dispatcher.heartbeat' && via === undefined && this.due.get(from);
    if (!due || due.sessionId !== sessionId || departs === due.at || !this.history.hasTrueClocks) return;
    throw new Violation('D4 beats keep their period', `${from} beats ${(departs - due.at) / SECOND} s late`);
  }

  /** An agent does not wait for a beat to go unanswered when it has been told that its session is over. */
  private checkRefused({ to, payload }: Envelope): void {
    const { sessionId } = payload as { sessionId: string };
    if (sessionId !== '' && this.cluster.machine(to)?.swarm.state.agent?.session?.id === sessionId)
      throw new Violation('N8 sessions', `${to} goes on with a session that was refused`);
  }

  /** A beat counts in the session that is open; so does the opening of one. */
  private arrived({ kind, from, to, payload }: Envelope, id: string, was: string | undefined): void {
    const machine = this.cluster.machine(to);
    const now = sessionsOf(machine)?.[id]?.id;
    if (!machine || now === undefined) return;
    const isBeat = kind === 'dispatcher.heartbeat' && (payload as { sessionId: string }).sessionId === now;
    // A beat of a stream that has lost a part may be refused for that, and the session left to run out.
    if (isBeat && !this.torn.has(from) && !machine.swarm.state.manager!.store.tables.node.has(id))
      throw new Violation('N8 sessions', `${to} goes on with the session of node ${id}, which was removed`);
    const isOpened = kind === 'dispatcher.session' && now !== was;
    if (isOpened) this.torn.delete(from);
    if (!isBeat && !isOpened) return;
    const term = this.termOf(machine);
    if (!term) return;
    const grace = graceOf(machine, this.cluster.now, 3);
    const [heard, counted] = [term.heard.get(id), term.counted.get(id)];
    // Of a beat that may have been refused only what allows more is taken.
    const isSure = !this.torn.has(from);
    if (isSure || !heard || grace.from + grace.most > heard.from + heard.most) term.heard.set(id, grace);
    if (isSure || (counted && grace.from + grace.least < counted.from + counted.least)) term.counted.set(id, grace);
  }

  private termOf(machine: Machine): Term | null {
    const leading = machine.swarm.state.manager?.leading;
    if (!leading?.started) return null;
    const known = this.terms.get(machine.name);
    return known?.term === leading.term ? known : this.begins(machine);
  }

  private begins(machine: Machine): Term | null {
    const leading = machine.swarm.state.manager?.leading;
    if (!leading) return null;
    const { now } = this.cluster;
    const unknown = new Set(Object.keys(sessionsOf(machine) ?? {}));
    const term = {
      machine: machine.name,
      term: leading.term,
      unheard: graceOf(machine, now, 6),
      unknown,
      heard: new Map(),
      counted: new Map(),
      idleSince: now,
    };
    this.terms.set(machine.name, term);
    return term;
  }

  /** Its time to decide begins now: where nobody else ran either, nothing happened, and no look has seen it held still. */
  private resumes(name: string): void {
    this.due.delete(name);
    const term = this.terms.get(name);
    if (term) term.idleSince = this.cluster.now;
  }

  // ---- not too early

  private givenUp(machine: string, objects: readonly string[]): void {
    const id = objects.find((object) => object.startsWith('node:'))?.slice('node:'.length) ?? '';
    const times = (this.gaveUp.get(id)?.times ?? 0) + 1;
    this.gaveUp.set(id, { at: this.cluster.now, last: this.terms.get(machine)?.counted.get(id), times });
  }

  before({ writer, term, changes }: CommittedEntry): void {
    if (writer !== 'dispatcher' || !this.history.hasTrueClocks) return;
    for (const { kind, object, old } of changes) {
      const [node, was] = [object as Node, old as Node | undefined];
      if (kind !== 'node' || node.status.state !== 'down' || was?.status.state === 'down') continue;
      const leader = [...this.terms.values()].find((one) => one.term === term);
      if (leader) this.checkSilence(node, leader);
    }
  }

  private checkSilence(node: Node, { counted, unheard, unknown }: Term): void {
    const known = this.gaveUp.get(node.id);
    const { at, last } = known ?? { at: this.cluster.now, last: counted.get(node.id) };
    if (known && --known.times === 0) this.gaveUp.delete(node.id);
    if (last === undefined && unknown.has(node.id)) return;
    const { from, least } = last ?? unheard;
    const silent = at - from;
    if (silent >= least) return;
    const name = node.description?.hostname;
    throw new Violation('D1 three beats are missed', `${name} is taken for down after ${silent / SECOND} s`);
  }

  // ---- nor too late

  /** To be called after every event. */
  observe(): void {
    const { now, machines, kernel } = this.cluster;
    if (now < this.nextLook) return;
    this.nextLook = now + LOOK;
    for (const machine of machines) {
      const term = this.termOf(machine);
      if (!term) continue;
      if (!isIdle(machine) || kernel.isFrozen(machine.name)) term.idleSince = now;
      else if (now - term.idleSince >= TO_DECIDE && this.history.hasTrueClocks) this.checkNodes(machine, term);
    }
  }

  private checkNodes(machine: Machine, { heard, unheard }: Term): void {
    const { now } = this.cluster;
    const { tables } = machine.swarm.state.manager!.store;
    for (const { id, status, description } of tables.node.values()) {
      if (status.state === 'down') this.checkCountdown(machine, id);
      if (status.state === 'down' || description === null) continue;
      const { from, most } = heard.get(id) ?? unheard;
      const silent = now - from;
      if (silent > most + TO_DECIDE + SECOND)
        throw new Violation(
          'D2 silent nodes are down',
          `${machine.name} takes ${description.hostname} for ${status.state}, of which it has heard nothing for ${silent / SECOND} s`,
        );
    }
    // Ended by its next heartbeat, or by none.
    for (const id in sessionsOf(machine)) {
      if (tables.node.has(id)) continue;
      const key = `${machine.name}/${id}`;
      const removedAt = this.removedSince.get(key) ?? now;
      this.removedSince.set(key, removedAt);
      if (now - removedAt > (heard.get(id) ?? unheard).most + TO_DECIDE + SECOND)
        throw new Violation('N8 sessions', `${machine.name} keeps the session of node ${id}, which was removed`);
    }
  }

  /** Hardly a run lasts the day after which the tasks of a node that is down are given up: that its end is waited for can be seen at once. */
  private checkCountdown(leader: Machine, nodeId: string): void {
    if (dispatcherOf(leader)?.orphanTimers[nodeId] !== undefined) return;
    for (const task of this.history.tasksOfNode(nodeId))
      if (task.status.state >= ASSIGNED && task.status.state <= RUNNING)
        throw broken(
          'S13 nothing is forgotten',
          task,
          `is on a node that is down, and ${leader.name} will never give it up`,
        );
  }
}

function graceOf(leader: Machine, from: Micros, periods: number): Grace {
  const [swarm] = leader.swarm.state.manager!.store.tables.cluster.values();
  const period = swarm?.spec.dispatcherHeartbeat || 5 * SECOND;
  return { from, least: periods * (period - JITTER), most: periods * (period + JITTER) };
}

function dispatcherOf(machine: Machine | undefined): Dispatcher | undefined {
  return machine?.swarm.state.manager?.leading?.subsystems.dispatcher as Dispatcher | undefined;
}

function sessionsOf(machine: Machine | undefined): Sessions | undefined {
  return dispatcherOf(machine)?.sessions;
}

/** What beats and reports of a node change when they are taken. */
function effectsOf(machine: Machine | undefined, nodeId: string): string {
  const dispatcher = dispatcherOf(machine);
  return `${dispatcher?.sessions[nodeId]?.heardAt} ${dispatcher?.reports.length}`;
}

function nodeOf({ payload }: Envelope): string {
  return (payload as { nodeId?: string }).nodeId ?? '';
}

/** A leader with nothing to write, and nothing written that is not committed and applied: what it was to decide it has decided. */
export function isIdle({ swarm }: Machine): boolean {
  const manager = swarm.state.manager;
  if (!manager?.leading?.started || manager.inFlight !== null || manager.turns.length > 0) return false;
  const { log } = manager.raftNode.raft;
  return log.applied === log.offset + log.entries.length;
}
