/** Leaves out of a model the wires and labels that the caption is not about. */
import { t } from '@lingui/core/macro';
import type { LayerFocus } from '../../../state/layer-focus.ts';
import type { LegendEntry } from './legend.ts';
import type { NodeModel, OverviewModel } from './model.ts';

export function focused(model: OverviewModel, { networks, port, managers }: LayerFocus): OverviewModel {
  const withNetworks = networks ? withOnlyNetworks(model, networks, port) : model;
  return managers ? withOnlyLinks(withNetworks, managers) : withNetworks;
}

/** Beside the workspace, the subject is the application, so the Raft group is framed only while something is wrong with it. */
export const besideWorkspace = (model: OverviewModel): OverviewModel =>
  model.raft?.isHealthy ? { ...model, raft: { ...model.raft, isUnframed: true } } : model;

/** The ports belong to the ingress network, and the clients need both. */
function withOnlyNetworks(model: OverviewModel, names: readonly string[], port: number | undefined): OverviewModel {
  const hasClients = model.layers.includes('clients');
  const networks = model.networks.filter(
    ({ name, position }) => names.includes(name) || (hasClients && position === 'ingress'),
  );
  const hasPorts = hasClients || networks.some(({ position }) => position === 'ingress');
  // If the port is not published, those that are explain the failure.
  const hasOnePort = !hasClients && port !== undefined && model.nodes.some(({ ports }) => ports.includes(port));
  const shown = (ports: number[]): number[] => ports.filter((one) => hasPorts && (!hasOnePort || one === port));
  const nodes = model.nodes.map(
    (node): NodeModel => ({
      ...node,
      networks: node.networks.filter((id) => networks.some((one) => one.id === id)),
      ports: shown(node.ports),
      hostPorts: shown(node.hostPorts),
      lackingPorts: shown(node.lackingPorts),
    }),
  );
  return { ...model, networks, nodes, hidesInternalTraffic: true };
}

function withOnlyLinks(model: OverviewModel, managers: NonNullable<LayerFocus['managers']>): OverviewModel {
  const isRaft = managers === 'raft';
  const nodes = model.nodes.map((node): NodeModel => {
    const hasSession = !isRaft && managers.includes(node.name);
    return {
      ...node,
      // The caption says what the scheduler has chosen, and for whom the leader waits.
      rank: null,
      belief: null,
      hasTimer: isRaft && node.hasTimer,
      session: hasSession ? node.session : null,
      showsHearts: hasSession && node.showsHearts,
    };
  });
  return {
    ...model,
    nodes,
    only: isRaft ? 'raft' : 'sessions',
    raft: isRaft ? model.raft : null,
    legend: sessionsLegend(nodes),
  };
}

/** Says what the few arcs that are left stand for. */
function sessionsLegend(nodes: readonly NodeModel[]): LegendEntry[] {
  const open = nodes.filter(({ session }) => session?.state === 'open');
  const silent = nodes.findLast(({ session }) => session?.state === 'broken');
  const assigned = open.findLast(({ tiles }) => tiles.some(({ look }) => look === 'pending' || look === 'starting'));
  const [node, text] = silent
    ? [silent, t`no heartbeats`]
    : assigned
      ? [assigned, t`tasks from the leader`]
      : [open.at(-1), t`heartbeats`];
  return node ? [{ mark: 'node-heartbeat', text, node: node.name }] : [];
}
