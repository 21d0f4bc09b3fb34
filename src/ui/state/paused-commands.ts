/** Detects commands that need time to run, so that a lesson or scene that has paused time can resume it. */
import { requestedPlayback, useCluster } from './cluster-store.ts';
import { onCommandRun } from './worker-client.ts';

/** Listens for a command that is entered while paused and then waits or makes a change. Returns an unsubscriber. */
export function onCommandNeedsTime(listener: () => void, signal?: AbortSignal): () => void {
  let entered: { host: string; serial: number } | null = null;
  const check = (): void => {
    const state = useCluster.getState();
    if (requestedPlayback(state).playing) entered = null;
    if (!entered) return;
    const isWaiting = Boolean(state.terminalWaits[entered.host]);
    const hasChangedCluster = state.actions.changedAt === entered.serial;
    if (!isWaiting && !hasChangedCluster) return;
    entered = null;
    listener();
  };
  const unsubscribers = [
    onCommandRun((host) => {
      entered = { host, serial: useCluster.getState().actions.serial };
      check();
    }),
    useCluster.subscribe(({ sessionNumber }, before) => {
      if (sessionNumber !== before.sessionNumber) entered = null;
      if (entered) check();
    }),
  ];
  const stopAll = (): void => {
    for (const stop of unsubscribers) stop();
  };
  signal?.addEventListener('abort', stopAll);
  return stopAll;
}
