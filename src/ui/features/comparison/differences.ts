/**
 * Lists the differences between the snapshots of two compared clusters, for the table and the frames in the views.
 * Objects are matched by name (`web.2`, `node3`), since their ids differ.
 */

import { plural, t } from '@lingui/core/macro';
import { assess, assessTasks } from '../../../diagnosis/assessment/assess.ts';
import { hasNoRunningManager } from '../../../diagnosis/assessment/quorum.ts';
import { hasLeft } from '../../../diagnosis/facts/actual-state.ts';
import { dropReasonText } from '../../../diagnosis/words/reasons.ts';
import type { ObjectRef } from '../../../protocol/events.ts';
import type { LoadFailure, LoadView } from '../../../protocol/network-view.ts';
import type { MachineView, RaftView, ServiceView, Snapshot, TaskView } from '../../../protocol/snapshot.ts';
import { nameOf } from '../../../protocol/task-slot.ts';
import { nodeOfMachine } from '../../state/rows.ts';
import { serviceStatusIn } from '../../state/service-status.ts';
import { networkDifferences } from './network-differences.ts';
import { pairByName } from './pair-by-name.ts';

/**
 * An object to frame, or a part of one view: `log:42` (the entries from 42 on), `port:node2/80/tcp`, `overlay:NAME` or
 * `balancer:KEY`. The last three are `data-shows` attributes of the Network view.
 */
export type MarkTarget = ObjectRef;

/** One row of the table. */
export interface Difference {
  /** The subject: `Leader`, `web.2`, `node3`. */
  what: string;
  left: string;
  right: string;
  /** The object on each side, if the subject is one. */
  refs?: { left: ObjectRef | null; right: ObjectRef | null };
  /** Further parts to mark. */
  parts?: { left: readonly MarkTarget[]; right: readonly MarkTarget[] };
}

/** Returns all differences, the most important first. */
export function differences(left: Snapshot, right: Snapshot): Difference[] {
  // Services and tasks are not compared if a side has no running manager, because its snapshot then lists none.
  const isListed = !hasNoRunningManager(left) && !hasNoRunningManager(right);
  return [
    ...swarmDifferences(left, right),
    ...logDifferences(left, right),
    ...requestDifferences(left, right),
    ...(isListed ? serviceDifferences(left, right) : []),
    ...networkDifferences(left, right),
    ...machineDifferences(left, right),
    ...(isListed ? taskDifferences(left, right) : []),
  ].filter((one) => one.left !== one.right);
}

export function markTargetsOf(rows: readonly Difference[], side: 'left' | 'right'): ReadonlySet<MarkTarget> {
  return new Set(rows.flatMap(({ refs, parts }) => [...(refs?.[side] ? [refs[side]] : []), ...(parts?.[side] ?? [])]));
}

function swarmDifferences(left: Snapshot, right: Snapshot): Difference[] {
  const row = (what: string, text: (side: Snapshot) => string): Difference => ({
    what,
    left: text(left),
    right: text(right),
  });
  return [
    row(t`Quorum`, quorumText),
    {
      ...row(t`Leader`, (side) => leaderOf(side) ?? t`none`),
      refs: { left: machineRef(leaderOf(left)), right: machineRef(leaderOf(right)) },
    },
    row(t`Term`, ({ quorum }) => String(quorum?.term ?? '')),
  ];
}

const leaderOf = (side: Snapshot): string | null => assess(side).quorum.leader;

function quorumText(side: Snapshot): string {
  const { quorum } = assess(side);
  if (quorum.members.length === 0) return hasNoRunningManager(side) ? t`no manager is running` : t`no swarm`;
  const { members, needed } = quorum;
  const reachable = quorum.inContact;
  const managers = members.length;
  return t`${reachable} of ${managers} managers, ${needed} needed`;
}

const machineRef = (name: string | null | undefined): ObjectRef | null => (name ? `machine:${name}` : null);

