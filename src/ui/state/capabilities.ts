/**
 * What the open session offers. A simulated cluster offers everything. A real swarm (`npm run watch`) has only what a
 * manager reports. Controls and texts ask for the capability that they need, and not for the kind of session.
 */
import type { Start } from '../../protocol/start.ts';
import { useCluster } from './cluster-store.ts';

export type Capability =
  /** Docker commands may change the swarm. */
  | 'write'
  /** Hosts, links and containers can be made to fail, and hosts can be added. */
  | 'faults'
  /** Time is virtual: it can be paused, stepped, sped up and branched. */
  | 'virtualTime'
  /** Clients, packets and the Browser. */
  | 'traffic'
  /** Raft messages, heartbeats and the scheduler's decisions. */
  | 'internals'
  /** The events go back to the cluster's beginning, and not only to the page's. */
  | 'wholeHistory'
  /** Another cluster can take this one's place: a scenario, a lesson, saved work. */
  | 'scenarios'
  /** Every host has a shell. Otherwise there is only `onlyShell`. */
  | 'shells';

function offers(start: Start | null, capability: Capability): boolean {
  const real = start?.watched;
  return !real || (capability === 'write' && real.allowWrite);
}

export const useCapability = (capability: Capability): boolean => useCluster(({ start }) => offers(start, capability));

/** Like `useCapability`, for code outside React. */
export const hasCapability = (capability: Capability): boolean => offers(useCluster.getState().start, capability);

/** Returns the host of the only shell, in a session without `shells`. */
export const onlyShell = (start: Start | null = useCluster.getState().start): string | undefined =>
  start?.watched?.terminal;
