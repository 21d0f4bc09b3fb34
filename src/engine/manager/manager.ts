/**
 * One manager: its Raft member, its copy of the object store and, while it leads, the subsystems that reconcile the
 * cluster. This file handles leadership, write turns and applying entries; `control-calls.ts` and `request-router.ts`
 * handle requests. `swarmkit: manager/manager.go`
 *
 * Invariants: only one write transaction is in progress at a time; subsystems run only while this member leads and has
 * applied every earlier entry (`leading`); everything kept between events is plain data in `state`.
 *
 * A write turn is one subsystem's chance to change the store. Its changes become one Raft entry (see `subsystem.ts`).
 */

import type { EventId, Micros, ObjectRef } from '../../protocol/events.ts';
import type { Wait } from '../../protocol/wait.ts';
import { type DaemonEnvironment, DaemonPart } from '../hardware/daemon-part.ts';
import { faultBetween } from '../hardware/fault-origins.ts';
import type { Envelope } from '../hardware/hardware.ts';
import { byId } from '../kernel/by-id.ts';
import { swarmId } from '../kernel/ids.ts';
import type { Random } from '../kernel/random.ts';
import type { ConfEntry, Entry, Snapshot } from '../raft/types.ts';
import type { StoreObject } from '../store/objects.ts';
import { Store, type StoreChange, type StoreEvent, type StoreState, Transaction, theCluster } from '../store/store.ts';
import { bootstrapCluster } from './bootstrap.ts';
import { ContextClock } from './context-clock.ts';
import { ControlCalls } from './control-calls.ts';
import type { ControlResult } from './controlapi/control-request.ts';
import { describeChanges, labelSetBy } from './describe-entry.ts';
import { createSubsystems, LEADER_SUBSYSTEMS, type LeaderSubsystems } from './leader-subsystems.ts';
import type { ManagerContext, Silence } from './manager-context.ts';
import type { ManagerState, StoreEntry, Turn, TurnDecision } from './manager-state.ts';
import { ManagerTransport } from './manager-transport.ts';
import { MembershipChanges } from './membership.ts';
import type { ManagerMessageKind, ManagerMessages, Relayed, RemoteManager } from './messages.ts';
import { DEFAULT_LOG_SETTINGS, type LogSettings, RaftNode } from './raft-node.ts';
import { RequestRouter } from './request-router.ts';
import { sizeOfStore } from './snapshot-size.ts';
import type { RaftMember, Subsystem } from './subsystem.ts';
import { traceChanges } from './trace-changes.ts';

/** The writer of the entries that hold a prebuilt scenario's tasks. */
export const PREBUILT_WRITER = 'prebuilt';

/** The callbacks that the swarm node provides to its manager. */
export interface ManagerHost {
  /** Called with the result of a control call from this machine's daemon. */
  controlDone(token: string, result: ControlResult): void;
  /** Called when this member has been removed from the Raft group. */
  removedFromRaft(): void;
  /** Called when the Raft member has stopped because its disk rejects writes. */
  raftFailed(error: string): void;
  /** Called when the Raft member lost contact before it learned of its own membership. */
  raftForgotten(): void;
  /** Called when an entry was applied or leadership changed. */
  progressed(): void;
  /** Called with the store events of each entry applied here. */
  storeChanged(events: readonly StoreEvent[]): void;
}

export class Manager extends DaemonPart {
  readonly state: ManagerState;
  readonly store: Store;
  readonly raftNode: RaftNode;
  readonly transport: ManagerTransport;
  readonly calls: ControlCalls;
  readonly router: RequestRouter;
  private readonly host: ManagerHost;
  private readonly membership: MembershipChanges;
  private subsystems: readonly Subsystem[] = [];
  private readonly byName = new Map<string, Subsystem>();
  /** Within a turn, the latest cause recorded for each object. Empty between events. */
  private readonly turnCauses = new Map<string, EventId>();
  /** The decisions of the turn that is running. Null between turns. */
  private turnDecisions: TurnDecision[] | null = null;
  /** Membership changes applied in the event that is being handled; empty between events. */
  private readonly appliedChanges: ConfEntry[] = [];