/** Finds where the committed logs diverge, or at the earliest the oldest entry that the snapshots still hold. */
function logDifferences(left: Snapshot, right: Snapshot): Difference[] {
  const [a, b] = [longestLog(left), longestLog(right)];
  if (!a || !b) return [];
  const rightEntries = new Map(committed(b).map((entry) => [entry.index, entry]));
  const firstMismatch = committed(a).find(({ index, term, note }) => {
    const other = rightEntries.get(index);
    return other && (other.term !== term || other.note !== note);
  });
  const from = firstMismatch?.index ?? Math.min(a.commitIndex, b.commitIndex) + 1;
  const text = (raft: RaftView) => {
    const entry = committed(raft).find(({ index }) => index === from);
    const index = raft.commitIndex;
    return entry ? `${from}: ${entry.note}` : t`committed up to entry ${index}`;
  };
  const parts: MarkTarget[] = [`log:${from}`];
  return [{ what: t`Raft log`, left: text(a), right: text(b), parts: { left: parts, right: parts } }];
}

const committed = ({ entries, commitIndex }: RaftView) => entries.filter(({ index }) => index <= commitIndex);

function longestLog({ machines }: Snapshot): RaftView | null {
  const logs = machines.flatMap(({ raft }) => raft ?? []);
  return logs.reduce<RaftView | null>(
    (best, raft) => (best && best.commitIndex >= raft.commitIndex ? best : raft),
    null,
  );
}

function requestDifferences(left: Snapshot, right: Snapshot): Difference[] {
  const totalsOf = (side: Snapshot) => requestTotals(side.network?.loads ?? []);
  const [a, b] = [totalsOf(left), totalsOf(right)];
  return [
    { what: t`Failed requests`, left: failureText(a), right: failureText(b) },
    { what: t`Answered by`, left: taskCount(a.answering), right: taskCount(b.answering) },
  ];
}

const taskCount = (count: number): string => plural(count, { one: '# task', other: '# tasks' });

interface RequestTotals {
  sent: number;
  failed: number;
  mainReason: string;
  answering: number;
}

function requestTotals(loads: readonly LoadView[]): RequestTotals {
  const reasons = new Map<LoadFailure['reason'], number>();
  const answering = new Set<string>();
  const sum = { sent: 0, failed: 0 };
  for (const load of loads) {
    sum.sent += load.sent;
    sum.failed += load.failed;
    for (const { reason, count } of load.failures) reasons.set(reason, (reasons.get(reason) ?? 0) + count);
    for (const container of Object.keys(load.byContainer)) answering.add(container);
  }
  const [mostFrequent] = [...reasons].sort((a, b) => b[1] - a[1]);
  return { ...sum, mainReason: mostFrequent ? dropReasonText(mostFrequent[0]) : '', answering: answering.size };
}

function failureText({ sent, failed, mainReason: reason }: RequestTotals): string {
  if (sent === 0) return t`none sent`;
  return reason === '' ? t`${failed} of ${sent}` : t`${failed} of ${sent} (${reason})`;
}

function serviceDifferences(left: Snapshot, right: Snapshot): Difference[] {
  return pairByName(left.services, right.services, ({ name }) => name).flatMap(([name, a, b]) => {
    const refs = { left: serviceRef(a), right: serviceRef(b) };
    const row = (what: string, text: (service: ServiceView, side: Snapshot) => string): Difference => ({
      what,
      left: a ? text(a, left) : t`absent`,
      right: b ? text(b, right) : t`absent`,
      refs,
    });
    if (!a || !b) return [row(name, runningText)];
    return [
      row(name, runningText),
      row(t`Update of ${name}`, ({ updateStatus }) => updateStatus?.state.replaceAll('_', ' ') ?? t`none`),
      ...(a.updateStatus || b.updateStatus ? [row(t`Tasks of ${name} with its current image`, updatedTasksText)] : []),
      row(t`Image of ${name}`, ({ image }) => image),
    ];
  });
}

