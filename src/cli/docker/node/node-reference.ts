/**
 * Resolves the node name `self` to the queried daemon's node.
 * Source: `docker/cli: cli/command/node/cmd.go` (`Reference`).
 */

import type { Info, Node } from '../../../docker/engine-api.ts';
import type { DockerClient } from '../client.ts';
import { CommandFailure } from '../client.ts';

/**
 * Returns the node reference to request. Outside a swarm it sends a swarm request, so that the daemon's error explains
 * why.
 */
export async function resolveNodeReference(api: DockerClient, reference: string): Promise<string> {
  if (reference !== 'self') return reference;
  const info = await api.get<Info>('/info');
  if (info.Swarm.NodeID !== '') return info.Swarm.NodeID;
  await api.get('/nodes');
  throw new CommandFailure('node ID not found in /info');
}

export async function getNode(api: DockerClient, reference: string): Promise<Node> {
  return api.get(`/nodes/${await resolveNodeReference(api, reference)}`);
}
