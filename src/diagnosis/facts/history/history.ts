/**
 * Remembers when things began and why, which a snapshot does not show. The rules and story detectors read it. It is a
 * fold over the events, so it is the same however time was sliced. Its size is bounded by the number of machines, slots
 * and named volumes. An "input" is a command or an injected fault.
 */

import type { EventId, EventOf, TraceEvent } from '../../../protocol/events.ts';
import type { AllocationFailure } from '../../../protocol/reasons.ts';
import type { TaskView } from '../../../protocol/snapshot.ts';
import { ActionHistory } from './action-history.ts';
import { ChangeHistory } from './change-history.ts';
import { appendBounded, type EventRef, objectId, refOf } from './event-ref.ts';
import { LinkHistory, SLOW_FROM_MS } from './link-history.ts';
import { MemberHistory } from './member-history.ts';
import { type MachineRecord, NodeHistory, type NodeRecord } from './node-history.ts';
import { PlacementHistory } from './placement-history.ts';
import { Proposals } from './proposals.ts';
import { RaftHistory } from './raft-history.ts';
import { ServiceHistory, type ServiceRecord } from './service-history.ts';
import type { TaskRecord } from './task-record.ts';

const RECENT_INPUTS = 32;
const RECENT_STARTS = 32;

/** Most events are of these kinds, and none of them matters here. */
const IGNORED_KINDS = /^(gossip|packet|net|store|endpoint)\./;

/** Returns true for an input that may make a task reachable again, such as opening a port or restoring a link. */
function isRepair({ kind, data }: TraceEvent): boolean {
  if (kind === 'input.request') return /\/containers\/[^/]+\/unpause/.test(data.path);
  if (kind !== 'input.fault') return kind === 'input.firewall';
  return data.kind === 'link-quality'
    ? !data.loss && (data.delayMs ?? 0) + (data.jitterMs ?? 0) < SLOW_FROM_MS
    : ['port-open', 'link-mend', 'links-mend', 'link-unclog'].includes(data.kind);
}

export class History {
  readonly nodes = new NodeHistory();
  readonly actions = new ActionHistory();
  readonly links = new LinkHistory();
  readonly raft = new RaftHistory();
  readonly proposals = new Proposals();
  readonly services = new ServiceHistory(this.nodes, this.proposals);
  readonly changes = new ChangeHistory(this.proposals);
  readonly members = new MemberHistory();
  /** The latest containers that started without data that their slot had held, oldest first. */
  readonly startsWithoutData: EventOf<'container.started'>[] = [];
  readonly placements = new PlacementHistory(this.services);
  /** When each network was created, by id, and why the allocator could not give it a subnet. */
  readonly networks = new Map<string, EventRef & { unallocated?: AllocationFailure }>();
  /** The nodes that have joined another swarm on the same hosts, by id. */
  readonly otherSwarmNodes = new Map<string, EventRef & { admittedBy: string }>();
  /** When each named volume was first created, by `MACHINE NAME`. */
  readonly volumes = new Map<string, EventRef>();
  /** The latest value to which autolock has been changed, for times when no manager shows the setting. */
  autoLock: boolean | undefined;
  /** The beginning of the latest rotation of the root certificate. */
  rotation: EventRef | null = null;
  /** The first event that it has seen. */
  first: EventRef = { id: 0, at: 0 };
  lastId: EventId = 0;
  /**
   * Events up to this id start no story: they set up the scenario, or happened while Raft messages were held or a
   * watched (real) swarm was out of reach.
   */
  quietUpTo: EventId = 0;
  /** The latest input that may have repaired the way to a task on a working host. */
  lastRepair: EventRef | null = null;
  readonly #inputs: EventRef[] = [];

  /** The latest command or fault. */
  get lastInput(): EventRef | null {
    return this.#inputs.at(-1) ?? null;
  }

  machine(name: string | null | undefined): MachineRecord | undefined {
    return this.nodes.machines.get(name ?? '');
  }

  node(id: string | null | undefined): NodeRecord | undefined {
    return this.nodes.nodes.get(id ?? '');
  }

