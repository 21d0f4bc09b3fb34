/**
 * Computes the delta between two snapshots. The engine replaces rows and never edits them, so rows are compared by
 * identity, and only those that differ are read. A rewind rebuilds every row, and those that come out equal are not sent.
 */

import { cached } from '../../lib/cached.ts';
import { deepEqual } from '../../lib/deep-equal.ts';
import { changedRows } from '../../lib/row-changes.ts';
import { NO_COMMANDS } from '../../protocol/command-report.ts';
import type { BalancerView, LoadView, NetworkView } from '../../protocol/network-view.ts';
import {
  type LoadDelta,
  type NetworkDelta,
  type NetworkTable,
  networkKeys,
  type RowChanges,
  type Snapshot,
  type SnapshotDelta,
} from '../../protocol/snapshot.ts';

function diffRows<Row, Key>(
  before: readonly Row[],
  after: readonly Row[],
  keyOf: (row: Row) => Key,
  isSame: (a: Row, b: Row) => boolean = deepEqual,
): RowChanges<Row, Key> {
  const { removed, added } = changedRows(before, after);
  const old = new Map(removed.map((row) => [keyOf(row), row]));
  const changed: Row[] = [];
  for (const row of added) {
    const key = keyOf(row);
    const known = old.get(key);
    if (known === undefined || !isSame(known, row)) changed.push(row);
    old.delete(key);
  }
  return { changed, removed: [...old.keys()] };
}

/** The delta that turns `before` into `after`. Parts without changes are left out. */
export function diffSnapshots(before: Snapshot, after: Snapshot): SnapshotDelta {
  const machines = diffRows(before.machines, after.machines, (row) => row.name);
  const nodes = diffRows(before.nodes, after.nodes, (row) => row.id);
  const services = diffRows(before.services, after.services, (row) => row.id);
  const tasks = diffRows(before.tasks, after.tasks, (row) => row.id);
  const messages = diffRows(before.messages, after.messages, (row) => row.id);
  const ended = diffRows(before.recentMessages ?? [], after.recentMessages ?? [], (row) => row.id);
  const requests = diffRows(before.recentRequests ?? [], after.recentRequests ?? [], (row) => row.id);
  const network = before.network === after.network ? {} : diffNetwork(before.network, after.network);
  return {
    now: after.now,
    eventCount: after.eventCount,
    ...(machines.changed.length > 0 && { machines: machines.changed }),
    ...(machines.removed.length > 0 && { removedMachines: machines.removed }),
    ...(nodes.changed.length > 0 && { nodes: nodes.changed }),
    ...(nodes.removed.length > 0 && { removedNodes: nodes.removed }),
    ...(services.changed.length > 0 && { services: services.changed }),
    ...(services.removed.length > 0 && { removedServices: services.removed }),
    ...(tasks.changed.length > 0 && { tasks: tasks.changed }),
    ...(tasks.removed.length > 0 && { removedTasks: tasks.removed }),
    ...(messages.changed.length > 0 && { messages: messages.changed }),
    ...(messages.removed.length > 0 && { removedMessages: messages.removed }),
    ...(ended.changed.length > 0 && { recentMessages: ended.changed }),
    ...(ended.removed.length > 0 && { removedRecentMessages: ended.removed }),
    ...(requests.changed.length > 0 && { recentRequests: requests.changed }),
    ...(requests.removed.length > 0 && { removedRecentRequests: requests.removed }),
    ...(before.highlights !== after.highlights && { highlights: after.highlights ?? [] }),
    ...(Object.keys(network).length > 0 && { network }),
    ...(before.quorum !== after.quorum && { quorum: after.quorum }),
    ...(before.cluster !== after.cluster && { cluster: after.cluster ?? null }),
    ...(before.checks !== after.checks && { checks: after.checks ?? [] }),
    ...(before.networks !== after.networks && { networks: after.networks ?? [] }),
    ...(before.lastAction !== after.lastAction && { lastAction: after.lastAction ?? null }),
    ...(before.story !== after.story && { story: after.story ?? null }),
    ...(before.followed !== after.followed && { followed: after.followed ?? null }),
    ...(before.typedRequest !== after.typedRequest && { typedRequest: after.typedRequest ?? null }),
    ...(before.findings !== after.findings && { findings: after.findings ?? [] }),
    ...(before.surprises !== after.surprises && { surprises: after.surprises ?? [] }),
    ...(before.earlyCalls !== after.earlyCalls && { earlyCalls: after.earlyCalls ?? [] }),
    ...(before.commands !== after.commands && { commands: after.commands ?? NO_COMMANDS }),
    ...(before.raftHold !== after.raftHold && { raftHold: after.raftHold ?? null }),
    ...(before.unsafeCommits !== after.unsafeCommits && { unsafeCommits: after.unsafeCommits ?? null }),
    ...(before.lastWritten !== after.lastWritten && { lastWritten: after.lastWritten ?? 0 }),
    ...(before.pushedImages !== after.pushedImages && { pushedImages: after.pushedImages ?? [] }),
    ...(before.links !== after.links && { links: after.links ?? [] }),
    ...(before.visitors !== after.visitors && { visitors: after.visitors ?? null }),
    ...(before.waits !== after.waits && { waits: after.waits ?? [] }),
    ...(before.decisions !== after.decisions && { decisions: after.decisions ?? [] }),
    ...(before.taskLoads !== after.taskLoads && { taskLoads: after.taskLoads ?? [] }),
    ...(before.inferredCalls !== after.inferredCalls && { inferredCalls: after.inferredCalls ?? [] }),
    ...(before.stale !== after.stale && { stale: after.stale ?? null }),
    ...(before.error !== after.error && { error: after.error }),
  };
}

