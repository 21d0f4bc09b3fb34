/** Looks up the selected object in the snapshot, and builds the Engine API request for the inspector's JSON tab. */

import { t } from '@lingui/core/macro';
import { assess } from '../../../diagnosis/assessment/assess.ts';
import type { Inspected } from '../../../diagnosis/why/inspected.ts';
import type { ObjectRef, TraceEvent } from '../../../protocol/events.ts';
import type { MachineView, Snapshot } from '../../../protocol/snapshot.ts';
import { commandHost } from '../../actions/effects.ts';
import { eventWithId } from '../../state/event-log.ts';
import {
  containerWithId,
  machineNamed,
  nodeOfMachine,
  nodeWithId,
  serviceWithId,
  splitRef,
  taskName,
  taskWithId,
} from '../../state/rows.ts';

export function resolveSelection(snapshot: Snapshot, events: readonly TraceEvent[], ref: ObjectRef): Inspected {
  const { kind, id } = splitRef(ref);
  const gone: Inspected = { kind: 'gone', ref };
  switch (kind) {
    case 'machine': {
      const machine = machineNamed(snapshot, id);
      return machine ? { kind, machine, node: nodeOfMachine(snapshot, id) } : gone;
    }
    case 'node': {
      const node = nodeWithId(snapshot, id);
      const machine = node && machineNamed(snapshot, node.machine);
      return machine ? { kind: 'machine', machine, node } : gone;
    }
    case 'task': {
      const task = taskWithId(snapshot, id);
      return task ? { kind, task, name: taskName(task), service: serviceWithId(snapshot, task.serviceId) } : gone;
    }
    case 'service': {
      const service = serviceWithId(snapshot, id);
      return service ? { kind, service } : gone;
    }
    case 'container': {
      const found = containerWithId(snapshot, id);
      return found ? { kind, ...found } : gone;
    }
    case 'network': {
      const network = snapshot.networks?.find((one) => one.id === id);
      return network ? { kind, network } : gone;
    }
    case 'swarm':
    case 'cluster':
      return swarmOf(snapshot) ?? gone;
    case 'event': {
      const event = eventWithId(events, Number(id));
      return event ? { kind, event } : gone;
    }
    default:
      return gone;
  }
}

function swarmOf(snapshot: Snapshot): Inspected | null {
  const { quorum } = assess(snapshot);
  return quorum.members.length > 0 ? { kind: 'swarm', quorum, cluster: snapshot.cluster ?? null } : null;
}

/** An Engine API request with the host to send it to, or the reason why no host can answer. */
export type JsonRequest = { host: string; path: string } | { unavailable: string };

export function jsonRequest(snapshot: Snapshot, inspected: Inspected): JsonRequest {
  const manager = commandHost(snapshot, assess(snapshot).quorum.leader);
  const fromManager = (path: string): JsonRequest =>
    manager ? { host: manager, path } : { unavailable: t`No manager is running, so there is no API to ask.` };
  const fromHost = ({ name: node, power }: MachineView, path: string): JsonRequest =>
    power ? { host: node, path } : { unavailable: t`${node} is powered off.` };
  switch (inspected.kind) {
    case 'machine':
      return inspected.node ? fromManager(`/nodes/${inspected.node.id}`) : fromHost(inspected.machine, '/info');
    case 'task':
      return fromManager(`/tasks/${inspected.task.id}`);
    case 'service':
      return fromManager(`/services/${inspected.service.id}`);
    case 'network':
      return fromManager(`/networks/${inspected.network.id}`);
    case 'container':
      return fromHost(inspected.machine, `/containers/${inspected.container.id}/json`);
    case 'swarm':
      return fromManager('/swarm');
    default:
      return { unavailable: t`The Engine API has no JSON for this.` };
  }
}
