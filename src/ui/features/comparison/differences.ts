/**
 * What differs between two worlds at one moment, in words for a list and as things to be marked on the stages. Facts are those of the two
 * pictures; things are the same when they are called the same (`web.2`, `node3`), whatever their ids.
 */
import { t } from '@lingui/core/macro';
import type { ObjectRef } from '../../../protocol/events.ts';
import type { LoadView } from '../../../protocol/network-view.ts';
import type { MachineView, RaftView, ServiceView, Snapshot, TaskView } from '../../../protocol/snapshot.ts';
import { quorumVerdict } from '../../narration/headline.ts';
import { nodeOfMachine } from '../../state/rows.ts';
import { networkDifferences } from './network-differences.ts';
import { paired } from './paired.ts';

/**
 * What is marked on a stage: a thing, or a part that only one lens has. `log:42`: the entries from 42 on; `door:node2/80/tcp`: a published port of a
 * machine; `rail:web-net`: a network by its name; `wheel:node2/7`: a load balancer by its key.
 */
export type Marked = ObjectRef;

/** One line of the list. */
export interface Difference {
  /** What it is about: `leader`, `web.2`, `node3`. */
  what: string;
  left: string;
  right: string;
  /** The thing on each side, where it is one. */
  refs: { left: ObjectRef | null; right: ObjectRef | null };
  /** What else is marked because of it. */
  parts?: { left: readonly Marked[]; right: readonly Marked[] };
}

/** All differences, the weightiest first: the swarm, requests, services, machines, tasks. */
export function differences(left: Snapshot, right: Snapshot): Difference[] {
  return [
    ...ofSwarm(left, right),
    ...ofLogs(left, right),
    ...ofRequests(left, right),
    ...ofServices(left, right),
    ...networkDifferences(left, right),
    ...ofMachines(left, right),
    ...ofTasks(left, right),
  ].filter((one) => one.left !== one.right);
}

/** What is marked on one stage. */
export function marked(found: readonly Difference[], side: 'left' | 'right'): ReadonlySet<Marked> {
  return new Set(found.flatMap(({ refs, parts }) => [...(refs[side] ? [refs[side]] : []), ...(parts?.[side] ?? [])]));
}

const nothing = { left: null, right: null };

function ofSwarm(left: Snapshot, right: Snapshot): Difference[] {
  const row = (what: string, words: (side: Snapshot) => string): Difference => ({
    what,
    left: words(left),
    right: words(right),
    refs: nothing,
  });
  return [
    row(t`managers`, ({ quorum }) => quorumVerdict(quorum).long),
    {
      ...row(t`leader`, ({ quorum }) => quorum?.leader ?? t`none`),
      refs: { left: machineRef(left.quorum?.leader), right: machineRef(right.quorum?.leader) },
    },
    row(t`term`, ({ quorum }) => String(quorum?.term ?? '')),
  ];
}

const machineRef = (name: string | null | undefined): ObjectRef | null => (name ? `machine:${name}` : null);

/** Where the committed entries of both sides part. Pictures hold the newest ones only: what parted before them has parted at the first that is known. */
function ofLogs(left: Snapshot, right: Snapshot): Difference[] {
  const [a, b] = [longestLog(left), longestLog(right)];
  if (!a || !b) return [];
  const known = new Map(committed(b).map((entry) => [entry.index, entry]));
  const parted = committed(a).find(({ index, term, note }) => {
    const other = known.get(index);
    return other && (other.term !== term || other.note !== note);
  });
  const from = parted?.index ?? Math.min(a.commitIndex, b.commitIndex) + 1;
  const words = (raft: RaftView) => {
    const entry = committed(raft).find(({ index }) => index === from);
    return entry ? `${from}: ${entry.note}` : t`up to ${raft.commitIndex}`;
  };
  const parts: Marked[] = [`log:${from}`];
  return [{ what: 'log', left: words(a), right: words(b), refs: nothing, parts: { left: parts, right: parts } }];
}

const committed = ({ entries, commitIndex }: RaftView) => entries.filter(({ index }) => index <= commitIndex);

function longestLog({ machines }: Snapshot): RaftView | null {
  const known = machines.flatMap(({ raft }) => raft ?? []);
  return known.reduce<RaftView | null>(
    (best, raft) => (best && best.commitIndex >= raft.commitIndex ? best : raft),
    null,
  );
}

function ofRequests(left: Snapshot, right: Snapshot): Difference[] {
  const sums = (side: Snapshot) => sumOf(side.network?.loads ?? []);
  const [a, b] = [sums(left), sums(right)];
  return [
    { what: t`requests lost`, left: lostWords(a), right: lostWords(b), refs: nothing },
    { what: t`answered by`, left: t`${a.answering} tasks`, right: t`${b.answering} tasks`, refs: nothing },
  ];
}

interface Sum {
  sent: number;
  failed: number;
  why: string;
  answering: number;
}

