/** A node in one line, for a view that has no card for it: its name, role and conditions. */
import { t } from '@lingui/core/macro';
import { Crown } from 'lucide-react';
import type { JSX } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { machineNamed } from '../../state/rows.ts';
import { type NodeCondition, nodeConditions } from './node-condition.ts';
import { ConditionLabel, DEAD_NODE } from './node-symbol.tsx';

export const useConditions = (name: string): NodeCondition[] =>
  useCluster(
    useShallow(({ snapshot }) => {
      const machine = machineNamed(snapshot, name);
      return snapshot && machine ? nodeConditions(snapshot, machine) : [];
    }),
  );

export const nodesOutOfService = (snapshot: Snapshot): string[] =>
  snapshot.machines.filter((machine) => nodeConditions(snapshot, machine).length > 0).map(({ name }) => name);

export function NodeChip({ name }: { name: string }): JSX.Element {
  const conditions = useConditions(name);
  const role = useCluster(({ snapshot }) => {
    const machine = machineNamed(snapshot, name);
    return machine?.power && machine.daemon === 'running' ? (machine.raft?.role ?? machine.role) : null;
  });
  return (
    <span
      data-node-chip={name}
      className={`inline-flex h-6.5 items-center gap-2 rounded-control px-2 text-small whitespace-nowrap ${conditions.includes('off') ? DEAD_NODE : 'border border-node-edge bg-card'}`}
    >
      <b>{name}</b>
      {role === 'leader' || role === 'candidate' ? (
        <span className="flex items-center gap-1 font-semibold text-accent">
          {role === 'leader' && <Crown size={13} fill="currentColor" aria-hidden="true" />}
          {role === 'leader' ? t`Leader` : t`Candidate`}
        </span>
      ) : (
        role && <span className="text-t2">{role === 'worker' ? t`Worker` : t`Manager`}</span>
      )}
      {conditions.map((condition) => (
        <ConditionLabel key={condition} condition={condition} />
      ))}
    </span>
  );
}
