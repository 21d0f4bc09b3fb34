/**
 * Builds the snapshot's row for each swarm node from one manager's store and Raft membership. Unchanged rows keep their
 * identity: `keep` returns the old value if the new one equals it.
 */
import { keep, keepList } from '../../lib/keep-rows.ts';
import type { NodeView } from '../../protocol/snapshot.ts';
import type { Manager } from '../manager/manager.ts';
import type { RaftMember } from '../manager/subsystem.ts';
import type { Node } from '../store/objects.ts';

export class NodeRows {
  private readonly hostOf: (nodeId: string) => string | null;
  private nodes: readonly Node[] = [];
  private views: NodeView[] = [];

  /** `hostOf` finds the machine of a node that has not described itself yet. */
  constructor(hostOf: (nodeId: string) => string | null) {
    this.hostOf = hostOf;
  }

  build(manager: Manager): NodeView[] {
    const members = new Map(manager.raftNode.members().map((member) => [member.nodeId, member]));
    const nodes = [...manager.store.all('node')];
    let byId: Map<string, NodeView> | undefined;
    const views = nodes.map((node, at) => {
      const member = members.get(node.id);
      const silence = node.status.state === 'down' || !node.description ? null : manager.silenceOf(node.id);
      let oldRow = this.views[at];
      // The row of a worker whose heartbeats arrive follows from the stored node alone.
      const isHealthy = !member && !silence && node.description && oldRow?.manager === null && !oldRow.silence;
      if (oldRow && isHealthy && this.nodes[at] === node) return oldRow;
      // If the node has moved in the list, finds its previous row by id.
      if (oldRow?.id !== node.id) oldRow = (byId ??= new Map(this.views.map((view) => [view.id, view]))).get(node.id);
      return keep(oldRow, this.nodeView(node, silence, member, manager.isLeading));
    });
    this.nodes = nodes;
    this.views = keepList(this.views, views);
    return this.views;
  }

  private nodeView(
    node: Node,
    silence: NodeView['silence'] | null,
    member: RaftMember | undefined,
    isLeading: boolean,
  ): NodeView {
    return {
      id: node.id,
      machine: node.description?.hostname ?? this.hostOf(node.id) ?? '',
      role: node.role,
      availability: node.spec.availability,
      state: node.status.state,
      message: node.status.message,
      address: node.status.address,
      labels: node.spec.annotations.labels,
      ...engineInfo(node),
      certificate: certificateView(node),
      ...(silence && { silence }),
      ...(node.spec.desiredRole !== node.role && { becomes: node.spec.desiredRole }),
      manager: member
        ? {
            leader: member.leader,
            // Only the leader hears from every member, so another manager's last contact says nothing about them.
            reachability: !isLeading ? 'unknown' : member.reachable ? 'reachable' : 'unreachable',
            address: member.address,
          }
        : null,
    };
  }
}

function engineInfo({ description }: Node): Pick<NodeView, 'engineLabels' | 'genericResources'> {
  const { engineLabels = {}, resources } = description ?? {};
  return {
    ...(Object.keys(engineLabels).length > 0 && { engineLabels }),
    ...(resources && resources.generic.length > 0 && { genericResources: resources.generic }),
  };
}

function certificateView({ certificate }: Node): NonNullable<NodeView['certificate']> {
  const { issuedAt, expiresAt, state } = certificate;
  return { issuedAt, expiresAt, renewing: state === 'rotate' };
}
