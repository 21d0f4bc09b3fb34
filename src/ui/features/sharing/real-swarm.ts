/** The world as docker commands that make the same on real machines: asked of a manager by the Engine API, as `docker ... inspect` would. */
import { wholeScript } from '../../../scenarios/described/swarm-commands.ts';
import { addInspected, noFacts } from '../../../scenarios/described/swarm-facts.ts';
import { call } from '../../state/worker-client.ts';
import { useWorld } from '../../state/world.ts';

/** Rejects in words when no manager can be asked. */
export async function realSwarmScript(): Promise<string> {
  const { snapshot, start } = useWorld.getState();
  const leader = snapshot?.quorum?.leader;
  if (!leader) throw new Error('no manager answers: there is no swarm, or it has no leader');
  const facts = noFacts();
  for (const path of ['/nodes', '/networks', '/configs', '/secrets', '/services']) {
    const { response } = await call<'request'>({ call: 'request', host: leader, request: { method: 'GET', path } });
    if (response.status !== 200 || !Array.isArray(response.body)) throw new Error(`${leader} does not answer`);
    for (const value of response.body as unknown[]) addInspected(facts, value);
  }
  return wholeScript(
    facts,
    `${start?.title ?? 'A swarm'}, as it was after ${((snapshot?.now ?? 0) / 1e6).toFixed(1)} s`,
  );
}
