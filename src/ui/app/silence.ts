/** Notices that a worker has stopped answering. */
import type { PingMessage } from '../../protocol/worker-messages.ts';

export const CHECK_MS = 5000;
export const MAX_UNANSWERED_PINGS = 6;

export interface WatchedWorker {
  postMessage(message: PingMessage): void;
  addEventListener(type: 'message', listener: () => void): void;
}

/**
 * Calls `report` when the worker falls silent and when it answers again. Only a quiet worker is pinged. It counts pings
 * instead of time, because a page that was blocked or asleep gave the worker no chance to answer. A hidden page counts
 * nothing, because browsers may suspend its worker.
 */
export function watchSilence(
  worker: WatchedWorker,
  isHidden: () => boolean,
  report: (isSilent: boolean) => void,
): void {
  let hasAnswered = false;
  let unanswered = 0;
  let isSilent = false;
  worker.addEventListener('message', () => {
    hasAnswered = true;
    unanswered = 0;
    if (!isSilent) return;
    isSilent = false;
    report(false);
  });
  setInterval(() => {
    if (isSilent) return;
    if (hasAnswered || isHidden()) {
      hasAnswered = false;
      unanswered = 0;
    } else if (unanswered < MAX_UNANSWERED_PINGS) {
      unanswered += 1;
      worker.postMessage({ type: 'ping' });
    } else {
      isSilent = true;
      report(true);
    }
  }, CHECK_MS);
}
