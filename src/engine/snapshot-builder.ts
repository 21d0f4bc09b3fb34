/**
 * Builds the snapshot that the page draws from the state of machines, managers and runtimes. Unchanged rows are the
 * same objects as before, so snapshots can be compared by identity. So are unchanged lists.
 *
 * Nodes, services and tasks come from the leader's store or, while there is no leader, from the store of the most
 * advanced running manager.
 * A machine's row is rebuilt when its `activity` has risen, so every event that can change the row must count there.
 */

import { keep, keepRows } from '../lib/keep-rows.ts';
import type { EventId, Micros, TraceEvent } from '../protocol/events.ts';
import type { Highlight } from '../protocol/highlight.ts';
import type { ImageView, LinkView, NodeView, QuorumView, Snapshot } from '../protocol/snapshot.ts';
import type { TaskLoad } from '../protocol/task-load.ts';
import type { VisitorsView } from '../protocol/visitors.ts';
import type { Cluster } from './cluster.ts';
import { retainedEvents } from './kernel/trace.ts';
import type { Machine } from './machine.ts';
import type { Manager } from './manager/manager.ts';
import type { NodeNetwork } from './network/node-network.ts';
import { NetworkViewBuilder } from './network/view-builder.ts';
import { shownManager } from './reference-manager.ts';
import { clusterView, networkViews } from './snapshot/cluster-rows.ts';
import { builtImageViews } from './snapshot/image-rows.ts';
import { taskLoads } from './snapshot/load-rows.ts';
import { MachineRows } from './snapshot/machine-rows.ts';
import { linkViews, messageViews } from './snapshot/message-rows.ts';
import { NodeRows } from './snapshot/node-rows.ts';
import { pushedImages } from './snapshot/pushed-images.ts';
import { endOfLeadership, quorumView } from './snapshot/quorum-row.ts';
import { RaftRows } from './snapshot/raft-rows.ts';
import { DecisionRows, WaitRows } from './snapshot/reason-rows.ts';
import { ServiceRows } from './snapshot/service-rows.ts';
import { TaskRows } from './snapshot/task-rows.ts';
import type { Store } from './store/store.ts';
import { visitorsView } from './visitors/visitors-view.ts';

/** The rows that follow from a manager's store alone. */
type StoreRows = Required<Pick<Snapshot, 'services' | 'cluster' | 'networks'>>;

type SwarmRows = StoreRows & Pick<Snapshot, 'nodes' | 'tasks'>;

/** The machines that have not been removed, as of a trace event. */
interface PresentMachines {
  event: EventId;
  present: readonly Machine[];
  networks: readonly NodeNetwork[];
}

const NO_SWARM: SwarmRows = { nodes: [], services: [], tasks: [], cluster: null, networks: [] };

export class SnapshotBuilder {
  private readonly source: Cluster;
  private readonly machines: MachineRows;
  private readonly nodes = new NodeRows((nodeId) => this.hostOf(nodeId));
  private readonly services = new ServiceRows();
  private readonly tasks = new TaskRows();
  private readonly network = new NetworkViewBuilder();
  private readonly waits = new WaitRows();
  private readonly decisions = new DecisionRows();
  private roll: PresentMachines | null = null;
  /** The rows of the nodes, with the moment at which they were built. */
  private nodeRows: { moment: string; views: NodeView[] } | null = null;
  /** With the store and version that the rows were built from. */
  private fromStore: { rows: StoreRows; store: Store; version: number } | null = null;
  private quorum: QuorumView | null = null;
  private leaderlessSince: Micros | null = null;
  private pushedImages: ImageView[] = [];
  private highlights: Highlight[] = [];
  private visitors: VisitorsView | null = null;
  private taskLoads: TaskLoad[] = [];
  private links: readonly LinkView[] = [];

  constructor(source: Cluster) {
    this.source = source;
    this.machines = new MachineRows(source.kernel, new RaftRows((nodeId) => this.hostOf(nodeId)));
  }

  /** Takes every trace event. */
  noteEvent(event: TraceEvent): void {
    this.tasks.noteEvent(event);
    if (event.kind === 'manager.leader.started') this.leaderlessSince = null;
  }