  constructor(environment: DaemonEnvironment, state: ManagerState, host: ManagerHost) {
    super(environment, 'leader');
    this.state = state;
    this.host = host;
    this.store = new Store(state.store);
    this.transport = new ManagerTransport(this);
    this.calls = new ControlCalls(this, (token, result) => host.controlDone(token, result));
    this.router = new RequestRouter(this);
    this.raftNode = new RaftNode(this, state.raftNode, {
      applyEntry: (entry) => this.applyEntry(entry),
      applySnapshot: (snapshot) => this.applySnapshot(snapshot),
      saveState: () => this.store.save(),
      sizeOf: (saved) => sizeOfStore(saved as StoreState),
      logSettings: () => this.logSettings(),
      raftChanged: () => this.followRaft(),
      removed: () => this.host.removedFromRaft(),
      isRevoked: (nodeId) => this.store.count('cluster') > 0 && !this.store.get('node', nodeId),
      failed: (error) => this.host.raftFailed(error),
      forgotten: () => this.host.raftForgotten(),
      joinerChecked: (request, answers) => this.membership.add(request, answers),
    });
    this.membership = new MembershipChanges(this.kernel, this.machine, this.raftNode, state.membership, (to, outcome) =>
      this.transport.answerJoin(to, outcome),
    );
    if (state.leading?.started) this.assemble(state.leading.subsystems);
  }

  start(): void {
    this.raftNode.start();
  }

  get nodeId(): string {
    return this.state.raftNode.nodeId;
  }

  /** True if this manager is the leader and its subsystems are running. */
  get isLeading(): boolean {
    return this.state.leading?.started === true;
  }

  /** Returns a subsystem (dispatcher, scheduler ...) by name while this manager leads. */
  subsystem<Name extends keyof LeaderSubsystems>(name: Name): InstanceType<LeaderSubsystems[Name]> | undefined {
    return this.byName.get(name) as InstanceType<LeaderSubsystems[Name]> | undefined;
  }

  /**
   * Returns an overdue node's heartbeat deadline in simulation time. Null while its heartbeats arrive, or if this
   * manager is not the leader.
   */
  silenceOf(nodeId: string): Silence | null {
    const silence = this.subsystem('dispatcher')?.silenceOf(nodeId);
    if (!silence) return null;
    const ahead = this.hardware.monotonicClock(this.machine) - this.kernel.now;
    return { ...silence, heardAt: silence.heardAt - ahead, downAt: silence.downAt - ahead };
  }

  /** Returns what the leader's subsystems are waiting for, with times on this machine's monotonic clock. */
  waits(): Wait[] {
    return this.subsystems.flatMap((subsystem) => subsystem.waits?.() ?? []);
  }

  /** Returns the list of managers that agents are given. */
  remotes(): RemoteManager[] {
    return this.raftNode.members().map(({ nodeId, address }) => ({ nodeId, address }));
  }

  // ---- messages

  /** Handles a control-plane message addressed to this manager. */
  receive({ kind, payload, from }: Envelope): void {
    if (kind === 'control.request') this.calls.handleRequest(payload as ManagerMessages['control.request']);
    else if (kind === 'control.reply') this.calls.handleReply(payload as ManagerMessages['control.reply']);
    else this.router.receive(kind as ManagerMessageKind, payload as Relayed, from);
  }

  /** True if a connection to a Raft peer or an agent cannot be closed, because the other machine no longer responds. */
  get hasSilentPeer(): boolean {
    return this.raftNode.hasSilentPeer || this.router.hasSilentAgent;
  }

  // ---- leadership

