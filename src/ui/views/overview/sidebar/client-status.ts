/** Summarises in one line how the simulated clients fare at the time shown. Requests that end later are ignored. */

import { plural, t } from '@lingui/core/macro';
import { hasNoRunningManager } from '../../../../diagnosis/assessment/quorum.ts';
import type { Micros } from '../../../../protocol/events.ts';
import type { LoadView } from '../../../../protocol/network-view.ts';
import { LONG_WAIT, type RequestHistory } from '../../../../protocol/request-history.ts';
import type { Snapshot } from '../../../../protocol/snapshot.ts';
import { requestTotal } from '../../../state/request-count.ts';
import type { Status } from '../../shared/visitors/status-line.tsx';
import { waitText } from '../../shared/visitors/wait-text.ts';

const SECOND: Micros = 1_000_000;
/** "Now" reaches this far back. It is longer if the clients need longer to call each of their targets once. */
const WINDOW = { least: 5 * SECOND, most: 30 * SECOND } as const;

/**
 * Returns the first status that applies: idle, failing, slow, just failed, or fine. A load generates traffic.
 * `failedInStep` is the count that a lesson's step shows below this status.
 */
export function clientStatus(snapshot: Snapshot, history: RequestHistory, failedInStep?: number): Status {
  const { now, services, network } = snapshot;
  const loads = network?.loads ?? [];
  const [answered, failed] = [requestTotal(snapshot, 'answered'), requestTotal(snapshot, 'failed')];
  const hasPorts = services.some(({ ports }) => ports.length > 0);
  const sending = loads.filter(({ running, targets }) => running && targets.length > 0);
  if (sending.length === 0 && loads.every(({ inFlight }) => inFlight === 0)) {
    if (!hasPorts && !hasNoRunningManager(snapshot)) return { tone: 'plain', text: t`No service has a port` };
    return { tone: 'plain', text: loads.some(({ running }) => running) ? t`Nothing to call` : t`Clients are off` };
  }
  const failure = failureText(history, loads, now, windowOf(sending));
  if (failure) return { tone: 'bad', text: failedInStep === 0 ? t`Requests failed just now` : failure };
  const wait = waitText(snapshot);
  if (wait) return { tone: 'waiting', text: wait };
  if (loads.some((load) => isOverdue(load, now))) return { tone: 'waiting', text: t`Some requests hang` };
  const reported = diagnosedFailureText(snapshot);
  if (reported) return { tone: 'bad', text: reported };
  if (answered + failed === 0) return { tone: 'plain', text: t`No answer yet` };
  // After earlier failures the text says "now", so that the totals below it do not seem to contradict it.
  return { tone: 'good', text: failed > 0 ? t`No request fails now` : t`No request fails` };
}

/** Reports failures that the caption mentions: it looks further back, and also at requests between services. */
function diagnosedFailureText({ findings = [], story }: Snapshot): string | null {
  const failing = findings.flatMap((one) => (one.code === 'requests-failing' ? one : []));
  const outcome = story?.phase.is === 'recap' ? story.phase.outcome : null;
  if (failing.some(({ figures }) => figures.from === null) || (outcome?.is === 'quorum' && outcome.failsRequests))
    return t`Requests failed just now`;
  return failing.some(({ severity }) => severity === 'problem') ? t`Internal requests fail` : null;
}

function windowOf(sending: readonly LoadView[]): Micros {
  const rounds = sending.map(({ targets, perSecond }) => (targets.length / perSecond) * SECOND);
  return Math.min(WINDOW.most, Math.max(WINDOW.least, ...rounds));
}

const isOverdue = ({ overall, waitingSentAt }: LoadView, now: Micros): boolean =>
  Math.min(overall?.waiting[0]?.sentAt ?? now, waitingSentAt?.[0] ?? now) <= now - LONG_WAIT;

/**
 * Describes the failures within the last `window`, or returns null without any. Requests are selected by their end,
 * because of those that were just sent only the quick ones have a result yet.
 */
function failureText(history: RequestHistory, loads: readonly LoadView[], now: Micros, window: Micros): string | null {
  const recent = history.groups.filter(({ first }) => first.endedAt > now - window && first.endedAt <= now);
  const all = recent.reduce((sum, { count }) => sum + count, 0);
  const failed = recent.reduce((sum, { outcome, count }) => sum + (outcome === 'failed' ? count : 0), 0);
  const hasJustFailed = ({ failures }: LoadView): boolean => failures.some(({ lastAt }) => lastAt > now - window);
  if (failed === 0 && !loads.some(hasJustFailed)) return null;
  // No fraction is given if the history's interval is too coarse for the window, as it is in a long run.
  return failed === 0 || 2 * history.interval > window ? t`Requests fail` : shareText(failed / all);
}

/** Rounds a share of failures to the nearest simple fraction: 0.35 reads "1 in 3 requests fails". */
export function shareText(share: number): string {
  if (share === 1) return t`Every request fails`;
  if (share > 0.85) return t`Most requests fail`;
  const roundingError = (denominator: number): number =>
    Math.abs(Math.round(share * denominator) / denominator - share);
  const denominator =
    share < 0.2 ? Math.round(1 / share) : [2, 3, 4, 5].sort((a, b) => roundingError(a) - roundingError(b))[0]!;
  const count = Math.round(share * denominator);
  return plural(count, { one: `# in ${denominator} requests fails`, other: `# in ${denominator} requests fail` });
}
