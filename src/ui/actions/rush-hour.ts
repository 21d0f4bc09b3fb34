/** Begins and ends a rush hour, in which the simulated clients overload one service. Each is one Undo step. */
import { t } from '@lingui/core/macro';
import { ambientOrder } from '../../protocol/network-call.ts';
import type { RushHour } from '../../protocol/rush-hour.ts';
import { hasVisitors } from '../../protocol/visitors.ts';
import type { ProxiedRoute } from '../../protocol/web-route.ts';
import { mayHaveProxy } from '../../stacks/clients/service-roles.ts';
import { useCluster } from '../state/cluster-store.ts';
import { printNote } from '../state/terminal-sessions.ts';
import { call } from '../state/worker-client.ts';
import { reportRefusal, runEffect, shownTerminal } from './effects.ts';
import { ambientLoad, chooseRate } from './quick-actions.ts';
import { COST_LABEL, type RushPlan } from './rush-plan.ts';

/** Fetches the routes through reverse proxies, for `rushTargets`. It asks the worker only if there may be any. */
export async function findProxiedRoutes(): Promise<ProxiedRoute[]> {
  const { snapshot } = useCluster.getState();
  if (!snapshot || !mayHaveProxy(snapshot) || hasVisitors(snapshot.visitors)) return [];
  try {
    return (await call({ call: 'proxied-routes' })).routes;
  } catch (error) {
    reportRefusal((error as Error).message);
    return [];
  }
}

/**
 * Raises the clients' rate, and then runs the command that gives each request a CPU cost. If that fails, the rate
 * returns to `calmRate`.
 */
export async function beginRushHour({ service, costMs, perSecond, calmRate, route, command }: RushPlan): Promise<void> {
  const { sessionNumber, snapshot } = useCluster.getState();
  // Afterwards, the clients return to their routes. If they had none for this port, they stay on this one.
  const currentRoutes = ambientLoad(snapshot)?.web ?? [];
  const web =
    route && !currentRoutes.some(({ port }) => port === route.port) ? [...currentRoutes, route] : currentRoutes;
  const loadSpec = { ...ambientOrder(perSecond), web, rushHour: { service, calmRate, ...(route && { route }) } };
  const { id } = await call({ call: 'load-start', order: loadSpec, beginsRushHour: true });
  const hasCost = !command || (await runEffect({ type: 'command', host: null, command }, true)).exit === 0;
  const now = useCluster.getState();
  if (now.sessionNumber !== sessionNumber) return;
  if (hasCost)
    printNote(shownTerminal(), t`Rush hour assumes that a request to ${service} takes ${costMs} ms of CPU time.`);
  // The terminal shows the command's error.
  else if (ambientLoad(now.snapshot)?.id === id) await chooseRate(calmRate, true);
}

/** Restores the earlier rate. The CPU cost per request stays, so the tasks still have to work off their queues. */
export async function endRushHour({ service, calmRate }: RushHour): Promise<void> {
  await chooseRate(calmRate);
  const labels = useCluster.getState().snapshot?.services.find(({ name }) => name === service)?.labels;
  const command = `docker service update --label-rm ${COST_LABEL} ${service}`;
  if (labels?.[COST_LABEL]) printNote(shownTerminal(), t`The assumed CPU time stays. To remove it: ${command}`);
}