  /** Starts or stops leading to match Raft's state. Runs whenever that state may have changed. */
  private followRaft(): void {
    const { state, raftNode } = this;
    const { term } = raftNode.raft.state;
    if (state.leading && (!raftNode.isLeader || state.leading.term !== term)) this.stopLeading();
    if (!state.leading && raftNode.isLeader && state.appliedTerm === term) this.startLeading(term);
    this.noteMembers();
    this.membership.pump();
    this.host.progressed();
  }

  /** Announces newly applied membership changes to waiting joiners and to the subsystems. */
  private noteMembers(): void {
    if (this.appliedChanges.length === 0) return;
    for (const entry of this.appliedChanges.splice(0)) this.membership.applied(entry);
    if (!this.isLeading) return;
    for (const subsystem of this.subsystems) subsystem.membersChanged?.();
  }

  private startLeading(term: number): void {
    this.state.leading = { term, started: false, subsystems: {} };
    this.begin('manager.leader.started', { term, ...this.inheritance() });
    if (this.store.count('cluster') > 0) this.startSubsystems();
    else this.requestWrite('bootstrap');
  }

  /**
   * Describes, for the trace, what this log holds from earlier leaders. `inherited` has the events that caused the
   * changes of its last write. `knownUpTo`, given only for a sole member, is the newest event behind any write.
   */
  private inheritance(): { inherited: EventId[]; knownUpTo?: EventId } {
    const writes = this.raftNode.raft.state.log.entries.flatMap((entry) =>
      'data' in entry && entry.data !== null ? (entry.data as StoreEntry) : [],
    );
    const inherited = [...new Set(Object.values(writes.at(-1)?.causes ?? {}))];
    // Only a forced cluster can lack committed changes, and it has one member.
    if (this.raftNode.members().length > 1 || writes.length === 0) return { inherited };
    const newest = ({ cause, causes }: StoreEntry): EventId =>
      Object.values(causes).reduce((a, b) => Math.max(a, b), cause);
    return { inherited, knownUpTo: writes.reduce((most, entry) => Math.max(most, newest(entry)), 0) };
  }

  private startSubsystems(): void {
    const leading = this.state.leading!;
    leading.started = true;
    this.assemble({});
    for (const subsystem of this.subsystems) leading.subsystems[subsystem.name] = subsystem.state;
    for (const subsystem of this.subsystems) subsystem.start?.();
  }

  private stopLeading(): void {
    for (const subsystem of this.subsystems) subsystem.stop?.();
    this.state.leading = null;
    this.subsystems = [];
    this.byName.clear();
    this.state.turns = [];
    this.state.inFlight = null;
    this.kernel.endIncarnation(this.owner);
    this.state.turnScheduled = false;
    this.membership.abandon();
    this.emit('manager.leader.stopped', {});
    this.calls.leadershipLost();
  }

  /** Creates the subsystems, from their saved `states` if there are any. */
  private assemble(states: Record<string, unknown>): void {
    this.subsystems = createSubsystems(LEADER_SUBSYSTEMS, this.context(), states);
    for (const subsystem of this.subsystems) this.byName.set(subsystem.name, subsystem);
  }

  // ---- writing

  requestWrite(writer: string, data?: unknown): void {
    const { turns } = this.state;
    if (data === undefined && turns.some((turn) => turn.writer === writer && turn.data === undefined)) return;
    turns.push({ writer, data, cause: this.kernel.cause });
    this.scheduleTurn();
  }

  /** Creates or replaces the objects of a prebuilt scenario in one entry. */
  writePrebuilt(objects: readonly StoreObject[]): void {
    this.requestWrite(PREBUILT_WRITER, objects);
  }

  private scheduleTurn(): void {
    if (this.state.turnScheduled || this.state.inFlight !== null || this.state.turns.length === 0) return;
    this.state.turnScheduled = true;
    this.schedule(0, 'manager.turn');
  }

