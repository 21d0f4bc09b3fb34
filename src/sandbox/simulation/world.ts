/** The worker's interface to a simulation. `engine/cluster.ts` implements it, and tests can fake it. */

import type { ApiRequest, Peeked } from '../../protocol/api.ts';
import type { CommandReport, CommandsView } from '../../protocol/command-report.ts';
import type { EventId, Micros, TraceEvent } from '../../protocol/events.ts';
import type { Fault, FaultResult } from '../../protocol/faults.ts';
import type { HostFileChange, HostFilesView, SwarmFile } from '../../protocol/host-files.ts';
import type { Inventory } from '../../protocol/inventory.ts';
import type { CallOrigin, HostNetworkInfo, LoadOrder, NetworkCall, WorldReply } from '../../protocol/network-call.ts';
import type { NodeRejection } from '../../protocol/reasons.ts';
import type { Decisions, DirectoryEntry } from '../../protocol/replay.ts';
import type { RequestHistory } from '../../protocol/request-history.ts';
import type { MessageView, Snapshot } from '../../protocol/snapshot.ts';
import type { Start } from '../../protocol/start.ts';
import type { RequestCount } from '../../protocol/story.ts';

export interface World {
  readonly now: Micros;
  readonly nextEventAt: Micros | null;
  /** Unix time in milliseconds at virtual time 0. Setting it shifts the hosts' clocks and changes nothing else. */
  epochMs: number;
  /** Runs events up to `until`, or until an option stops it. Returns how many ran. */
  advance(until: Micros, options?: AdvanceOptions): number;
  /** Grows whenever a watched packet moves. */
  readonly watchedMoves: number;
  request(host: string, request: ApiRequest): number;
  /** Answers a read without changing anything; null if it has to be sent with `request`. Only a simulated cluster can. */
  peek?(host: string, request: ApiRequest): Peeked | null;
  /** Takes a client's report about a command. Returns false if it changes nothing. Only a simulated cluster can. */
  report?(host: string, report: CommandReport): boolean;
  readonly commands?: CommandsView;
  cancelRequest(id: number): void;
  /** Disconnects all clients at once. */
  abandonClients(): void;
  /** Writes to a streamed request's input. Null closes the input. */
  requestInput(id: number, text: string | null): void;
  fault(fault: Fault): FaultResult;
  /** The files that a host's shell shares with the engine. Only a simulated cluster has them. */
  hostFiles?(host: string): HostFilesView | undefined;
  swarmFiles?(host: string): SwarmFile[];
  changeHostFiles?(host: string, change: HostFileChange): void;
  /** Opens a connection into the simulated network. Its replies come through `takeReplies`. */
  openConnection(origin: CallOrigin, call: NetworkCall): number;
  closeConnection(id: number): void;
  /** Starts a load generator outside the cluster and returns its id. */
  startLoad(order: LoadOrder): number;
  stopLoad(id: number): void;
  hostNetwork(host: string): HostNetworkInfo;
  /** How far a host's clock is ahead of true time. */
  clockAhead(host: string): Micros;
  takeReplies(): WorldReply[];
  /** Events since the last call. */
  takeEvents(): TraceEvent[];
  event(id: EventId): TraceEvent | undefined;
  /** Events still remembered, oldest first. */
  events(): Iterable<TraceEvent>;
  snapshot(): Snapshot;
  /** Only a simulated cluster can list its settings. */
  inventory?(): Inventory;
  /** Returns why the scheduler's filters would reject a node for a task now. Only a simulated cluster can. */
  judgeNode?(taskId: string, nodeId: string): readonly NodeRejection[] | null;
  /** Messages that have arrived since the last call (the newest ones, if there were very many). */
  takePassedMessages(): MessageView[];
  /** Fingerprint of everything that has happened. */
  readonly eventHash: string;
  /** How many queue events have run. */
  readonly executed: number;
  /** The newest event of the trace. */
  readonly lastEventId: EventId;
  /** Only a simulated cluster has a scenario. */
  readonly start?: Start;
  /** The last event of forming the scenario. */
  readonly formedAt?: EventId;
  /** Counts the load generators' requests that ended between two events. Null if the first is too long ago. */
  requestsBetween?(from: EventId, to: EventId): RequestCount | null;
  /** The load generators' requests so far. Its list is edited in place. */
  readonly requestHistory?: RequestHistory;
  /** Lists a coming request of a load generator among the snapshot's flows, without changing any event. Null undoes that. */
  inspectFlow?(id: number | null): void;
  /** The random decisions so far. */
  decisions(): Decisions;
  /** Repeats the decisions of a saved run from now on; null ends that. */
  steer(decisions: Decisions | null): void;
  readonly isSteered: boolean;
  /** Lets chance take the course of this seed from now on. */
  reseed(seed: number): void;
  /** Ids of the newest requests that were answered with an error. */
  readonly rejectedRequests: readonly number[];
  /** Lists the objects that a request to this host can refer to by id. */
  directory(host: string): DirectoryEntry[];
  /** Finds the position of an id in its random stream; null if no run with this seed makes it. */
  idLocator(): (id: string) => number | null;
  /** Captures the whole state for `SessionPlatform.restoreWorld`. */
  checkpoint(): WorldCheckpoint;
  /** True if a pass over the whole state, as for a checkpoint, takes longer than a few frames. */
  readonly isLarge?: boolean;
  /** The size of the state. A checkpoint takes about as long as running this many queue events. */
  readonly size?: number;
}

/** Conditions that stop `advance` early. */
export interface AdvanceOptions {
  /** Stops after an event that produced a reply. */
  stopOnReply?: boolean;
  /** Stops when a watched packet has moved. */
  stopOnHop?: boolean;
  /** Stops after this trace event. */
  untilEvent?: EventId;
  /** Stops after this many queue events. */
  limit?: number;
  /** Stops after a matching trace event. */
  stopOn?: (event: TraceEvent) => boolean;
}

/** A saved simulation state. Its content is private to the engine. */
export interface WorldCheckpoint {
  /** Later checkpoints have greater numbers. */
  readonly serial: number;
  /** The estimated bytes that it holds on to, by the serial number of the checkpoint that first held them. */
  readonly bytes: ReadonlyMap<number, number>;
  /** Set if it holds no state, because the simulation is formed again from this scenario. */
  readonly start?: Start;
}
