/**
 * Converts a recorded request (a `Route`) into a `Followed`, the form of a request that the user steps through, so that
 * the same code draws both.
 */
import { containerName } from '../../../diagnosis/requests/names.ts';
import { requestSteps } from '../../../diagnosis/requests/request-steps.ts';
import type { Route, Via } from '../../../diagnosis/requests/route.ts';
import type { FlowOrigin } from '../../../protocol/network-view.ts';
import type { Exchange, Place } from '../../../protocol/request-story.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { type Followed, followedAt } from '../../state/followed.ts';
import { machineNamed } from '../../state/rows.ts';
import { droppingHop } from '../shared/request/step-labels.ts';

/** Returns the request at its last step, the recap, in which its whole path is drawn. */
export function asFollowedRequest(snapshot: Snapshot, { flow, status, via }: Route): Followed {
  // A connection that has carried several requests is drawn by its first packet.
  const delivered = flow.hops.findIndex(({ way, result }) => way === 'out' && result === 'delivered');
  const hops = flow.hops.filter(({ way }, index) => delivered < 0 || index <= delivered || way === 'back');
  const end = { at: flow.endedAt ?? snapshot.now, order: Number.MAX_SAFE_INTEGER };
  const exchange: Exchange = {
    kind: 'request',
    cause: null,
    caller: callerOf(snapshot, flow.origin, via),
    server: null,
    request: '',
    flow: { ...flow, hops: hops.map((hop) => ({ ...hop, order: hop.step })) },
    reused: null,
    began: { at: flow.openedAt, order: 0 },
    delivered: null,
    ended: status === 'answered' ? { ...end, failure: null, status: 0, answer: '' } : null,
  };
  // Removes the `drop` step of a pending request unless a hop really dropped it: its hops only end where it is now.
  const steps = requestSteps([exchange], [snapshot]).filter(
    (step) => status !== 'pending' || step.kind !== 'drop' || droppingHop(step),
  );
  const story = { ref: { flow: flow.id, sentAt: flow.openedAt }, exchanges: [exchange], steps, isCut: false };
  return followedAt(story, steps.length - 1);
}

function callerOf(snapshot: Snapshot, origin: FlowOrigin, via: Via): Place {
  if (origin.kind === 'outside') return { is: 'client' };
  if (origin.kind === 'host') return { is: 'node', machine: origin.machine };
  const { machine, container } = origin;
  const task = snapshot.tasks.find(({ containerId }) => containerId === container);
  const isRemoved = !task && !machineNamed(snapshot, machine)?.containers.some(({ id }) => id === container);
  // After `docker run --rm`, only an id is left of the caller. A published port saw its node's address anyway.
  if (isRemoved && via !== 'vip' && via !== 'direct') return { is: 'node', machine };
  return {
    is: 'container',
    ref: task ? `task:${task.id}` : `container:${container}`,
    name: containerName(snapshot, container),
    machine,
    container,
    service: task?.serviceId ?? null,
  };
}
