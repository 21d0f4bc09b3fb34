/** The base of the parts of a host's daemon, such as its agent or its Raft member: their timers, trace events and messages. */

import type { EventPayloads } from '../../protocol/event-payloads.ts';
import type { EventId, EventKind, Micros, ObjectRef } from '../../protocol/events.ts';
import type { Start } from '../../protocol/start.ts';
import { MANAGER_PORT } from '../../protocol/swarm-ports.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Channel } from './channel.ts';
import type { DiskState } from './disk.ts';
import { type Hardware, NO_LABEL, type Outgoing } from './hardware.ts';

/** The scenario's settings that all daemons follow. `Start` describes each. */
export interface DaemonSettings extends Pick<Start, 'profile' | 'preVote'> {
  /** In a prebuilt scenario, the number of endpoints that its nodes share. */
  readonly sharedEndpoints: number | undefined;
}

/** Where a daemon runs. A part passes itself on to the parts that it creates. */
export interface DaemonEnvironment {
  readonly kernel: Kernel;
  readonly hardware: Hardware;
  /** The host's name. */
  readonly machine: string;
  readonly settings: DaemonSettings;
}

export class DaemonPart implements DaemonEnvironment {
  readonly kernel: Kernel;
  readonly hardware: Hardware;
  readonly machine: string;
  readonly settings: DaemonSettings;
  /** The kernel process that owns the part's timers. */
  protected readonly owner: string;

  /** Without a `process` of its own, the part's timers last as long as the daemon. */
  constructor({ kernel, hardware, machine, settings }: DaemonEnvironment, process?: string) {
    this.kernel = kernel;
    this.hardware = hardware;
    this.machine = machine;
    this.settings = settings;
    this.owner = process ? `${machine}/${process}` : machine;
  }

  protected get disk(): DiskState {
    return this.hardware.machine(this.machine).disk;
  }

  protected get wallClock(): Micros {
    return this.hardware.wallClock(this.machine);
  }

  /** Sets a timer, which `machine-events.ts` routes back to this host. Returns its handle. */
  protected schedule(delay: Micros, kind: string, data?: object): number {
    return this.kernel.schedule(delay, kind, this.owner, { machine: this.machine, ...data });
  }

  /** `Kernel.emit` for an event about this host and, if `nodeId` is given, its node. */
  protected emit<Kind extends EventKind>(kind: Kind, data: EventPayloads[Kind], nodeId?: string): EventId {
    const objects: ObjectRef[] = [`machine:${this.machine}`];
    if (nodeId !== undefined) objects.push(`node:${nodeId}`);
    return this.kernel.emit(kind, this.machine, objects, data);
  }

  /** Like `emit`, and makes the event the current cause. */
  protected begin<Kind extends EventKind>(kind: Kind, data: EventPayloads[Kind], nodeId?: string): void {
    this.kernel.cause = this.emit(kind, data, nodeId);
  }

  /** Sends a message from this host, to the managers' port unless `port` is given. */
  protected transmit(
    channel: Channel,
    { to, kind, payload, label = NO_LABEL, port = MANAGER_PORT }: Omit<Outgoing, 'from' | 'port'> & { port?: number },
  ): void {
    this.hardware.send(channel, { from: this.machine, to, port, kind, payload, label });
  }
}
