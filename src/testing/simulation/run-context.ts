/** The part of a simulation run that probes use. `simulation.ts` implements it. */

import type { Cluster } from '../../engine/cluster.ts';
import type { Machine } from '../../engine/machine.ts';
import type { Micros, TraceEvent } from '../../protocol/events.ts';
import type { AddressChecker } from '../invariants/address-checker.ts';
import type { CommittedHistory } from '../invariants/committed-history.ts';
import type { PacketChecker } from '../invariants/packet-checker.ts';
import type { Command } from './commands.ts';
import type { Driver } from './driver.ts';

export interface RunContext {
  readonly cluster: Cluster;
  readonly driver: Driver;
  readonly history: CommittedHistory;
  readonly addresses: AddressChecker;
  readonly packets: PacketChecker;
  /** Subscribes to the engine's events. Returns a function that unsubscribes. */
  onEvent(listener: (event: TraceEvent) => void): () => void;
  /** Runs to `until` with the checkers on, or stops right after the event that makes `stop` true. */
  advance(until: Micros, stop?: () => boolean): void;
  /** Clears every fault. */
  heal(): void;
  /** Waits until the swarm has converged. Returns false if it can never regain a quorum. */
  settle(): boolean;
  /** Unlocks locked managers, rejoins machines that are outside the swarm, and removes nodes whose machine is gone. */
  tidy(): void;
  /** Returns the machine of the active leader. */
  leader(): Machine | undefined;
  /** Sends a command to the leader's daemon. Does nothing if there is no leader. */
  onManager(command: Command): void;
  /** Returns the leader's allocations, in the format that `AddressChecker` uses. */
  leaderAllocations(): string[] | null;
}
