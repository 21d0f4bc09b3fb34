/** A node cannot start a task's container. This rule detects that, and words.ts has the text for the user. */

import { pullFailureIn } from '../../../docker/pull-failure.ts';
import type { FindingFigures } from '../../../protocol/finding.ts';
import type { ServiceView, TaskView } from '../../../protocol/snapshot.ts';
import { nameOf } from '../../../protocol/task-slot.ts';
import { type EventRef, earliest, isAfter } from '../../facts/history/event-ref.ts';
import { hasCurrentSpec } from '../../facts/history/task-record.ts';
import { similarImage } from '../../facts/similar-image.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { isJob, type SlotFailure } from '../../facts/situation/slot-failures.ts';
import { serviceRule } from '../rule.ts';

type Reason = FindingFigures['task-rejected']['reason'];

const REASONS: [RegExp, Reason][] = [
  [/bind source path does not exist/, 'bind-source'],
  [/failed to mount local volume: .*\baddr=|network volume address|NFS option|not a simulated host/, 'nfs-mount'],
  [/failed to mount local volume/, 'volume-mount'],
  [/port is already allocated|address already in use/, 'port-taken'],
  [
    /only when connecting to networks with user configured subnets|no configured subnet|a local network with the name/,
    'network-name',
  ],
  [/ip addresses may be exhausted/, 'no-address'],
  [/no space left on device/, 'disk-full'],
];

export const taskRejected = serviceRule<'task-rejected'>((service, situation, found) => {
  // Leave out a slot whose next task waits for an address, because the `unallocated` finding counts it.
  const isCounted = (task: TaskView): boolean =>
    task.state === 'new' && found.get(service.id, 'unallocated') !== undefined;
  const rejected = situation
    .failuresOf(service)
    .filter(({ failure, current }) => failure.kind === 'rejected' && !isCounted(current));
  const [first] = rejected;
  if (!first) return null;
  const { current } = first;
  const { record, failure } = onHealthyDisk(rejected, service, situation) ?? first;
  const { error } = failure;
  const known = record.pullRefusal ?? reasonIn(error);
  const similar = known === 'no-image' && similarImage(current.image);
  const reason = failure.wasDiskFull && known === 'no-image' ? 'disk-full' : known;
  return {
    severity: 'problem',
    since: (isJob(service) && firstRejection(service, situation)) || first.failure.streakSince,
    isUndated: !first.failure.isNeverStarted,
    event: failure.id,
    // Each attempt can land on another node, so a full disk is named in the figures and not linked as the cause.
    figures: {
      task: nameOf(current),
      taskId: record.id,
      node: record.node,
      count: rejected.length,
      error,
      image: current.image,
      reason,
      ...(similar && { similar }),
      ...(isJob(service) && { isJob: true }),
    },
  };
});

function reasonIn(error: string): Reason {
  const reason = REASONS.find(([pattern]) => pattern.test(error))?.[1] ?? pullFailureIn(error);
  return reason === 'other' ? null : reason;
}

/** Returns a rejection on a node whose disk was not full, which explains more than the full disk does. */
function onHealthyDisk(
  rejected: readonly SlotFailure[],
  service: ServiceView,
  situation: Situation,
): Pick<SlotFailure, 'record' | 'failure'> | undefined {
  if (!rejected[0]?.failure.wasDiskFull) return undefined;
  const specChanged = situation.historyOf(service)?.specChanged ?? null;
  for (const { record: latest, failure } of rejected) {
    const record = latest.slot.findLast(
      (one) =>
        one.failure?.kind === 'rejected' &&
        !one.failure.wasDiskFull &&
        one.failure.streakSince === failure.streakSince &&
        hasCurrentSpec(one, specChanged),
    );
    if (record?.failure) return { record, failure: record.failure };
  }
  return undefined;
}

/** Returns the job's earliest rejection. A job tries its slots in turn, so that can be in any of them. */
function firstRejection(service: ServiceView, situation: Situation): EventRef | null {
  const { failedSlots = [], changed } = situation.historyOf(service) ?? {};
  const failures = [...failedSlots].map((slot) => slot.findLast(({ failure }) => failure)?.failure);
  return earliest(
    failures.map((failure) =>
      failure?.kind === 'rejected' && isAfter(failure.streakSince, changed) ? failure.streakSince : null,
    ),
  );
}
