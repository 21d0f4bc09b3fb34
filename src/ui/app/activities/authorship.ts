/** Tells autosave whether the user or a script acts, so that merely following a link is not their latest work. */
import { useActivity } from '../../state/activity/activity.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { send } from '../../state/worker-client.ts';

export function reportAuthorship(): void {
  let hasInteracted = false;
  /** True if the user has asked for the activity that is opening. */
  let isUserRequested = false;
  let wasScripted = false;
  const onInteraction = (): void => {
    hasInteracted = true;
  };
  for (const type of ['pointerdown', 'click', 'keydown', 'drop', 'popstate'])
    addEventListener(type, onInteraction, { capture: true, once: true });
  useActivity.subscribe(({ signal, phase, isScripted, cluster }, before) => {
    if (signal !== before.signal) isUserRequested = hasInteracted;
    // The last action of an abandoned setup may still be running.
    const isOn = isScripted || phase === 'preparing' || (phase === 'requested' && wasScripted);
    if (isOn !== wasScripted) send({ type: 'scripted', isOn });
    wasScripted = isOn;
    if (!isUserRequested || phase !== 'ready' || cluster === null || cluster !== useCluster.getState().entry) return;
    isUserRequested = false;
    send({ type: 'acted', entry: cluster, isChange: false });
  });
}
