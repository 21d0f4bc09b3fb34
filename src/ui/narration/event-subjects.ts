/** Resolves the ids in an event to the names that people use. */

import { t } from '@lingui/core/macro';
import { shortContainerName, shortId, shortImageName } from '../../diagnosis/words/docker-terms.ts';
import type { CaptionText } from '../../diagnosis/words/wording.ts';
import type { EventKind, EventOf, ObjectRef, TraceEvent } from '../../protocol/events.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { nodeWithId, serviceWithId, splitRef, taskName, taskWithId } from '../state/rows.ts';
import { isUncommitted } from './uncommitted.ts';

/** Looks names up by id. Each returns undefined for an object that no longer exists. */
export interface NameLookup {
  task(id: string): string | undefined;
  service(id: string): string | undefined;
  node(id: string): string | undefined;
  network?(id: string): string | undefined;
  /** The name of the task that a container belongs to. */
  container?(id: string): string | undefined;
  /** Returns true if the later events show that a proposed change has failed. */
  isUncommitted?(event: TraceEvent): boolean;
}

export function nameLookupOf(snapshot: Snapshot | null, log: readonly TraceEvent[] = []): NameLookup {
  let deleted: ReadonlyMap<string, string> | undefined;
  return {
    isUncommitted: (event) => isUncommitted(event, log, snapshot),
    task: (id) => {
      const task = taskWithId(snapshot, id);
      if (!task) return (deleted ??= taskNamesFromLog(log)).get(id);
      // Sentences name the node themselves, so a task without a number goes by its service's name.
      return task.slot === 0 && task.serviceName ? task.serviceName : taskName(task);
    },
    service: (id) => serviceWithId(snapshot, id)?.name,
    node: (id) => nodeWithId(snapshot, id)?.machine,
    network: (id) => snapshot?.networks?.find((network) => network.id === id)?.name,
    container: (id) => {
      const task = snapshot?.tasks.find(({ containerId }) => containerId === id);
      return task && taskName(task);
    },
  };
}

function taskNamesFromLog(log: readonly TraceEvent[]): Map<string, string> {
  const names = new Map<string, string>();
  for (const { kind, data, objects } of log)
    if (kind === 'task.created' && data.service && data.slot)
      names.set(objectId(objects, 'task'), `${data.service}.${data.slot}`);
  return names;
}

/** The names of the objects that an event is about. A name is empty if the event has no such object. */
export interface EventSubjects {
  names: NameLookup;
  /** The host on which the event happened. */
  host: string;
  node: string;
  service: string;
  task: string;
  /** The task, for a sentence that names no node. A task without a slot reads "web on node1". */
  taskOnNode: string;
  network: string;
  /** From the payload's `name` and `image`, without task id and digest. */
  container: string;
  image: string;
}

/** A sentence for every kind in `Payloads`. The compiler rejects a missing kind and an unknown one. */
export type SentenceTable<Payloads> = {
  [Kind in keyof Payloads & EventKind]: (data: EventOf<Kind>['data'], subjects: EventSubjects) => CaptionText;
};

/** Prefers the snapshot's names, then those in the payload, which outlive the objects, then short ids. */
export function subjectsOf({ objects, machine, data }: TraceEvent, names: NameLookup): EventSubjects {
  const nodeId = objectId(objects, 'node');
  const serviceId = objectId(objects, 'service');
  const taskId = objectId(objects, 'task');
  const networkId = objectId(objects, 'network');
  const service = names.service(serviceId) ?? ('service' in data ? data.service : '');
  const slot = 'slot' in data ? data.slot : 0;
  const hostname = 'hostname' in data ? data.hostname : '';
  const node = hostname || names.node(nodeId) || objectId(objects, 'machine') || shortId(nodeId);
  const nameWithoutSlot = taskId && (service || shortId(taskId));
  const task = names.task(taskId) ?? (service && slot ? `${service}.${slot}` : nameWithoutSlot);
  return {
    names,
    host: machine ?? objectId(objects, 'machine'),
    node,
    service: service || shortId(serviceId),
    task,
    taskOnNode: task && task === service && node ? t`${task} on ${node}` : task,
    network: names.network?.(networkId) ?? shortId(networkId),
    container: 'name' in data && data.name ? shortContainerName(data.name) : '',
    image: 'image' in data && typeof data.image === 'string' ? shortImageName(data.image) : '',
  };
}

/** Returns the id of the first object of this kind, or an empty string. */
export function objectId(objects: readonly ObjectRef[], kind: string): string {
  const ref = objects.find((object) => object.startsWith(`${kind}:`));
  return ref ? splitRef(ref).id : '';
}
