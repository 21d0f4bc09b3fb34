/** Writes the docker commands that recreate the cluster on real hosts, from what the leader's Engine API reports. */
import { t } from '@lingui/core/macro';
import { type SwarmObjects, wholeScript } from '../../../../stacks/recreate/swarm-commands.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { call } from '../../../state/worker-client.ts';

/** Rejects with a readable message if there is no leader to ask. */
export async function realSwarmScript(mask: (objects: unknown[]) => Promise<unknown[]>): Promise<string> {
  const { snapshot, start: scenario } = useCluster.getState();
  const leader = snapshot?.quorum?.leader;
  if (!leader) throw new Error(t`There is no swarm, or it has no leader.`);
  const objectsByKind: SwarmObjects = { nodes: [], networks: [], configs: [], secrets: [], services: [] };
  for (const [kind, objects] of Object.entries(objectsByKind)) {
    const { response } = await call({ call: 'request', host: leader, request: { method: 'GET', path: `/${kind}` } });
    if (response.status !== 200 || !Array.isArray(response.body)) throw new Error(t`${leader} does not answer.`);
    objects.push(...(await mask(response.body)));
  }
  return wholeScript(objectsByKind, `${scenario?.title ?? 'A swarm'}, at ${((snapshot?.now ?? 0) / 1e6).toFixed(1)} s`);
}
