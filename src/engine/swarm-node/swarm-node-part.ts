/** The base of a swarm node and its helpers: their shared state, the identity on disk, and requests to managers. */
import type { Micros } from '../../protocol/events.ts';
import { MANAGER_PORT } from '../../protocol/swarm-ports.ts';
import { NEW_CONNECTION } from '../hardware/channel.ts';
import { type DaemonEnvironment, DaemonPart } from '../hardware/daemon-part.ts';
import { diskSet } from '../hardware/disk.ts';
import { seconds } from '../kernel/time.ts';
import type { ManagerMessages } from '../manager/messages.ts';
import { hostOf } from '../manager/raft-node.ts';
import type { Identity, SwarmNodeState } from './swarm-node-state.ts';

/** Delay before a failed request to a manager is retried. */
export const RETRY: Micros = seconds(1);
/** Timeout of a request to a manager. */
export const REQUEST_TIMEOUT: Micros = seconds(5);
const DISK_KEY = 'swarm.identity';

export class SwarmNodePart extends DaemonPart {
  readonly state: SwarmNodeState;

  constructor(environment: DaemonEnvironment, state: SwarmNodeState) {
    super(environment, 'swarm');
    this.state = state;
  }

  protected loadIdentity(machine: string = this.machine): Identity | undefined {
    return this.hardware.machine(machine).disk.durable[DISK_KEY] as Identity | undefined;
  }

  protected saveIdentity(identity: Identity | null): void {
    this.state.identity = identity;
    diskSet(this.disk, DISK_KEY, identity ?? undefined);
    this.hardware.sync(this.machine, 'swarm', null);
  }

  protected get isDiskFull(): boolean {
    return this.disk.full;
  }

  /** Returns the recorded error of a full disk. The first file that a new node writes is the root certificate. */
  protected noSpaceText(): string {
    const file = `.tmp-swarm-root-ca.crt${this.kernel.random('temporary-files').int(1e9)}`;
    return `write /var/lib/docker/swarm/certificates/${file}: no space left on device`;
  }

  /** Picks one address at random. Returns null if there is none. */
  protected pickAddress(addresses: readonly string[]): string | null {
    return addresses.length === 0 ? null : addresses[this.kernel.random('joins').int(addresses.length)]!;
  }

  /** Returns the machine at `ip:port`, if there is one. */
  protected machineAt(address: string | null): { name: string } | undefined {
    return address === null ? undefined : this.hardware.machineAt(hostOf(address), this.machine);
  }

  /** Sends a request to a manager on a new connection. */
  protected dial<K extends 'ca.request' | 'raft.join'>(
    to: string,
    kind: K,
    payload: ManagerMessages[K],
    port = MANAGER_PORT,
  ): void {
    this.transmit(NEW_CONNECTION, { to, port, kind, payload });
  }
}
