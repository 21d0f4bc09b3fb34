/**
 * Applies a delta to a snapshot, as pure functions. Unchanged rows and tables keep their identity, so `===` shows what
 * to redraw. A changed row keeps its position, and a new one goes to the end. A field that the delta leaves out is
 * unchanged, whereas null clears it.
 */
import type { LoadView, NetworkView } from './network-view.ts';
import { NO_NETWORK } from './network-view.ts';
import { positionsOf, reusePositions } from './row-positions.ts';
import {
  type NetworkDelta,
  type NetworkTable,
  networkKeys,
  type RowChanges,
  type Snapshot,
  type SnapshotDelta,
} from './snapshot.ts';

export function applyDelta(before: Snapshot, delta: SnapshotDelta): Snapshot {
  return {
    ...before,
    now: delta.now,
    eventCount: delta.eventCount,
    machines: mergeRows(before.machines, (row) => row.name, delta.machines, delta.removedMachines),
    nodes: mergeRows(before.nodes, (row) => row.id, delta.nodes, delta.removedNodes),
    services: mergeRows(before.services, (row) => row.id, delta.services, delta.removedServices),
    tasks: mergeRows(before.tasks, (row) => row.id, delta.tasks, delta.removedTasks),
    messages: mergeRows(before.messages, (row) => row.id, delta.messages, delta.removedMessages),
    ...(delta.highlights && { highlights: delta.highlights }),
    ...((delta.recentMessages || delta.removedRecentMessages) && {
      recentMessages: mergeRows(
        before.recentMessages ?? [],
        (row) => row.id,
        delta.recentMessages,
        delta.removedRecentMessages,
      ),
    }),
    ...((delta.recentRequests || delta.removedRecentRequests) && {
      recentRequests: mergeRows(
        before.recentRequests ?? [],
        (row) => row.id,
        delta.recentRequests,
        delta.removedRecentRequests,
      ),
    }),
    quorum: delta.quorum === undefined ? before.quorum : delta.quorum,
    ...(delta.cluster !== undefined && { cluster: delta.cluster }),
    ...(delta.checks && { checks: delta.checks }),
    ...(delta.networks && { networks: delta.networks }),
    ...(delta.story !== undefined && { story: delta.story }),
    ...(delta.lastAction !== undefined && { lastAction: delta.lastAction }),
    ...(delta.followed !== undefined && { followed: delta.followed }),
    ...(delta.typedRequest !== undefined && { typedRequest: delta.typedRequest }),
    ...(delta.findings && { findings: delta.findings }),
    ...(delta.surprises && { surprises: delta.surprises }),
    ...(delta.earlyCalls && { earlyCalls: delta.earlyCalls }),
    ...(delta.commands && { commands: delta.commands }),
    ...(delta.raftHold !== undefined && { raftHold: delta.raftHold }),
    ...(delta.unsafeCommits !== undefined && { unsafeCommits: delta.unsafeCommits }),
    ...(delta.lastWritten !== undefined && { lastWritten: delta.lastWritten }),
    ...(delta.pushedImages && { pushedImages: delta.pushedImages }),
    ...(delta.links && { links: delta.links }),
    ...(delta.visitors !== undefined && { visitors: delta.visitors }),
    ...(delta.waits && { waits: delta.waits }),
    ...(delta.decisions && { decisions: delta.decisions }),
    ...(delta.taskLoads && { taskLoads: delta.taskLoads }),
    ...(delta.inferredCalls && { inferredCalls: delta.inferredCalls }),
    network: delta.network ? mergeNetwork(before.network ?? NO_NETWORK, delta.network) : before.network,
    ...(delta.stale !== undefined && { stale: delta.stale }),
    error: delta.error === undefined ? before.error : delta.error,
  };
}

function mergeNetwork(
  before: NetworkView,
  {
    flows,
    loads,
    sample,
    failedSample,
    failedRequest,
    refusedLogins,
    programs,
    traces,
    requests,
    ...tables
  }: NetworkDelta,
): NetworkView {
  const merged = Object.entries(tables).map(([name, changes]) => {
    const table = name as NetworkTable;
    const { changed, removed } = changes as RowChanges<object, string>;
    return [
      table,
      mergeRows<object, string>(before[table], networkKeys[table] as (row: object) => string, changed, removed),
    ];
  });
  const targetsOf = (load: number): LoadView['targets'] => before.loads.find(({ id }) => id === load)!.targets;
  return {
    ...before,
    ...(flows && { flows }),
    ...(loads && { loads: loads.map((load) => ({ ...load, targets: load.targets ?? targetsOf(load.id) })) }),
    ...(sample !== undefined && { sample: sample ?? undefined }),
    ...(failedSample !== undefined && { failedSample: failedSample ?? undefined }),
    ...(failedRequest !== undefined && { failedRequest: failedRequest ?? undefined }),
    ...(refusedLogins !== undefined && { refusedLogins: refusedLogins ?? undefined }),
    ...(programs !== undefined && { programs: programs ?? undefined }),
    ...(traces && { traces }),
    ...(requests && { requests }),
    ...Object.fromEntries(merged),
  };
}

/** Puts changed rows in place, appends new ones, drops removed ones. */
export function mergeRows<Row extends object, Key extends string | number>(
  before: readonly Row[],
  keyOf: (row: Row) => Key,
  changed: Row[] | undefined,
  removed: Key[] | undefined,
): Row[] {
  const hasChanges = changed !== undefined && changed.length > 0;
  const hasRemovals = removed !== undefined && removed.length > 0;
  if (!hasChanges && !hasRemovals) return before as Row[];
  let rows = before as Row[];
  if (hasRemovals) {
    const gone = new Set(removed);
    rows = before.filter((row) => !gone.has(keyOf(row)));
  }
  if (!hasChanges) return rows;
  const merged = rows === before ? before.slice() : rows;
  const positions = positionsOf(rows, keyOf);
  for (const row of changed) {
    const key = keyOf(row);
    const index = positions.get(key);
    // Versions of a table share one position map, so it may name a row that only a later version has.
    const known = index === undefined ? undefined : merged[index];
    if (index !== undefined && known !== undefined && keyOf(known) === key) merged[index] = row;
    else {
      positions.set(key, merged.length);
      merged.push(row);
    }
  }
  reusePositions(positions, merged);
  return merged;
}
