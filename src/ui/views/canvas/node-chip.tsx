/** A node in one line, for a view that has no card for it: its name, role and conditions. */
import { Crown } from 'lucide-react';
import type { JSX } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { machineNamed, nodeOfMachine } from '../../state/rows.ts';
import { type NodeCondition, nodeConditions } from './node-condition.ts';
import { type NodeTone, nodeStatus } from './node-status.ts';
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
  const [role, tone] = useCluster(
    useShallow(({ snapshot }): [string?, NodeTone?] => {
      const machine = machineNamed(snapshot, name);
      if (!snapshot || !machine?.power) return [];
      const status = nodeStatus(machine, nodeOfMachine(snapshot, name), snapshot);
      return [status.role, status.tone];
    }),
  );
  return (
    <span
      data-node-chip={name}
      className={`inline-flex h-6.5 items-center gap-2 rounded-control px-2 text-small whitespace-nowrap ${conditions.includes('off') ? DEAD_NODE : 'border border-node-edge bg-card'}`}
    >
      <b>{name}</b>
      {tone === 'leader' || tone === 'candidate' ? (
        <span className="flex items-center gap-1 font-semibold text-accent">
          {tone === 'leader' && <Crown size={13} fill="currentColor" aria-hidden="true" />}
          {role}
        </span>
      ) : (
        role && <span className={tone === 'failed' ? 'text-danger' : 'text-t2'}>{role}</span>
      )}
      {conditions.map((condition) => (
        <ConditionLabel key={condition} condition={condition} />
      ))}
    </span>
  );
}
