/** Lists everything that can be added to the cluster, for the Add menu and the search palette. */
import { t } from '@lingui/core/macro';
import { hasCapability } from '../state/capabilities.ts';
import { useCluster } from '../state/cluster-store.ts';
import type { NewObject } from '../state/dialog.ts';
import type { Effect } from './effects.ts';

export interface AddMenuItem {
  label: string;
  description: string;
  effect: Effect;
}

const form = (object: NewObject): Effect => ({ type: 'form', form: { kind: 'add', object } });

/** A real swarm can only be given a service. An incident exercise gets nothing: it is solved in the terminal. */
export function addMenuItems(): AddMenuItem[] {
  if (!hasCapability('write') || useCluster.getState().withheld) return [];
  const service = { label: t`Service`, description: t`Containers that Swarm keeps running`, effect: form('service') };
  if (!hasCapability('faults')) return [service];
  return [
    service,
    { label: t`Worker node`, description: t`Runs tasks`, effect: { type: 'join', role: 'worker' } },
    { label: t`Manager node`, description: t`Runs tasks and votes in Raft`, effect: { type: 'join', role: 'manager' } },
    { label: t`Network`, description: t`An overlay on which services reach each other`, effect: form('network') },
    { label: t`Volume`, description: t`Storage that outlives a container`, effect: form('volume') },
    { label: t`Secret`, description: t`A password or key for a service`, effect: form('secret') },
  ];
}
