/** Writes the docker commands that recreate the cluster on real hosts, from what the leader's Engine API reports. */
import { t } from '@lingui/core/macro';
import { wholeScript } from '../../../../stacks/recreate/swarm-commands.ts';
import { addInspected, emptyDescription } from '../../../../stacks/recreate/swarm-description.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { call } from '../../../state/worker-client.ts';

/** Rejects with a readable message if there is no leader to ask. */
export async function realSwarmScript(mask: (objects: unknown[]) => Promise<unknown[]>): Promise<string> {
  const { snapshot, start } = useCluster.getState();
  const leader = snapshot?.quorum?.leader;
  if (!leader) throw new Error(t`There is no swarm, or it has no leader.`);
  const facts = emptyDescription();
  for (const path of ['/nodes', '/networks', '/configs', '/secrets', '/services']) {
    const { response } = await call({ call: 'request', host: leader, request: { method: 'GET', path } });
    if (response.status !== 200 || !Array.isArray(response.body)) throw new Error(t`${leader} does not answer.`);
    for (const value of await mask(response.body)) addInspected(facts, value);
  }
  return wholeScript(facts, `${start?.title ?? 'A swarm'}, at ${((snapshot?.now ?? 0) / 1e6).toFixed(1)} s`);
}