const TIME_ONLY_FIELDS: ReadonlySet<string> = new Set([
  'now',
  'eventCount',
  'removedRecentMessages',
  'removedRecentRequests',
]);

/** Returns true if nothing has happened but that time has passed. */
export function isTimeOnlyDelta(delta: SnapshotDelta): boolean {
  return Object.keys(delta).every((key) => TIME_ONLY_FIELDS.has(key));
}

function diffNetwork(before: Partial<NetworkView> = {}, after: Partial<NetworkView> = {}): NetworkDelta {
  const tables = Object.keys(networkKeys).flatMap((name) => {
    const table = name as NetworkTable;
    const changes =
      table === 'balancers'
        ? diffRows(before[table] ?? [], after[table] ?? [], networkKeys[table], isSameBalancer)
        : diffRows<object, string>(before[table] ?? [], after[table] ?? [], networkKeys[table] as KeyOfRow);
    return changes.changed.length + changes.removed.length > 0 ? [[table, changes]] : [];
  });
  return {
    ...Object.fromEntries(tables),
    ...(after.flows && before.flows !== after.flows && { flows: after.flows }),
    ...(after.loads && before.loads !== after.loads && { loads: diffLoads(before.loads ?? [], after.loads) }),
    ...(before.sample !== after.sample && { sample: after.sample ?? null }),
    ...(before.failedSample !== after.failedSample && { failedSample: after.failedSample ?? null }),
    ...(before.failedRequest !== after.failedRequest && { failedRequest: after.failedRequest ?? null }),
    ...(before.refusedLogins !== after.refusedLogins && { refusedLogins: after.refusedLogins ?? null }),
    ...(before.programs !== after.programs && { programs: after.programs ?? null }),
    ...(after.requests && before.requests !== after.requests && { requests: after.requests }),
    ...(after.traces && before.traces !== after.traces && { traces: after.traces }),
  };
}

type KeyOfRow = (row: object) => string;

/** Pairs of equal lists of destinations. Nodes share their lists, so most pairs come up once for every node. */
const equalLists = new WeakMap<BalancerView['destinations'], WeakSet<BalancerView['destinations']>>();

function isSameBalancer(a: BalancerView, b: BalancerView): boolean {
  const equals = cached(equalLists, a.destinations, () => new WeakSet());
  if (!equals.has(b.destinations) && !deepEqual(a.destinations, b.destinations)) return false;
  equals.add(b.destinations);
  return deepEqual(a, { ...b, destinations: a.destinations });
}

function diffLoads(before: readonly LoadView[], after: readonly LoadView[]): LoadDelta[] {
  return after.map((load) => {
    const { targets, ...counts } = load;
    return deepEqual(before.find(({ id }) => id === load.id)?.targets, targets) ? counts : load;
  });
}