function sumOf(loads: readonly LoadView[]): Sum {
  const reasons = new Map<string, number>();
  const answering = new Set<string>();
  const sum = { sent: 0, failed: 0 };
  for (const load of loads) {
    sum.sent += load.sent;
    sum.failed += load.failed;
    for (const [reason, count] of Object.entries(load.byFailure))
      reasons.set(reason, (reasons.get(reason) ?? 0) + count);
    for (const container of Object.keys(load.byContainer)) answering.add(container);
  }
  const [most] = [...reasons].sort((a, b) => b[1] - a[1]);
  return { ...sum, why: most?.[0] ?? '', answering: answering.size };
}

function lostWords({ sent, failed, why }: Sum): string {
  if (sent === 0) return t`none sent`;
  return failed === 0 ? t`0 of ${sent}` : t`${failed} of ${sent}${why ? `: ${why}` : ''}`;
}

function ofServices(left: Snapshot, right: Snapshot): Difference[] {
  return paired(left.services, right.services, ({ name }) => name).flatMap(([name, a, b]) => {
    const refs = { left: serviceRef(a), right: serviceRef(b) };
    const row = (what: string, words: (service: ServiceView) => string): Difference => ({
      what: `${name}${what}`,
      left: a ? words(a) : t`is not there`,
      right: b ? words(b) : t`is not there`,
      refs,
    });
    return [
      row('', ({ running, desired }) => t`${running} of ${desired} running`),
      ...(a && b
        ? [
            row(t` update`, ({ updateStatus }) => updateStatus?.state.replaceAll('_', ' ') ?? t`none`),
            ...(a.updateStatus || b.updateStatus
              ? [row(t` on the new image`, (service) => newTasks(service, service === a ? left : right))]
              : []),
            row(t` image`, ({ image }) => image),
          ]
        : []),
    ];
  });
}

const serviceRef = (service: ServiceView | undefined): ObjectRef | null => (service ? `service:${service.id}` : null);

/** How far an update is: of the tasks that are wanted, those that run the wanted image. */
function newTasks(service: ServiceView, { tasks }: Snapshot): string {
  const done = tasks.filter(
    (task) =>
      task.serviceId === service.id &&
      task.image === service.image &&
      task.state === 'running' &&
      task.desiredState === 'running',
  );
  return t`${done.length} of ${service.desired}`;
}

function ofMachines(left: Snapshot, right: Snapshot): Difference[] {
  return paired(left.machines, right.machines, ({ name }) => name).flatMap(([name, a, b]) => {
    const refs = { left: machineRef(a?.name), right: machineRef(b?.name) };
    const roles = a?.raft && b?.raft ? [{ what: t`${name} in Raft`, left: a.raft.role, right: b.raft.role, refs }] : [];
    return [
      {
        what: name,
        left: a ? machineWords(left, a) : t`is not there`,
        right: b ? machineWords(right, b) : t`is not there`,
        refs,
      },
      ...roles,
    ];
  });
}

function machineWords(side: Snapshot, machine: MachineView): string {
  const node = nodeOfMachine(side, machine.name);
  const words = [node ? node.role : t`in no swarm`];
  if (!machine.power) words.push(t`no power`);
  else if (machine.daemon !== 'running') words.push(t`daemon ${machine.daemon}`);
  if (!machine.cable) words.push(t`cable cut`);
  if (node && node.state !== 'ready') words.push(node.state);
  if (node && node.availability !== 'active') words.push(node.availability);
  return words.join(', ');
}

/** Tasks by the slots they fill: where each slot's newest task is, and in which state. */
function ofTasks(left: Snapshot, right: Snapshot): Difference[] {
  const common = new Set(left.services.map(({ name }) => name));
  const here = (side: Snapshot) => slotsOf(side).filter(({ serviceName }) => common.has(serviceName));
  return paired(here(left), here(right), slotName).map(([name, a, b]) => ({
    what: name,
    left: a ? taskWords(a) : t`is not there`,
    right: b ? taskWords(b) : t`is not there`,
    refs: { left: a ? `task:${a.id}` : null, right: b ? `task:${b.id}` : null },
  }));
}

/** A global service's slots are the machines. */
const slotName = ({ serviceName, slot, machine }: TaskView) =>
  slot > 0 ? `${serviceName}.${slot}` : t`${serviceName} on ${{ machine: String(machine) }}`;

function slotsOf({ tasks }: Snapshot): TaskView[] {
  const newest = new Map<string, TaskView>();
  for (const task of tasks) {
    const known = newest.get(slotName(task));
    const isWanted = ['running', 'ready'].includes(task.desiredState);
    const wasWanted = known && ['running', 'ready'].includes(known.desiredState);
    if (!known || (isWanted && !wasWanted) || (isWanted === wasWanted && task.createdAt >= known.createdAt))
      newest.set(slotName(task), task);
  }
  return [...newest.values()].filter(({ desiredState }) => desiredState !== 'remove');
}

function taskWords({ state, machine, slot }: TaskView): string {
  return machine && slot > 0 ? t`${state} on ${machine}` : state;
}
