/**
 * `unknown` as a value. The Engine API of a real swarm shows only the managers' records, and an incident hides the
 * hosts in the same way. Only this folder asks why a fact is missing; readers handle the value.
 */
import { cached } from '../../lib/cached.ts';
import type { ContainerView, MachineView, Snapshot, TaskStateName } from '../../protocol/snapshot.ts';

export type Known<Value> = Value | 'unknown';

/** What a host itself is doing, as opposed to the managers' record of it. */
export interface HostFacts {
  /** It is powered on. */
  isOn: Known<boolean>;
  os: Known<'linux'>;
  containers: Known<readonly ContainerView[]>;
  /** The desired states that its agent has received, by task id, except for tasks that run and should. */
  desiredStates: Known<Readonly<Record<string, TaskStateName>>>;
  /** The manager with which its agent has a session. */
  sessionWith: Known<string | null>;
}

const HIDDEN_HOST: HostFacts = {
  isOn: 'unknown',
  os: 'unknown',
  containers: 'unknown',
  desiredStates: 'unknown',
  sessionWith: 'unknown',
};

const factsByRow = new WeakMap<MachineView, HostFacts>();

export function hostFacts(machine: MachineView): HostFacts {
  if (machine.known === 'node') return HIDDEN_HOST;
  return cached(factsByRow, machine, ({ power, containers, desiredStates = {}, sessionWith }) => ({
    isOn: power,
    os: 'linux',
    containers,
    desiredStates,
    sessionWith,
  }));
}

/** A swarm that has never been read lists no host. */
export const hidesHosts = ({ machines, stale }: Snapshot): boolean => machines[0]?.known === 'node' || Boolean(stale);

/** For the formats that have null in the place of `unknown`. */
export const orNull = <Value>(value: Known<Value>): Value | null => (value === 'unknown' ? null : value);
