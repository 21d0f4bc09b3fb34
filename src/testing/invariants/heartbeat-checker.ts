/**
 * Checks heartbeats. The leader marks a node down after three missed heartbeats, not earlier and not much later. A new
 * leader gives each node twice that time to reconnect, and does not mark a node ready unless it does. A removed node
 * has no session. Heartbeats are counted on arrival, and decisions are read from the committed history.
 * Source: `docker swarm init --help` (dispatcher-heartbeat: 5 s), `design/topology.md`.
 */
import type { Cluster } from '../../engine/cluster.ts';
import type { Envelope } from '../../engine/hardware/hardware.ts';
import type { Machine } from '../../engine/machine.ts';
import type { Node } from '../../engine/store/objects.ts';
import type { Micros } from '../../protocol/events.ts';
import type { CommittedEntry, CommittedHistory, HistoryListener } from './committed-history.ts';
import { taskViolation } from './task-checker.ts';
import { Violation } from './violation.ts';

const SECOND = 1_000_000;
const ASSIGNED = 192;
const RUNNING = 512;
/** The most that a heartbeat period deviates from the configured one. */
const JITTER = SECOND / 2;
/** Time allowed to write and commit a decision. */
const TO_DECIDE = 3 * SECOND;
const CHECK_INTERVAL = SECOND;
/** Matches messages between the dispatcher and agents, direct or relayed. */
const OF_SESSIONS = /^(relay\.)?dispatcher\./;

type Sessions = Readonly<Record<string, { readonly id: string; readonly heardAt: Micros }>>;

/** The part of the dispatcher's state that this checker reads. */
interface Dispatcher {
  readonly sessions: Sessions;
  readonly reports: readonly unknown[];
  readonly orphanTimers: Readonly<Record<string, unknown>>;
}

/** When a node's silence began, and how long it may last under the heartbeat period of that time. */
interface Grace {
  readonly from: Micros;
  readonly least: Micros;
  readonly most: Micros;
}

/** The heartbeats that one leader has received in its term. */
interface Term {
  readonly machine: string;
  readonly term: number;
  /** The grace period of nodes that have not contacted this leader yet. */
  readonly unheard: Grace;
  /** Sessions that existed at the first check, whose last heartbeat is unknown. */
  readonly unknown: ReadonlySet<string>;
  /** By node. */
  readonly heard: Map<string, Grace>;
  /** Like the map above, but without heartbeats on streams that lost a message: the dispatcher may refuse those. */
  readonly counted: Map<string, Grace>;
  /** Since when the leader has been running and idle at every check. */
  idleSince: Micros;
}

export class HeartbeatChecker implements HistoryListener {
  /** When a removed node's session was first seen, by manager and node. */
  private readonly removedSince = new Map<string, Micros>();
  private readonly cluster: Cluster;
  private readonly history: CommittedHistory;
  private readonly terms = new Map<string, Term>();
  /**
   * When each node's session last expired, and its last heartbeat before that. It may reconnect and expire again before
   * this is committed; `times` counts the expiries.
   */
  private readonly expiries = new Map<string, { at: Micros; last: Grace | undefined; times: number }>();
  /** Machines whose agents have missed a message in their current session. */
  private readonly brokenStreams = new Set<string>();
  /** When each machine's next heartbeat is due. */
  private readonly due = new Map<string, { sessionId: string; at: Micros }>();
  private nextCheck: Micros = 0;

