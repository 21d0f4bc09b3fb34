/**
 * Notices that the page has lost `swarmscope watch` itself. The picture then becomes stale like that of a swarm that
 * does not answer, and the page reloads once the watcher is back, so a wall display recovers unattended.
 */
import { t } from '@lingui/core/macro';
import { isPast, useCluster } from './cluster-store.ts';

const CHECK_MS = 1000;
/** The watcher sends a snapshot every second. This many checks without one mean that the connection is dead. */
const SILENT_CHECKS = 10;
const PROBE_MS = 3000;

export interface PageAccess {
  host: string;
  /** Calls back at the next frame. A page that is not drawn is sent no snapshots, so it must not expect any. */
  nextFrame(callback: () => void): void;
  isWatcherBack(): Promise<boolean>;
  reload(): void;
}

/** Returns a function that stops the monitoring. */
export function monitorWatcherLink(page: PageAccess): () => void {
  let silentChecks = 0;
  let awaitsFrame = false;
  let heardAt = Date.now();
  let stop = (): void => {};
  const giveUp = (): void => {
    stop();
    stop = showLostLink(page, heardAt);
  };
  const unsubscribe = useCluster.subscribe((state, before) => {
    if (state.crash) giveUp();
    else if (state.snapshot !== before.snapshot) [silentChecks, heardAt] = [0, Date.now()];
  });
  const check = (): void => {
    awaitsFrame = false;
    silentChecks = isPast(useCluster.getState()) ? 0 : silentChecks + 1;
    if (silentChecks >= SILENT_CHECKS) giveUp();
  };
  const timer = setInterval(() => {
    if (awaitsFrame) return;
    awaitsFrame = true;
    page.nextFrame(check);
  }, CHECK_MS);
  stop = () => {
    unsubscribe();
    clearInterval(timer);
  };
  if (useCluster.getState().crash) giveUp();
  return () => stop();
}

/** `heardAt` is the page's time at the last snapshot. Returns a function that stops the timers. */
function showLostLink(page: PageAccess, heardAt: number): () => void {
  const { snapshot } = useCluster.getState();
  if (!snapshot) return () => {};
  const stale = {
    cause: 'unreachable',
    reason: t`This page has lost its connection to swarmscope watch, and keeps trying to reconnect.`,
    since: snapshot.now,
    lastGoodAt: snapshot.stale ? snapshot.stale.lastGoodAt : snapshot.now,
    manager: page.host,
  } as const;
  const age = (): void =>
    useCluster.setState({ snapshot: { ...snapshot, stale, now: snapshot.now + (Date.now() - heardAt) * 1000 } });
  const probe = async (): Promise<void> => {
    if (await page.isWatcherBack()) page.reload();
  };
  age();
  const timers = [setInterval(age, CHECK_MS), setInterval(probe, PROBE_MS)];
  return () => timers.forEach(clearInterval);
}

export const browserPage = (): PageAccess => ({
  host: location.host,
  nextFrame: (callback) => requestAnimationFrame(callback),
  isWatcherBack: () =>
    fetch(location.href, { cache: 'no-store', signal: AbortSignal.timeout(PROBE_MS) }).then(
      ({ ok }) => ok,
      // A request that fails is the answer: the watcher is still away.
      () => false,
    ),
  reload: () => location.reload(),
});
