/** Chooses what the ring and the log say about a manager, from the status that every view shows for its node. */
import { t } from '@lingui/core/macro';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { machineNamed } from '../../state/rows.ts';
import { byUrgency } from '../canvas/node-line.ts';
import type { NodeTone, Note } from '../canvas/node-status.ts';
import { cardNode } from '../parts/columns/plan.ts';

export interface ManagerFace {
  role: string;
  tone: NodeTone;
  power: boolean;
  /** The fault that its card would name first or, if it has none, that it is drained. */
  fault: Note | undefined;
  /** A candidate's votes. */
  votes: Note | undefined;
}

export function managerFace(name: string, snapshot: Snapshot | null): ManagerFace | null {
  const machine = machineNamed(snapshot, name);
  if (!snapshot || !machine) return null;
  const { role, tone, notes, belief } = cardNode(machine, snapshot);
  // The ring has its own marks for votes and timers.
  const [note] = byUrgency(notes, belief !== null).filter(({ kind }) => kind !== 'raft');
  return {
    // Every node on the ring is a manager, so Raft's word says more.
    role: role === t`Manager` && machine.raft?.role === 'follower' ? t`Follower` : role,
    tone,
    power: machine.power,
    fault: tone === 'failed' || note?.tone === 'danger' || note?.condition ? note : undefined,
    votes: tone === 'candidate' ? notes.find(({ kind }) => kind === 'raft') : undefined,
  };
}

export function useManagerFace(name: string): ManagerFace | null {
  // A summary is built anew for every snapshot; as text it can be compared.
  return JSON.parse(useCluster(({ snapshot }) => JSON.stringify(managerFace(name, snapshot)))) as ManagerFace | null;
}