  service(id: string | null | undefined): ServiceRecord | undefined {
    return this.services.services.get(id ?? '');
  }

  task(id: string | null | undefined): TaskRecord | undefined {
    return this.services.tasks.get(id ?? '');
  }

  note(event: TraceEvent): void {
    if (this.lastId === 0) this.first = refOf(event);
    this.lastId = event.id;
    this.proposals.note(event);
    if (IGNORED_KINDS.test(event.kind)) return;
    if (event.kind === 'input.fault' || event.kind === 'input.request')
      appendBounded(this.#inputs, refOf(event), RECENT_INPUTS);
    if (isRepair(event)) this.lastRepair = refOf(event);
    if (event.kind === 'watch.began' || event.kind === 'watch.returned') this.quietUpTo = event.id;
    const input = this.#inputs.findLast(({ id }) => id === event.cause);
    this.nodes.note(event, input ?? refOf(event));
    this.links.note(event);
    this.changes.note(event);
    this.members.note(event);
    this.actions.note(event);
    if (event.kind === 'network.created') this.networks.set(objectId(event, 'network') ?? '', refOf(event));
    if (event.kind === 'network.removed') this.networks.delete(objectId(event, 'network') ?? '');
    if (event.kind === 'volume.created' && !event.data.anonymous) {
      const key = `${event.machine} ${event.data.volume}`;
      if (!this.volumes.has(key)) this.volumes.set(key, refOf(event));
    }
    if (event.kind === 'ca.rotation.started') this.rotation = refOf(event);
    if (event.kind === 'swarm.init') this.autoLock = undefined;
    if (event.kind === 'cluster.updated') this.autoLock = event.data.autoLock?.to ?? this.autoLock;
    const waiting = event.kind === 'allocator.waiting' && this.networks.get(objectId(event, 'network') ?? '');
    if (waiting) waiting.unallocated = event.data.reasonCode;
    this.raft.note(event);
    if (this.raft.released?.id === event.id) this.quietUpTo = event.id;
    // After `--force-new-cluster`, whatever was decided beyond the surviving manager's log is lost.
    if (event.kind === 'manager.leader.started' && this.raft.leaderships.at(-1)?.forced && event.data.knownUpTo)
      this.services.forgetDecisionsAfter(event.data.knownUpTo);
    this.services.note(event, input !== undefined);
    if (event.kind === 'container.started' && event.data.missing)
      appendBounded(this.startsWithoutData, event, RECENT_STARTS);
    this.placements.note(event);
  }

  /** Records an event of another swarm on the same hosts. Only its effect on the host matters. */
  noteOtherSwarm(event: TraceEvent): void {
    this.lastId = event.id;
    if (event.kind === 'swarm.init') this.nodes.note(event, refOf(event));
    if (event.kind === 'node.joined')
      this.otherSwarmNodes.set(objectId(event, 'node') ?? '', { ...refOf(event), admittedBy: event.machine ?? '' });
    this.services.noteOtherSwarm(event);
  }

  /** Records the tasks that existed before the first event, `next`, as if their events had been seen. */
  adopt(tasks: readonly TaskView[], next?: EventRef): void {
    for (const task of tasks.toSorted((a, b) => a.createdAt - b.createdAt)) {
      const { id, serviceId, serviceName: service, slot, nodeId } = task;
      if (!serviceId || this.services.tasks.has(id) || (next && task.createdAt >= next.at)) continue;
      const objects: TraceEvent['objects'] = [
        `task:${id}`,
        `service:${serviceId}`,
        ...(nodeId ? [`node:${nodeId}` as const] : []),
      ];
      const base = { id: 0, cause: 0, objects };
      this.services.note(
        { ...base, at: task.createdAt, kind: 'task.created', data: { service, slot, desired: 'running' } },
        false,
      );
      if (next && task.lastEvent >= next.id) continue;
      const { machine: hostname, state, message, err, exitCode } = task;
      const data = { service, slot, hostname, state, from: 'new', message, err, exitCode } as const;
      this.services.note({ ...base, at: task.since, kind: 'task.state', data }, false);
    }
  }
}
