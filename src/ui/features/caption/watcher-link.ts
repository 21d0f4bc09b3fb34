/**
 * Detects that the page has lost its connection to `swarmscope watch`. It marks the last snapshot as stale, and reloads
 * the page once the watcher is back, so that a wall display recovers unattended.
 */
import { t } from '@lingui/core/macro';
import type { Micros } from '../../../protocol/events.ts';
import type { Finding } from '../../../protocol/finding.ts';
import type { OutageSpan } from '../../../protocol/outage-span.ts';
import type { StaleView } from '../../../protocol/snapshot.ts';
import { isPast, useCluster } from '../../state/cluster-store.ts';

const CHECK_MS = 1000;
/** The watcher sends a snapshot every second, so the connection is dead after this time without one. */
const TIMEOUT_MS = 10_000;
/** Several checks must fail, so that a frozen tab can first read its messages. Background checks may take a minute. */
const MIN_SILENT_CHECKS = 3;
const PROBE_MS = 3000;

export interface PageAccess {
  host: string;
  isWatcherBack(): Promise<boolean>;
  reload(): void;
}

/** Returns a function that stops the monitoring. */
export function monitorWatcherLink(page: PageAccess): () => void {
  let silentChecks = 0;
  let lastSnapshotAt = Date.now();
  let stop = (): void => {};
  const giveUp = (): void => {
    stop();
    stop = showLostLink(page, lastSnapshotAt);
  };
  const unsubscribe = useCluster.subscribe((state, before) => {
    if (state.crash) giveUp();
    else if (state.snapshot !== before.snapshot) [silentChecks, lastSnapshotAt] = [0, Date.now()];
  });
  const check = (): void => {
    silentChecks = isPast(useCluster.getState()) ? 0 : silentChecks + 1;
    if (silentChecks >= MIN_SILENT_CHECKS && Date.now() - lastSnapshotAt >= TIMEOUT_MS) giveUp();
  };
  const timer = setInterval(check, CHECK_MS);
  stop = () => {
    unsubscribe();
    clearInterval(timer);
  };
  if (useCluster.getState().crash) giveUp();
  return () => stop();
}

/** Shows the last snapshot as stale and polls for the watcher. Returns a function that stops the timers. */
function showLostLink(page: PageAccess, lastSnapshotAt: number): () => void {
  const { snapshot, outages, time } = useCluster.getState();
  if (!snapshot) return () => {};
  const stale = {
    cause: 'unreachable',
    reason: t`This page has lost its connection to swarmscope watch, and keeps trying to reconnect.`,
    since: snapshot.now,
    lastGoodAt: snapshot.stale ? snapshot.stale.lastGoodAt : snapshot.now,
    manager: page.host,
  } as const;
  const lost = { ...snapshot, stale, story: null, findings: [unreadableFinding(stale)] };
  useCluster.getState().setOutages(withConnectionOutage(outages, time.newest ?? snapshot.now));
  const updateAge = (): void =>
    useCluster.getState().showStale({ ...lost, now: snapshot.now + (Date.now() - lastSnapshotAt) * 1000 });
  const probe = async (): Promise<void> => {
    if (await page.isWatcherBack()) page.reload();
  };
  updateAge();
  const timers = [setInterval(updateAge, CHECK_MS), setInterval(probe, PROBE_MS)];
  return () => timers.forEach(clearInterval);
}

/** Returns the problem that replaces all others, because the last ones may no longer be true. */
function unreadableFinding({ reason, manager, since, lastGoodAt }: StaleView): Finding {
  return {
    id: 'swarm-unreadable',
    code: 'swarm-unreadable',
    severity: 'problem',
    subject: { kind: 'cluster', id: '', name: '' },
    since,
    cause: null,
    event: 0,
    isNew: true,
    figures: { cause: 'unreachable', reason, manager, wasRead: lastGoodAt !== null },
  };
}

const withConnectionOutage = (outages: readonly OutageSpan[], at: Micros): OutageSpan[] => [
  ...outages.map((span) => ({ ...span, to: span.to ?? at })),
  { kind: 'unreadable', from: at, to: null, seenAt: at, names: [], more: 0 },
];

export const browserPage = (): PageAccess => ({
  host: location.host,
  isWatcherBack: () =>
    fetch(location.href, { cache: 'no-store', signal: AbortSignal.timeout(PROBE_MS) }).then(
      ({ ok }) => ok,
      // A failed request means that the watcher is still down.
      () => false,
    ),
  reload: () => location.reload(),
});
