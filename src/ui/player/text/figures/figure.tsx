/** Shows one of the figures that a lesson can include by name. */
import type { ComponentType } from 'react';
import type { FigureName } from '../../../../course/format/blocks.ts';
import { MeshAndProxy, SwarmPorts, VipAndDnsrr, VxlanPacket } from './networking.tsx';
import { Planes, Reconciliation, TaskPipeline } from './orchestration.tsx';
import { QuorumTable } from './quorum-table.tsx';
import { RaftLog, RaftRoles } from './raft.tsx';

const figures: Record<FigureName, ComponentType> = {
  planes: Planes,
  reconciliation: Reconciliation,
  'task-pipeline': TaskPipeline,
  'raft-roles': RaftRoles,
  'raft-log': RaftLog,
  'quorum-table': QuorumTable,
  'swarm-ports': SwarmPorts,
  'vxlan-packet': VxlanPacket,
  'vip-and-dnsrr': VipAndDnsrr,
  'mesh-and-proxy': MeshAndProxy,
};

export function Figure({ name }: { name: FigureName }) {
  const Content = figures[name];
  return (
    <figure data-figure={name} className="mx-auto w-full max-w-80">
      <Content />
    </figure>
  );
}
