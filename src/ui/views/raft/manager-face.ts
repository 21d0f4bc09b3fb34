/** Chooses what the ring and the log say about a manager, from the status that every view shows for its node. */
import { t } from '@lingui/core/macro';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { machineNamed, nodeOfMachine } from '../../state/rows.ts';
import { type NodeTone, type Note, nodeStatus } from '../canvas/node-status.ts';

export interface ManagerFace {
  role: string;
  tone: NodeTone;
  power: boolean;
  /** The host's own fault or, if it has none, that it is Down or drained. */
  fault: Note | undefined;
  /** A candidate's votes. */
  votes: Note | undefined;
}

export function managerFace(name: string, snapshot: Snapshot | null): ManagerFace | null {
  const machine = machineNamed(snapshot, name);
  if (!snapshot || !machine) return null;
  const { role, tone, notes } = nodeStatus(machine, nodeOfMachine(snapshot, name), snapshot);
  const faults = notes.filter((note) => note.tone === 'danger' && note.kind !== 'record' && !note.countdown);
  const withCondition = (note: Note): boolean => note.condition !== undefined;
  return {
    // Every node on the ring is a manager, so Raft's word says more.
    role: role === t`Manager` && machine.raft?.role === 'follower' ? t`Follower` : role,
    tone,
    power: machine.power,
    fault: faults.find(withCondition) ?? faults.at(-1) ?? notes.find(withCondition),
    votes: tone === 'candidate' ? notes.find(({ kind }) => kind === 'raft') : undefined,
  };
}

export function useManagerFace(name: string): ManagerFace | null {
  // A face is built anew for every snapshot; as text it can be compared.
  return JSON.parse(useCluster(({ snapshot }) => JSON.stringify(managerFace(name, snapshot)))) as ManagerFace | null;
}