const serviceRef = (service: ServiceView | undefined): ObjectRef | null => (service ? `service:${service.id}` : null);

const runningText = (service: ServiceView, side: Snapshot): string => serviceStatusIn(side, service).summary;

/** Counts the running tasks that have the service's current image. */
function updatedTasksText(service: ServiceView, side: Snapshot): string {
  const verdicts = assessTasks(side);
  const done = side.tasks.filter(
    ({ id, serviceId, image }) => serviceId === service.id && image === service.image && verdicts.get(id)?.isConfirmed,
  );
  const [updated, desired] = [done.length, service.desired];
  return t`${updated} of ${desired}`;
}

function machineDifferences(left: Snapshot, right: Snapshot): Difference[] {
  return pairByName(left.machines, right.machines, ({ name }) => name).flatMap(([name, a, b]) => {
    const refs = { left: machineRef(a?.name), right: machineRef(b?.name) };
    const roles =
      a?.raft && b?.raft ? [{ what: t`Raft role of ${name}`, left: a.raft.role, right: b.raft.role, refs }] : [];
    const leftText = a ? machineText(left, a) : t`absent`;
    const rightText = b ? machineText(right, b) : t`absent`;
    return [{ what: name, left: leftText, right: rightText, refs }, ...roles];
  });
}

function machineText(side: Snapshot, machine: MachineView): string {
  const listed = nodeOfMachine(side, machine.name);
  const node = listed && machine.power && hasLeft(machine, listed.id) ? undefined : listed;
  const text = [(side.quorum ? node?.role : machine.role) ?? t`not in the swarm`];
  if (!machine.power) text.push(t`powered off`);
  else if (machine.daemon !== 'running')
    text.push(machine.daemon === 'starting' ? t`daemon starting` : t`daemon stopped`);
  if (!machine.cable) text.push(t`disconnected`);
  if (node && node.state !== 'ready') text.push(node.state);
  if (node && node.availability !== 'active') text.push(node.availability);
  return text.join(', ');
}

/** Compares the node and state of the newest task in each slot. */
function taskDifferences(left: Snapshot, right: Snapshot): Difference[] {
  const common = new Set(left.services.map(({ name }) => name));
  const commonSlots = (side: Snapshot) => newestTaskPerSlot(side).filter(({ serviceName }) => common.has(serviceName));
  return pairByName(commonSlots(left), commonSlots(right), slotName).map(([name, a, b]) => ({
    what: name,
    left: a ? taskText(a, left) : t`absent`,
    right: b ? taskText(b, right) : t`absent`,
    refs: { left: a ? `task:${a.id}` : null, right: b ? `task:${b.id}` : null },
  }));
}

/** A global service has one slot per node. */
function slotName(task: TaskView): string {
  const { serviceName: service, machine } = task;
  const node = machine ?? '?';
  return task.slot > 0 ? nameOf(task) : t`${service} on ${node}`;
}

/** A task that is meant to run takes precedence over a newer one that is not. */
function newestTaskPerSlot({ tasks }: Snapshot): TaskView[] {
  const newest = new Map<string, TaskView>();
  for (const task of tasks) {
    const best = newest.get(slotName(task));
    const isWanted = ['running', 'ready'].includes(task.desiredState);
    const wasWanted = best && ['running', 'ready'].includes(best.desiredState);
    if (!best || (isWanted && !wasWanted) || (isWanted === wasWanted && task.createdAt >= best.createdAt))
      newest.set(slotName(task), task);
  }
  return [...newest.values()].filter(({ desiredState }) => desiredState !== 'remove');
}

function taskText(task: TaskView, side: Snapshot): string {
  // The managers may still list it as running.
  const hasStopped = task.state === 'running' && !assessTasks(side).get(task.id)?.live;
  const state = hasStopped ? t`stopped` : task.state;
  const node = task.machine;
  return node && task.slot > 0 ? t`${state} on ${node}` : state;
}
