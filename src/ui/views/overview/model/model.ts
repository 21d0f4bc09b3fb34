/**
 * Builds the Overview's model: what it shows of a snapshot. It is plain data without running clocks, so it stays equal
 * between heartbeats and React need not render. A drawing is an optional overlay that a lesson or the user requests.
 */

import type { Drawing, Layer, RequestedDrawings } from '../../../../course/format/page-parts.ts';
import type { Micros, TraceEvent } from '../../../../protocol/events.ts';
import { isOfSession } from '../../../../protocol/highlight.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { currentOf } from '../../../../protocol/story.ts';
import { eventsUpTo, firstEventAt } from '../../../state/event-log.ts';
import { USUAL_LAYERS } from '../../../state/layer-modes.ts';
import { machineNamed } from '../../../state/rows.ts';
import { loadsOn } from '../../../state/task-loads.ts';
import { type ShownRows, tilesByMachine } from '../../parts/columns/node-tiles.ts';
import { type ColumnPlan, columnPlan } from '../../parts/columns/plan.ts';
import { type Detail, type ServiceStyle, type Tile, withVersionTag } from '../../parts/tile.ts';
import { type WiredNode, wiredNode } from '../../parts/wiring/wired-node.ts';
import { dispatcherOf } from '../../shared/dispatcher-of.ts';
import { type Capacity, capacityOf, tasksAwaitingResources } from './capacity.ts';
import { cardDetails, desiredDetails, tileDetails, tokenDetails } from './details.ts';
import { gossipDetails } from './gossip.ts';
import { type Holdings, holdingsOf } from './holdings.ts';
import { type LegendEntry, legendEntries } from './legend.ts';
import { type ReconcileLoop, reconcileLoopOf } from './loop.ts';
import { type RaftModel, raftOf } from './raft-model.ts';
import { type Rank, ranksOf } from './ranking.ts';
import { imageText, transferOf } from './registry.ts';
import { fatalMissedHeartbeats, lostRelay, nextMarkedDown, type Session, sessionOf } from './sessions.ts';
import { type TaskProgress, taskProgressOf } from './task-progress.ts';

export interface NodeModel extends WiredNode {
  session: Session | null;
  /** One card at a time shows its missed heartbeats, unless a lesson is about them. */
  showsHearts: boolean;
  /** The scheduler's verdict on this node, or null if none is shown. */
  rank: Rank | null;
  holdings: Holdings;
  details: Detail[];
  /** The heading and the lines of its copy of the desired state, if that is shown. */
  desired: Detail[];
  capacity: Capacity | null;
  /** It has enough tasks with a CPU cost to use all its cores, or a lesson asks for them. */
  showsCores: boolean;
}

interface Following {
  /** The hosts, tiles and networks that the request passes, by their name, ref and id. */
  passed: string[];
  /** The others have been left out. */
  isExcerpt: boolean;
}

/** What the model takes from `state/layers.ts`. */
export interface Screen {
  layers: readonly Layer[];
  isProjected: boolean;
}

export interface OverviewModel extends ColumnPlan, Screen {
  nodes: NodeModel[];
  /** Tasks without a node, and those whose assignment has not left the leader. */
  pending: Tile[];
  /** The caption's step speaks of tasks that have no node yet. */
  announcesPending: boolean;
  raft: RaftModel | null;
  /** The host to which the sessions lead. */
  leader: string | null;
  /** The task that is shown in the leader's components. */
  passage: TaskProgress | null;
  /** A service's reconciliation loop, shown instead of the leader's components. */
  loop: ReconcileLoop | null;
  registry: string[] | null;
  legend: LegendEntry[];
  /** The clients use an application, and their card shows its answers. */
  hasVisitors: boolean;
  /** A labelled message is in flight, so other labels above the cards are hidden. */
  isSending: boolean;
  /** A verdict, a certificate or one of `TRAFFIC_FADING_DRAWINGS` is shown, so routine traffic fades. */
  isCalmed: boolean;
  /** Set if only one kind of link between the nodes is shown. */
  only?: 'raft' | 'sessions';
  /** The requests between the services are left out. */
  hidesInternalTraffic?: true;
  /** Set while a request is followed. */
  following?: Following;
}

/** A cluster with more tasks is drawn on the map. Of a request through it, an excerpt is shown. */
export const MAX_COLUMN_TASKS = 900;

/** An event affects the diagram for this long. It covers the default restart delay. */
const RECENT_WINDOW: Micros = 8_000_000;
const TRAFFIC_FADING_DRAWINGS: readonly Drawing[] = [
  'session',
  'node-heartbeat',
  'assignment',
  'slot',
  'ranking',
  'leader',
  'backends',
  'gossip',
  'probe',
  'volume',
  'secret',
];

const announcesNewTasks = ({ story }: Snapshot): boolean =>
  story ? ['created', 'down'].includes(currentOf(story).phase.is) : false;

/**
 * `shown` has the rows that pass the user's filter. A drawing is on if its entry in `requested` is not undefined.
 * `serviceStyles` may include earlier services, for containers that outlive the last manager.
 */
