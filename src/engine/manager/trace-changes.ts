/**
 * Emits trace events for a committed entry: state changes and removals of tasks and nodes, a node's new availability,
 * and a service's new update status.
 */

import type { EventId, ObjectRef } from '../../protocol/events.ts';
import { failedTaskOf } from '../../protocol/update-message.ts';
import { taskStateName } from '../store/objects.ts';
import type { Store, StoreEvent } from '../store/store.ts';
import { taskRefs } from './orchestrator/task.ts';
import type { Emit } from './subsystem.ts';

/**
 * `causes` has the writer's cause for each object. Each store event gets the trace event that reports it as its
 * `cause`.
 */
export function traceChanges(
  events: readonly StoreEvent[],
  store: Store,
  causes: Readonly<Record<string, EventId>>,
  emit: Emit,
): void {
  for (const event of events) {
    const why = causes[event.id];
    let emitted: EventId | undefined;
    const emitChange: Emit = (kind, objects, payload) => {
      emitted = emit(kind, objects, payload, why);
      return emitted;
    };
    if (event.kind === 'task') traceTask(event, store, emitChange);
    else if (event.kind === 'node') traceNode(event, emitChange);
    else if (event.kind === 'service') traceService(event, emitChange);
    event.cause = emitted ?? why;
  }
}

function traceTask({ action, object: task, old }: StoreEvent<'task'>, store: Store, emit: Emit): void {
  const isRemoved = action === 'remove';
  if (!isRemoved && (!old || old.status.state === task.status.state)) return;
  const hostname = store.get('node', task.nodeId)?.description?.hostname ?? null;
  const objects = taskRefs(task);
  if (hostname !== null) objects.push(`machine:${hostname}`);
  const service = task.serviceAnnotations.name;
  const { slot } = task;
  if (isRemoved) emit('task.removed', objects, { service, slot, hostname });
  else if (old) {
    const { message, err, container } = task.status;
    emit('task.state', objects, {
      service,
      slot,
      hostname,
      state: taskStateName(task.status.state),
      from: taskStateName(old.status.state),
      message,
      err,
      exitCode: container?.exitCode ?? null,
    });
  }
}

function traceNode({ action, object: node, old }: StoreEvent<'node'>, emit: Emit): void {
  const hostname = node.description?.hostname ?? null;
  const objects: ObjectRef[] = [`node:${node.id}`];
  if (hostname !== null) objects.push(`machine:${hostname}`);
  if (action === 'remove') emit('node.removed', objects, { hostname });
  else if (old && old.status.state !== node.status.state) {
    emit('node.state', objects, {
      hostname,
      state: node.status.state,
      from: old.status.state,
      message: node.status.message,
    });
  } else if (old && old.spec.availability !== node.spec.availability) {
    emit('node.availability', objects, { hostname, availability: node.spec.availability, from: old.spec.availability });
  }
}

function traceService({ action, object: service, old }: StoreEvent<'service'>, emit: Emit): void {
  const { updateStatus } = service;
  if (!old || action === 'remove' || updateStatus === null || old.updateStatus?.state === updateStatus.state) return;
  const name = service.spec.annotations.name;
  emit('service.update-status', [`service:${service.id}`], {
    service: name,
    state: updateStatus.state,
    message: updateStatus.message,
    failedTask: failedTaskOf(updateStatus.message),
  });
}