  /** Runs turns until one has something to propose. */
  runTurns(): void {
    this.state.turnScheduled = false;
    while (this.state.leading && this.state.inFlight === null) {
      const turn = this.state.turns.shift();
      if (!turn) return;
      this.kernel.because(turn.cause, () => this.runTurn(turn));
    }
  }

  private runTurn(turn: Turn): void {
    if (this.turnCauses.size > 0) this.turnCauses.clear();
    const transaction = new Transaction(this.store, this.wallClock);
    const decisions: TurnDecision[] = [];
    this.turnDecisions = decisions;
    if (turn.writer === 'bootstrap') bootstrapCluster(transaction, this.state.bootstrap!, this.kernel);
    else if (turn.writer === PREBUILT_WRITER) putAll(transaction, turn.data as readonly StoreObject[]);
    else this.byName.get(turn.writer)?.write(transaction, turn.data);
    this.turnDecisions = null;
    if (transaction.size === 0) {
      for (const decision of decisions) this.kernel.decided(...decision);
      return this.wrote(turn, true);
    }
    const changes = transaction.changes();
    const entry: StoreEntry = {
      note: describeChanges(changes, this.store),
      ...labelSetBy(changes, this.store),
      changes,
      writer: turn.writer,
      cause: this.kernel.cause,
      causes: this.causesOf(changes),
    };
    // Set before proposing: a sole member may apply the entry before `propose` returns.
    const index = this.raftNode.nextIndex();
    const { term } = this.raftNode.raft.state;
    this.state.inFlight = { writer: turn.writer, data: turn.data, cause: turn.cause, index, term, decisions };
    const result = this.raftNode.propose(entry);
    if (result.ok) return;
    this.state.inFlight = null;
    this.wrote(turn, false);
  }

  /** Returns the cause that the writer recorded for each changed object. */
  private causesOf(changes: readonly StoreChange[]): Record<string, EventId> {
    const causes = byId<EventId>();
    for (const change of changes) {
      const id = change.action === 'remove' ? change.id : change.object.id;
      const cause = this.turnCauses.get(id);
      if (cause !== undefined) causes[id] = cause;
    }
    return causes;
  }

  /** Records an event of the current turn as the cause of changes to these objects. */
  private attribute(objects: readonly ObjectRef[], event: EventId): EventId {
    for (const object of objects) this.turnCauses.set(object.slice(object.indexOf(':') + 1), event);
    return event;
  }

  /** Tells the writer that its turn has ended. `ok` is false if Raft did not accept the entry. */
  private wrote(turn: Turn, ok: boolean): void {
    this.byName.get(turn.writer)?.written?.(turn.data, ok);
    if (turn.writer === 'controlapi') this.calls.writeDone((turn.data as { token: string }).token, ok);
  }

  // ---- applying

  private applyEntry(entry: Entry): void {
    this.state.appliedTerm = entry.term;
    if (entry.type === 'conf') {
      this.appliedChanges.push(entry);
      return;
    }
    if (entry.data === null) return;
    const { changes, writer, cause, causes } = entry.data as StoreEntry;
    const { inFlight } = this.state;
    const isOwnProposal = inFlight !== null && inFlight.index === entry.index && inFlight.term === entry.term;
    this.kernel.because(cause, () => {
      if (isOwnProposal)
        this.kernel.begin('store.commit', this.machine, [], {
          index: entry.index,
          term: entry.term,
          writer,
          changes: changes.length,
        });
      const events = this.store.apply(changes, entry.index);
      if (isOwnProposal) for (const decision of inFlight.decisions) this.kernel.decided(...decision);
      this.host.storeChanged(events);
      if (this.isLeading) {
        traceChanges(events, this.store, causes, (kind, objects, payload, why) =>
          this.kernel.emit(kind, this.machine, objects, payload, why ?? this.kernel.cause),
        );
        this.deliver(events);
      }
      if (!isOwnProposal) return;
      this.state.inFlight = null;
      if (writer === 'bootstrap') this.startSubsystems();
      else this.wrote(inFlight, true);
      this.scheduleTurn();
    });
  }