  build(): Snapshot {
    const { kernel, hardware, fabric, epochMs } = this.source;
    const { present, networks: nodeNetworks } = this.takeRoll();
    const managers = present.filter(({ swarm }) => swarm.manager !== null);
    const manager = shownManager(managers);
    // Looks in the trace for when the leader was lost, because no snapshot may have seen it, as after a rewind.
    const leaderlessSince = (): Micros =>
      (this.leaderlessSince ??= endOfLeadership(retainedEvents(kernel.state.trace)) ?? kernel.now);
    this.quorum = keep(this.quorum, manager && quorumView(manager, managers, hardware, leaderlessSince));
    if (this.quorum?.leader !== null) this.leaderlessSince = null;
    this.links = keep<readonly LinkView[]>(this.links, linkViews(hardware));
    this.highlights = keep(this.highlights, this.source.highlights);
    this.pushedImages = keep(this.pushedImages, builtImageViews(pushedImages(present)));
    const { nodes, services, tasks, cluster, networks } = manager ? this.swarmRows(manager) : NO_SWARM;
    const network = this.network.build(nodeNetworks, fabric);
    this.taskLoads = keepRows(this.taskLoads, taskLoads(present, kernel.now), ({ container }) => container);
    const isSending = network.loads.some(({ ambient, running }) => ambient && running);
    this.visitors = visitorsView(fabric.visitors.state, isSending, kernel.now, this.visitors);
    return {
      now: kernel.now,
      epochMs,
      seed: kernel.state.seed,
      eventCount: kernel.state.trace.lastId,
      machines: this.machines.build(present),
      nodes,
      services,
      tasks,
      messages: messageViews(hardware),
      highlights: this.highlights,
      quorum: this.quorum,
      cluster,
      networks,
      links: this.links,
      pushedImages: this.pushedImages,
      raftHold: hardware.state.raftHold ?? null,
      unsafeCommits: hardware.state.unsafeCommits ?? null,
      lastWritten: hardware.state.lastWritten ?? 0,
      commands: this.source.commands,
      inferredCalls: this.source.inference.state.calls,
      visitors: this.visitors,
      taskLoads: this.taskLoads,
      waits: this.waits.build(present, manager, this.source.commands, hardware.state.stalls, kernel.now),
      decisions: this.decisions.build(kernel.state.journal, manager?.store),
      network,
      error: null,
    };
  }

  /** Lists the machines that are present. Caches them until the next trace event, as none comes or goes without one. */
  private takeRoll(): PresentMachines {
    const event = this.source.kernel.state.trace.lastId;
    if (this.roll?.event === event) return this.roll;
    const present = this.source.machines.filter(({ hardwareState }) => !hardwareState.removed);
    this.roll = { event, present, networks: present.map(({ network }) => network) };
    return this.roll;
  }

  private swarmRows(manager: Manager): SwarmRows {
    const { store } = manager;
    const rows = this.storeRows(store);
    // Overdue heartbeats depend on the time. One frame takes several snapshots of the same moment.
    const { now, executed, trace } = this.source.kernel.state;
    const moment = `${now} ${executed} ${trace.lastId} ${store.state.version}`;
    if (this.nodeRows?.moment !== moment) this.nodeRows = { moment, views: this.nodes.build(manager) };
    const nodes = this.nodeRows.views;
    return { ...rows, nodes, tasks: this.tasks.build(store, nodes) };
  }

  /** Returns the rows that depend only on the store, and rebuilds them only for another store or a new version. */
  private storeRows(store: Store): StoreRows {
    const { version } = store.state;
    const known = this.fromStore;
    if (known?.store === store && known.version === version) return known.rows;
    this.tasks.follow(store);
    const rows: StoreRows = {
      services: this.services.build(store, this.tasks, this.source.library),
      cluster: keep(known?.rows.cluster, clusterView(store)),
      networks: keep(known?.rows.networks, networkViews(store)),
    };
    this.fromStore = { rows, store, version };
    return rows;
  }

  private hostOf(nodeId: string): string | null {
    return this.takeRoll().present.find(({ swarm }) => swarm.state.identity?.nodeId === nodeId)?.name ?? null;
  }
}
