/** Chooses what the ring and the log say about a manager, from the status that every view shows for its node. */
import { t } from '@lingui/core/macro';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { machineNamed } from '../../state/rows.ts';
import { cardNode } from '../parts/columns/plan.ts';
import { byUrgency } from '../shared/node-line.ts';
import type { NodeTone, StatusNote } from '../shared/node-status.ts';

export interface ManagerSummary {
  role: string;
  tone: NodeTone;
  power: boolean;
  /** The fault that its card would name first or, if it has none, that it is drained. */
  fault: StatusNote | undefined;
  /** A candidate's votes. */
  votes: StatusNote | undefined;
}

export function managerSummary(name: string, snapshot: Snapshot | null): ManagerSummary | null {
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

export function useManagerSummary(name: string): ManagerSummary | null {
  // A summary is built anew for every snapshot; as text it can be compared.
  return JSON.parse(
    useCluster(({ snapshot }) => JSON.stringify(managerSummary(name, snapshot))),
  ) as ManagerSummary | null;
}
