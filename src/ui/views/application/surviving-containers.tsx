/** Lists the containers that still run on each node while no manager can list the services. */

import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { withoutIds } from '../../../protocol/task-slot.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { NodeChip } from '../canvas/node-chip.tsx';
import { openPorts } from '../canvas/request/published-ports.ts';

const MOST = { nodes: 12, containers: 5 } as const;

export function SurvivingContainers(): JSX.Element | null {
  const machines = useCluster(({ snapshot }) => snapshot?.machines);
  const open = openPorts(useCluster(({ snapshot }) => snapshot?.network));
  if (!machines || machines.length > MOST.nodes || machines[0]?.known === 'node') return null;
  return (
    <ul aria-label={t`Nodes`} className="flex flex-wrap justify-center gap-x-10 gap-y-3">
      {machines.map(({ name, power, containers }) => {
        const running = power ? containers.filter(({ state }) => state === 'running') : [];
        const count = running.length - MOST.containers;
        const ports = (power ? (open.get(name) ?? []) : []).map(({ port }) => `:${port}`).join(' ');
        return (
          <li key={name} className="flex flex-col items-center gap-1">
            <NodeChip name={name} />
            {ports && <span>{t`Still accepts requests on ${ports}`}</span>}
            <span className="text-t2">{running.length > 0 ? t`Still running:` : t`No container runs`}</span>
            {running.slice(0, MOST.containers).map((container) => (
              <b key={container.id}>{withoutIds(container.name)}</b>
            ))}
            {count > 0 && t`+${count} more`}
          </li>
        );
      })}
    </ul>
  );
}