  constructor(cluster: Cluster, history: CommittedHistory) {
    this.cluster = cluster;
    this.history = history;
    const { hardware, kernel } = cluster;
    kernel.onEventOf('net.dropped', ({ data }) => {
      if (OF_SESSIONS.test(String(data?.message))) this.brokenStreams.add(String(data?.to));
    });
    kernel.onEventOf('manager.leader.started', ({ machine }) => this.startTerm(cluster.machine(machine!)!));
    kernel.onEventOf('daemon.resumed', ({ machine = '' }) => this.resumes(machine));
    kernel.onEventOf('node.silent', ({ machine = '', objects }) => this.sessionExpired(machine, objects));
    const refuse = hardware.onRefused;
    hardware.onRefused = (envelope) => {
      if (OF_SESSIONS.test(envelope.kind)) this.brokenStreams.add(envelope.to);
      refuse(envelope);
    };
    const deliver = hardware.onMessage;
    hardware.onMessage = (envelope) => {
      if (!envelope.kind.startsWith('dispatcher.')) return deliver(envelope);
      this.checkPeriod(envelope);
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

  /** An agent sends its next heartbeat after the period given in the last response. */
  private checkPeriod({ kind, from, to, payload, departs }: Envelope): void {
    const { sessionId, period, via } = payload as { sessionId: string; period: Micros; via?: string };
    if (kind === 'dispatcher.heartbeat-reply') this.due.set(to, { sessionId, at: this.cluster.now + period });
    const due = kind === 'dispatcher.heartbeat' && via === undefined && this.due.get(from);
    if (!due || due.sessionId !== sessionId || departs === due.at || !this.history.hasCorrectClocks) return;
    throw new Violation('D4 beats keep their period', `${from} beats ${(departs - due.at) / SECOND} s late`);
  }

  /** An agent that is told that its session has ended does not wait for a heartbeat to time out. */
  private checkRefused({ to, payload }: Envelope): void {
    const { sessionId } = payload as { sessionId: string };
    if (sessionId !== '' && this.cluster.machine(to)?.swarm.state.agent?.session?.id === sessionId)
      throw new Violation('N8 sessions', `${to} goes on with a session that was refused`);
  }

  /** Records a heartbeat of the open session. Opening a session counts as one. */
  private arrived({ kind, from, to, payload }: Envelope, id: string, was: string | undefined): void {
    const machine = this.cluster.machine(to);
    const now = sessionsOf(machine)?.[id]?.id;
    if (!machine || now === undefined) return;
    const isHeartbeat = kind === 'dispatcher.heartbeat' && (payload as { sessionId: string }).sessionId === now;
    // The dispatcher may refuse a heartbeat on a stream that lost a message, and let the session expire.
    if (isHeartbeat && !this.brokenStreams.has(from) && !machine.swarm.state.manager!.store.tables.node.has(id))
      throw new Violation('N8 sessions', `${to} goes on with the session of node ${id}, which was removed`);
    const isOpened = kind === 'dispatcher.session' && now !== was;
    if (isOpened) this.brokenStreams.delete(from);
    if (!isHeartbeat && !isOpened) return;
    const term = this.termOf(machine);
    if (!term) return;
    const grace = graceOf(machine, this.cluster.now, 3);
    const [heard, counted] = [term.heard.get(id), term.counted.get(id)];
    // A heartbeat that may have been refused only widens the allowed range.
    const isSure = !this.brokenStreams.has(from);
    if (isSure || !heard || grace.from + grace.most > heard.from + heard.most) term.heard.set(id, grace);
    if (isSure || (counted && grace.from + grace.least < counted.from + counted.least)) term.counted.set(id, grace);
  }

  private termOf(machine: Machine): Term | null {
    const leading = machine.swarm.state.manager?.leading;
    if (!leading?.started) return null;
    const known = this.terms.get(machine.name);
    return known?.term === leading.term ? known : this.startTerm(machine);
  }

  private startTerm(machine: Machine): Term | null {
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

  /**
   * Restarts the leader's time to decide. If everything else was frozen too, no event ran and no check saw the freeze.
   */
  private resumes(name: string): void {
    this.due.delete(name);
    const term = this.terms.get(name);
    if (term) term.idleSince = this.cluster.now;
  }

  // ---- not too early

  private sessionExpired(machine: string, objects: readonly string[]): void {
    const id = objects.find((object) => object.startsWith('node:'))?.slice('node:'.length) ?? '';
    const times = (this.expiries.get(id)?.times ?? 0) + 1;
    this.expiries.set(id, { at: this.cluster.now, last: this.terms.get(machine)?.counted.get(id), times });
  }

  before({ writer, term, changes }: CommittedEntry): void {
    if (writer !== 'dispatcher' || !this.history.hasCorrectClocks) return;
    for (const { kind, object, old } of changes) {
      const [node, was] = [object as Node, old as Node | undefined];
      if (kind !== 'node' || node.status.state !== 'down' || was?.status.state === 'down') continue;
      const leader = [...this.terms.values()].find((one) => one.term === term);
      if (leader) this.checkSilence(node, leader);
    }
  }

  private checkSilence(node: Node, { counted, unheard, unknown }: Term): void {
    const known = this.expiries.get(node.id);
    const { at, last } = known ?? { at: this.cluster.now, last: counted.get(node.id) };
    if (known && --known.times === 0) this.expiries.delete(node.id);
    if (last === undefined && unknown.has(node.id)) return;
    const { from, least } = last ?? unheard;
    const silent = at - from;
    if (silent >= least) return;
    const name = node.description?.hostname;
    throw new Violation('D1 three beats are missed', `${name} is taken for down after ${silent / SECOND} s`);
  }

  // ---- nor too late

  /** Call after every event. */
  observe(): void {
    const { now, machines, kernel } = this.cluster;
    if (now < this.nextCheck) return;
    this.nextCheck = now + CHECK_INTERVAL;
    for (const machine of machines) {
      const term = this.termOf(machine);
      if (!term) continue;
      if (!isIdle(machine) || kernel.isFrozen(machine.name)) term.idleSince = now;
      else if (now - term.idleSince >= TO_DECIDE && this.history.hasCorrectClocks) this.checkNodes(machine, term);
    }
  }

  private checkNodes(machine: Machine, { heard, unheard }: Term): void {
    const { now } = this.cluster;
    const { tables } = machine.swarm.state.manager!.store;
    for (const { id, status, description } of tables.node.values()) {
      if (status.state === 'down') this.checkOrphanTimer(machine, id);
      if (status.state === 'down' || description === null) continue;
      const { from, most } = heard.get(id) ?? unheard;
      const silent = now - from;
      if (silent > most + TO_DECIDE + SECOND)
        throw new Violation(
          'D2 silent nodes are down',
          `${machine.name} takes ${description.hostname} for ${status.state}, of which it has heard nothing for ${silent / SECOND} s`,
        );
    }
    // A removed node's session must end at its next heartbeat, or time out.
    for (const id in sessionsOf(machine)) {
      if (tables.node.has(id)) continue;
      const key = `${machine.name}/${id}`;
      const removedAt = this.removedSince.get(key) ?? now;
      this.removedSince.set(key, removedAt);
      if (now - removedAt > (heard.get(id) ?? unheard).most + TO_DECIDE + SECOND)
        throw new Violation('N8 sessions', `${machine.name} keeps the session of node ${id}, which was removed`);
    }
  }

  /** Checks that a down node has an orphan timer. Few runs last the day after which it fires. */
  private checkOrphanTimer(leader: Machine, nodeId: string): void {
    if (dispatcherOf(leader)?.orphanTimers[nodeId] !== undefined) return;
    for (const task of this.history.tasksOfNode(nodeId))
      if (task.status.state >= ASSIGNED && task.status.state <= RUNNING)
        throw taskViolation(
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

/** Returns the dispatcher state that changes when it accepts a node's heartbeat or report. */
function effectsOf(machine: Machine | undefined, nodeId: string): string {
  const dispatcher = dispatcherOf(machine);
  return `${dispatcher?.sessions[nodeId]?.heardAt} ${dispatcher?.reports.length}`;
}

function nodeOf({ payload }: Envelope): string {
  return (payload as { nodeId?: string }).nodeId ?? '';
}

/** Returns true if a leader has nothing to write and has committed and applied all its writes. */
export function isIdle({ swarm }: Machine): boolean {
  const manager = swarm.state.manager;
  if (!manager?.leading?.started || manager.inFlight !== null || manager.turns.length > 0) return false;
  const { log } = manager.raftNode.raft;
  return log.applied === log.offset + log.entries.length;
}
