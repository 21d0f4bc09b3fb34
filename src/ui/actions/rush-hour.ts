/** Begins and ends a rush hour. Each is one action for Undo. */
import { t } from '@lingui/core/macro';
import { ambientOrder } from '../../protocol/network-call.ts';
import type { RushHour } from '../../protocol/rush-hour.ts';
import { useCluster } from '../state/cluster-store.ts';
import { printNote } from '../state/terminal-sessions.ts';
import { call } from '../state/worker-client.ts';
import { perform, shownTerminal } from './effects.ts';
import { ambientLoad, chooseRate } from './quick-actions.ts';
import { COST_LABEL, type RushPlan } from './rush-plan.ts';

export async function beginRushHour({ service, costMs, perSecond, calmRate, command }: RushPlan): Promise<void> {
  const { sessionNumber } = useCluster.getState();
  const order = { ...ambientOrder(perSecond), rushHour: { service, calmRate } };
  const { id } = await call({ call: 'load-start', order, beginsRushHour: true });
  const hasCost = !command || (await perform({ type: 'command', host: null, command }, true)).exit === 0;
  const now = useCluster.getState();
  if (now.sessionNumber !== sessionNumber) return;
  if (hasCost)
    printNote(shownTerminal(), t`Rush hour assumes that a request to ${service} takes ${costMs} ms of CPU time.`);
  // The terminal shows the command's error.
  else if (ambientLoad(now.snapshot)?.id === id) await chooseRate(calmRate, true);
}

/** The cost stays, so the tasks still have to work off their queues. */
export async function endRushHour({ service, calmRate }: RushHour): Promise<void> {
  await chooseRate(calmRate);
  const labels = useCluster.getState().snapshot?.services.find(({ name }) => name === service)?.labels;
  const command = `docker service update --label-rm ${COST_LABEL} ${service}`;
  if (labels?.[COST_LABEL]) printNote(shownTerminal(), t`The assumed CPU time stays. To remove it: ${command}`);
}