  /** Delivers store events to the subsystems in runs that share a cause, with that cause current. */
  private deliver(events: readonly StoreEvent[]): void {
    const commit = this.kernel.cause;
    const groups = byCause(events);
    for (const subsystem of this.subsystems)
      for (const group of groups) {
        this.kernel.cause = group[0]!.cause ?? commit;
        subsystem.onCommit?.(group);
      }
    this.kernel.cause = commit;
  }

  private applySnapshot(snapshot: Snapshot): void {
    this.store.restore(snapshot.data as StoreState);
    this.emit('raft.snapshot.restored', { index: snapshot.index });
  }

  private logSettings(): LogSettings {
    return theCluster(this.store)?.spec.raft ?? DEFAULT_LOG_SETTINGS;
  }

  // ---- context of subsystems

  /** Dispatches a subsystem's timer. */
  timer(name: string, kind: string, data: unknown): void {
    this.byName.get(name)?.timer?.(kind, data);
  }

  private context(): ManagerContext {
    const { kernel, hardware, machine, raftNode, membership } = this;
    return Object.assign(new ContextClock(kernel, hardware, machine), {
      store: this.store,
      machine,
      nodeId: this.nodeId,
      raftId: raftNode.state.raftId,
      tickLength: raftNode.tickLength,
      sharedEndpoints: this.settings.sharedEndpoints,
      silenceOf: (host) => this.hardware.silenceBetween(host, machine),
      faultOf: (host, traffic, since) => faultBetween(this.hardware, host, machine, traffic, since),
      requestWrite: (name, data) => this.requestWrite(name, data),
      schedule: (name: string, delay: Micros, kind: string, data?: unknown): number =>
        this.schedule(delay, 'manager.timer', { name, kind, data }),
      cancel: (handle) => kernel.cancel(handle),
      random: (purpose: string, subject?: string): Random => kernel.random(purpose, subject),
      newId: (subject?: string) => kernel.chosenId(subject ?? '', swarmId(kernel.random('ids', subject))),
      decisions: kernel.decisions,
      decided: (report) => {
        if (this.turnDecisions) this.turnDecisions.push([report, kernel.cause]);
        else kernel.decided(report);
      },
      emit: (kind, objects, payload, cause) => kernel.emit(kind, machine, objects, payload, cause),
      begin: (kind, objects, payload, cause) =>
        this.attribute(objects, kernel.begin(kind, machine, objects, payload, cause)),
      attribute: (object, event) => {
        this.attribute([object], event);
      },
      members: (): RaftMember[] => raftNode.members(),
      canRemoveMember: (raftId) => raftNode.canRemoveMember(raftId),
      answer: (to, kind, payload, label) => this.transport.answer(to, kind, payload, label),
      agentOf: (nodeId) => this.subsystem('dispatcher')?.agentOf(nodeId) ?? null,
      answersArp: (host) => this.hardware.answersArp(machine, host),
      removeMember: (raftId) => membership.remove(raftId),
      isJoining: (nodeId) => membership.isJoining(nodeId),
      transferLeadership: () => raftNode.transferLeadership(),
    } satisfies Omit<ManagerContext, keyof ContextClock>);
  }
}

function putAll(transaction: Transaction, objects: readonly StoreObject[]): void {
  for (const object of objects) {
    if (transaction.get(object.kind, object.id)) transaction.update(object);
    else transaction.create(object);
  }
}

/** Runs of events with the same cause. */
function byCause(events: readonly StoreEvent[]): (readonly StoreEvent[])[] {
  const groups: (readonly StoreEvent[])[] = [];
  for (let from = 0; from < events.length;) {
    let to = from + 1;
    while (to < events.length && events[to]!.cause === events[from]!.cause) to++;
    groups.push(to - from === events.length ? events : events.slice(from, to));
    from = to;
  }
  return groups;
}