export function overviewModel(
  snapshot: Snapshot,
  shown: ShownRows,
  serviceStyles: ReadonlyMap<string, ServiceStyle>,
  events: readonly TraceEvent[] = [],
  requested: RequestedDrawings = {},
  { layers, isProjected }: Screen = { layers: USUAL_LAYERS, isProjected: false },
): OverviewModel {
  const hasManagers = layers.includes('managers');
  const { now, eventCount } = snapshot;
  const recent = eventsUpTo(
    events.slice(firstEventAt(events, now - RECENT_WINDOW), firstEventAt(events, now + 1)),
    eventCount,
  );
  let cachedPast: readonly TraceEvent[] | undefined;
  const pastEvents = (): readonly TraceEvent[] => (cachedPast ??= eventsUpTo(events, eventCount));
  const plan = columnPlan(snapshot, shown.machines, requested);
  const leader = dispatcherOf(snapshot);
  const topics = hasManagers ? (snapshot.highlights?.map(({ topic }) => topic) ?? []) : [];
  const isSending =
    topics.includes('vote') || (leader !== null && topics.some(isOfSession) && !topics.includes('decision'));
  // The scheduler's verdicts are left out where they would distract from a message or the loop, and beside memory
  // limits, where they would suggest that the scheduler considers those.
  const rankEvents =
    hasManagers && requested.loop === undefined && requested.limit === undefined && !isSending ? recent : [];
  const ranks =
    requested.ranking === undefined
      ? ranksOf(snapshot, rankEvents, serviceStyles, false)
      : ranksOf(snapshot, pastEvents(), serviceStyles, true);
  if (requested.ranking === undefined && !isAboutScheduling(snapshot, ranks)) ranks.clear();
  const tiles = tilesByMachine(snapshot, shown, serviceStyles, {
    keepsReplaced: requested.replaced !== undefined,
    marksNews: isProjected,
    detailsOf: (host, tile, task) => tileDetails(requested, host, tile, task),
  });
  const waiting = tasksAwaitingResources(snapshot);
  const nodes = plan.nodes.map((column): NodeModel => {
    const machine = machineNamed(snapshot, column.name)!;
    const { name } = machine;
    const transfer = requested.registry === undefined ? '' : transferOf(machine, snapshot, pastEvents());
    const session = hasManagers ? sessionOf(machine, column, leader, snapshot) : null;
    const isAboutHeartbeats = requested['node-heartbeat'] !== undefined;
    if (session && isAboutHeartbeats) session.missed ??= fatalMissedHeartbeats(name, snapshot, pastEvents());
    if (session && isSending) session.lostRelay = lostRelay(name, snapshot, recent);
    const onNode = tiles.get(name) ?? [];
    const holdings = holdingsOf(
      machine,
      snapshot,
      recent,
      requested.certificate !== undefined,
      layers.includes('volumes'),
    );
    return {
      ...wiredNode(column, isProjected ? onNode.map(withVersionTag) : onNode, plan, snapshot),
      hasTimer: hasManagers && column.hasTimer,
      session,
      showsHearts: Boolean(session?.missed) && (isAboutHeartbeats || name === nextMarkedDown(plan.nodes, snapshot)),
      rank: ranks.get(name) ?? null,
      holdings,
      details: [
        ...cardDetails(requested, machine, snapshot),
        ...(requested.token === undefined ? [] : tokenDetails(machine, pastEvents())),
        ...(transfer ? [{ text: transfer }] : []),
        ...(layers.includes('gossip') ? gossipDetails(machine, snapshot) : []),
      ],
      desired: requested.desired === undefined ? [] : desiredDetails(machine),
      capacity: capacityOf(machine, snapshot, waiting),
      showsCores:
        loadsOn(snapshot, machine).length >= Math.max(1, machine.cpus) ||
        (requested.cores !== undefined && machine.power && machine.role !== null),
    };
  });
  const showsComponents = requested.leader !== undefined;
  const loop =
    requested.loop === undefined || showsComponents ? null : reconcileLoopOf(snapshot, pastEvents(), requested.loop);
  return {
    ...plan,
    layers,
    isProjected,
    nodes,
    pending: tiles.get(null) ?? [],
    announcesPending: announcesNewTasks(snapshot),
    raft: raftOf(snapshot),
    leader,
    isLeaderOpen: showsComponents || loop !== null,
    loop,
    registry: plan.hasRegistry ? (snapshot.pushedImages ?? []).map(imageText) : null,
    passage: showsComponents && leader ? taskProgressOf(snapshot, events) : null,
    legend: hasManagers ? legendEntries(snapshot, events, requested) : [],
    hasVisitors: Boolean(snapshot.visitors?.applications.length),
    isSending,
    isCalmed:
      nodes.some(({ rank, holdings }) => rank || holdings.certificate) ||
      TRAFFIC_FADING_DRAWINGS.some((name) => requested[name] !== undefined),
  };
}

/** Verdicts are shown while the caption is about scheduling, and afterwards only if all nodes were rejected. */
function isAboutScheduling({ story, highlights = [] }: Snapshot, ranks: ReadonlyMap<string, Rank>): boolean {
  const phase = story?.phase.is ?? 'recap';
  if (phase === 'recap') return [...ranks.values()].every(({ verdict }) => verdict === 'rejected');
  return (
    ['created', 'scheduled', 'rescheduling'].includes(phase) || highlights.some(({ topic }) => topic === 'decision')
  );
}
