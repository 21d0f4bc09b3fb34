/** A swarm node's access to its machine: the identity on disk, requests to managers, and timers. */
import type { Micros } from '../../protocol/events.ts';
import { MANAGER_PORT } from '../../protocol/swarm-ports.ts';
import { NEW_CONNECTION } from '../hardware/channel.ts';
import { diskSet } from '../hardware/disk.ts';
import type { Hardware } from '../hardware/hardware.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { seconds } from '../kernel/time.ts';
import type { ManagerMessages } from '../manager/messages.ts';
import { hostOf } from '../manager/raft-node.ts';
import type { Identity, SwarmNodeState } from './swarm-node-state.ts';

/** Delay before a failed request to a manager is retried. */
export const RETRY: Micros = seconds(1);
/** Timeout of a request to a manager. */
export const REQUEST_TIMEOUT: Micros = seconds(5);
const DISK_KEY = 'swarm.identity';

export class NodeIo {
  private readonly kernel: Kernel;
  private readonly hardware: Hardware;
  private readonly machine: string;
  private readonly state: SwarmNodeState;

  constructor(kernel: Kernel, hardware: Hardware, machine: string, state: SwarmNodeState) {
    this.kernel = kernel;
    this.hardware = hardware;
    this.machine = machine;
    this.state = state;
  }

  loadIdentity(machine: string = this.machine): Identity | undefined {
    return this.hardware.machine(machine).disk.durable[DISK_KEY] as Identity | undefined;
  }

  saveIdentity(identity: Identity | null): void {
    this.state.identity = identity;
    diskSet(this.hardware.machine(this.machine).disk, DISK_KEY, identity ?? undefined);
    this.hardware.sync(this.machine, 'swarm', null);
  }

  get isDiskFull(): boolean {
    return this.hardware.machine(this.machine).disk.full;
  }

  /** Returns the recorded error of a full disk. The first file that a new node writes is the root certificate. */
  noSpaceText(): string {
    const file = `.tmp-swarm-root-ca.crt${this.kernel.random('temporary-files').int(1e9)}`;
    return `write /var/lib/docker/swarm/certificates/${file}: no space left on device`;
  }

  /** Picks one address at random. Returns null if there is none. */
  pick(addresses: readonly string[]): string | null {
    return addresses.length === 0 ? null : addresses[this.kernel.random('joins').int(addresses.length)]!;
  }

  /** Returns the machine at `ip:port`, if there is one. */
  at(address: string | null): { name: string } | undefined {
    return address === null ? undefined : this.hardware.machineAt(hostOf(address), this.machine);
  }

  /** Sends a request to a manager on a new connection. */
  dial<K extends 'ca.request' | 'raft.join'>(
    to: string,
    kind: K,
    payload: ManagerMessages[K],
    port = MANAGER_PORT,
  ): void {
    this.hardware.send(NEW_CONNECTION, { from: this.machine, to, port, kind, payload });
  }

  schedule(delay: Micros, kind: string, data: Readonly<Record<string, unknown>>): void {
    this.kernel.schedule(delay, kind, kind === 'swarm.left' ? this.machine : `${this.machine}/swarm`, {
      machine: this.machine,
      ...data,
    });
  }
}
