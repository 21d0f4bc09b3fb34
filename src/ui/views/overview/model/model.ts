/**
 * Builds the Overview's model: what it shows of a snapshot. It is plain data without running clocks, so it stays equal
 * between heartbeats and React need not render. A drawing is an optional overlay that a lesson or the user requests.
 */

import type { Drawing, RequestedDrawings } from '../../../../course/format/page-parts.ts';
import type { Micros, TraceEvent } from '../../../../protocol/events.ts';
import { isOfSession } from '../../../../protocol/highlight.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { eventsUpTo, firstEventAt } from '../../../state/event-log.ts';
import { machineNamed } from '../../../state/rows.ts';
import { loadsOn } from '../../../state/task-loads.ts';
import { dispatcherOf } from '../../canvas/dispatcher-of.ts';
import { type Shown, tilesByMachine } from '../../parts/columns/node-tiles.ts';
import { type ColumnPlan, columnPlan } from '../../parts/columns/plan.ts';
import type { Detail, ServiceLook, Tile } from '../../parts/tile.ts';
import { type WiredNode, wiredNode } from '../../parts/wiring/wired-node.ts';
import { type Capacity, capacityOf, waitingForRoom } from './capacity.ts';
import { cardDetails, desiredDetails, tileDetails, tokenDetails } from './details.ts';
import { type Holdings, holdingsOf } from './holdings.ts';
import { type Loop, loopOf } from './loop.ts';
import { type NamedMark, namedMarks } from './named-marks.ts';
import { type Passage, passageOf } from './passage.ts';
import { type RaftModel, raftOf } from './raft-model.ts';
import { type Rank, ranksOf } from './ranking.ts';
import { imageText, transferOf } from './registry.ts';
import { fatalSilence, isDueLater, lostRelay, type Session, sessionOf } from './sessions.ts';

export interface NodeModel extends WiredNode {
  session: Session | null;
  /** Another node will be marked Down first, so this one shows no countdown, unless a lesson is about heartbeats. */
  isDueLater: boolean;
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

export interface OverviewModel extends ColumnPlan {
  nodes: NodeModel[];
  /** Tasks without a node, and those whose assignment has not left the leader. */
  pending: Tile[];
  raft: RaftModel | null;
  /** The host to which the sessions lead. */
  leader: string | null;
  /** The task that is shown in the leader's components. */
  passage: Passage | null;
  /** A service's reconciliation loop, shown instead of the leader's components. */
  loop: Loop | null;
  registry: string[] | null;
  named: NamedMark[];
  /** A labelled message is in flight, so other labels above the cards are hidden. */
  isSending: boolean;
  /** A mechanism is prominent, so routine traffic fades. */
  isCalmed: boolean;
  /** Set while a request is followed. */
  following?: Following;
}

/** A cluster with more tasks is drawn on the map. Of a request through it, an excerpt is shown. */
export const MOST_TASKS = 900;

/** An event affects the diagram for this long. It covers the default restart delay. */
const RECENT: Micros = 8_000_000;
const CALMING: readonly Drawing[] = [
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

/** `serviceStyles` may include earlier services, for containers that outlive the last manager. */
export function overviewModel(
  snapshot: Snapshot,
  shown: Shown,
  looks: ReadonlyMap<string, ServiceLook>,
  events: readonly TraceEvent[] = [],
  asked: RequestedDrawings = {},
): OverviewModel {
  const { now, eventCount } = snapshot;
  const recent = eventsUpTo(
    events.slice(firstEventAt(events, now - RECENT), firstEventAt(events, now + 1)),
    eventCount,
  );
  let earlier: readonly TraceEvent[] | undefined;
  const past = (): readonly TraceEvent[] => (earlier ??= eventsUpTo(events, eventCount));
  const plan = columnPlan(snapshot, shown.machines, asked);
  const leader = dispatcherOf(snapshot);
  const topics = snapshot.highlights?.map(({ topic }) => topic) ?? [];
  const isSending =
    topics.includes('vote') || (leader !== null && topics.some(isOfSession) && !topics.includes('decision'));
  // Verdicts would distract from a message or the loop, and suggest that the scheduler considers limits.
  const passing = asked.loop === undefined && asked.limit === undefined && !isSending ? recent : [];
  const ranks =
    asked.ranking === undefined ? ranksOf(snapshot, passing, looks, false) : ranksOf(snapshot, past(), looks, true);
  if (asked.ranking === undefined && !isAboutPlacing(snapshot, ranks)) ranks.clear();
  const tiles = tilesByMachine(snapshot, shown, looks, {
    keepsReplaced: asked.replaced !== undefined,
    detailsOf: (host, tile, task) => tileDetails(asked, host, tile, task),
  });
  const waiting = waitingForRoom(snapshot);
  const nodes = plan.nodes.map((column): NodeModel => {
    const machine = machineNamed(snapshot, column.name)!;
    const { name } = machine;
    const transfer = asked.registry === undefined ? '' : transferOf(machine, snapshot, past());
    const session = sessionOf(machine, column, leader, snapshot);
    if (session && asked['node-heartbeat'] !== undefined) session.missed ??= fatalSilence(name, snapshot, past());

    if (session && isSending) session.lostRelay = lostRelay(name, snapshot, recent);
    return {
      ...wiredNode(column, tiles.get(name) ?? [], plan, snapshot),
      session,
      isDueLater: asked['node-heartbeat'] === undefined && isDueLater(name, snapshot),
      rank: ranks.get(name) ?? null,
      holdings: holdingsOf(machine, snapshot, recent, asked.certificate !== undefined),
      details: [
        ...cardDetails(asked, machine, snapshot),
        ...(asked.token === undefined ? [] : tokenDetails(machine, past())),
        ...(transfer ? [{ text: transfer }] : []),
      ],
      desired: asked.desired === undefined ? [] : desiredDetails(machine),
      capacity: capacityOf(machine, snapshot, waiting),
      showsCores:
        loadsOn(snapshot, machine).length >= Math.max(1, machine.cpus) ||
        (asked.cores !== undefined && machine.power && machine.role !== null),
    };
  });
  const showsComponents = asked.leader !== undefined;
  const loop = asked.loop === undefined || showsComponents ? null : loopOf(snapshot, past(), asked.loop);
  return {
    ...plan,
    nodes,
    pending: tiles.get(null) ?? [],
    raft: raftOf(snapshot),
    leader,
    isLeaderOpen: showsComponents || loop !== null,
    loop,
    registry: plan.hasRegistry ? (snapshot.pushedImages ?? []).map(imageText) : null,
    passage: showsComponents && leader ? passageOf(snapshot, events) : null,
    named: namedMarks(snapshot, events, asked),
    isSending,
    isCalmed:
      nodes.some(({ rank, holdings }) => rank || holdings.certificate) ||
      CALMING.some((name) => asked[name] !== undefined),
  };
}

/** Verdicts are shown while the caption is about scheduling, and afterwards only if all nodes were rejected. */
function isAboutPlacing({ story, highlights = [] }: Snapshot, ranks: ReadonlyMap<string, Rank>): boolean {
  const phase = story?.phase.is ?? 'recap';
  if (phase === 'recap') return [...ranks.values()].every(({ verdict }) => verdict === 'rejected');
  return (
    ['created', 'scheduled', 'rescheduling'].includes(phase) || highlights.some(({ topic }) => topic === 'decision')
  );
}
