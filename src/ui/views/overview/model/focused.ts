/** Leaves out of a model the wires and labels that the caption is not about. */
import type { LayerFocus } from '../../../state/layer-focus.ts';
import type { NodeModel, OverviewModel } from './model.ts';

export function focused(model: OverviewModel, { networks, managers }: LayerFocus): OverviewModel {
  const withNetworks = networks ? withOnlyNetworks(model, networks) : model;
  return managers ? withOnlyLinks(withNetworks, managers) : withNetworks;
}

/** The ports belong to the ingress network, and the clients need both. */
function withOnlyNetworks(model: OverviewModel, names: readonly string[]): OverviewModel {
  const hasClients = model.layers.includes('clients');
  const networks = model.networks.filter(
    ({ name, position }) => names.includes(name) || (hasClients && position === 'ingress'),
  );
  const hasPorts = hasClients || networks.some(({ position }) => position === 'ingress');
  const nodes = model.nodes.map(
    (node): NodeModel => ({
      ...node,
      networks: node.networks.filter((id) => networks.some((one) => one.id === id)),
      ...(!hasPorts && { ports: [], hostPorts: [], lackingPorts: [] }),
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
  return { ...model, nodes, only: isRaft ? 'raft' : 'sessions', raft: isRaft ? model.raft : null, legend: [] };
}
