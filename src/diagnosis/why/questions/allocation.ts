/** Explains why the allocator makes an object wait. */
import { t } from '@lingui/core/macro';
import type { EventOf, ObjectRef } from '../../../protocol/events.ts';
import { fixable, type Known, type Question } from './question.ts';

type Waiting = EventOf<'allocator.waiting'>;

function lastWait({ own, events }: Known, ref: ObjectRef): Waiting | undefined {
  const isWait = (event: Known['events'][number]): event is Waiting =>
    event.kind === 'allocator.waiting' && event.objects.includes(ref);
  return own.findLast(isWait) ?? events.findLast(isWait);
}

/** Follows a wait to its root: a task may wait for its service, and a service for a network. */
function rootOf(known: Known, wait: Waiting, serviceId: string | null): Waiting {
  const { reasonCode: failure } = wait.data;
  const network =
    failure.code === 'network-pending' && known.snapshot.networks?.find(({ name }) => name === failure.network);
  const next = network
    ? lastWait(known, `network:${network.id}`)
    : failure.code === 'service-pending' && lastWait(known, `service:${serviceId}`);
  return next ? rootOf(known, next, serviceId) : wait;
}

export function allocationQuestion(
  known: Known,
  question: string,
  ref: ObjectRef,
  serviceId: string | null,
): Question[] {
  const wait = lastWait(known, ref);
  if (!wait) return [];
  const root = rootOf(known, wait, serviceId);
  const advice =
    root.data.reasonCode.code === 'subnet-full'
      ? [
          t`The subnet is full: every task, every virtual IP and every node's load balancer on the network needs an address.`,
          t`Scale a service down, or use a network with a larger subnet.`,
        ]
      : [];
  return fixable(known, question, root, ...advice).map((one) => ({ ...one, also: root === wait ? [] : [wait] }));
}
