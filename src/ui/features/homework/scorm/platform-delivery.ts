/**
 * Sends a student's work to the learning platform until it has arrived. Offline, Moodle still answers a commit with
 * "true", so each commit is followed by a request to the platform's server, and is repeated if that gets no answer.
 */
import { ASSIGNMENT_FILE } from './packaged-assignment.ts';
import { PlatformError } from './platform-api.ts';
import type { PlatformSession, ProgressReport } from './platform-session.ts';

const ANSWER_TIMEOUT_MS = 10_000;
const RETRY_MS = 3000;

export type DeliveryState = 'saved' | 'unreachable' | PlatformError;

/** Any answer counts, because the platform's API does report the errors of a server that it reaches. */
function isServerReachable(): Promise<boolean> {
  const signal = AbortSignal.timeout(ANSWER_TIMEOUT_MS);
  return fetch(ASSIGNMENT_FILE, { method: 'HEAD', cache: 'no-store', redirect: 'manual', signal }).then(
    () => true,
    () => false,
  );
}

export class PlatformDelivery {
  readonly #session: PlatformSession;
  readonly #onState: (state: DeliveryState) => void;
  #latest: ProgressReport | null = null;
  /** Counts commits and failures. An answer proves nothing if one of them has happened since its request. */
  #generation = 0;
  #retryTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(session: PlatformSession, onState: (state: DeliveryState) => void) {
    this.#session = session;
    this.#onState = onState;
  }

  send(report: ProgressReport): void {
    this.#latest = report;
    try {
      if (this.#session.report(report)) void this.#verify();
    } catch (error) {
      if (!(error instanceof PlatformError)) throw error;
      this.#generation++;
      this.#onState(error);
    }
  }

  /** Sends all values again at once, because a student may leave right after a reconnection. */
  handleOnline(): void {
    if (document.hidden) this.#retryLater();
    else this.#resend();
  }

  #resend(): void {
    this.#session.mayHaveLostCommits = true;
    if (this.#latest) this.send(this.#latest);
  }

  async #verify(): Promise<void> {
    const generation = ++this.#generation;
    if (!(await isServerReachable())) {
      this.#generation++;
      this.#session.mayHaveLostCommits = true;
      this.#onState('unreachable');
      this.#retryLater();
    } else if (generation === this.#generation) {
      clearTimeout(this.#retryTimer);
      this.#session.mayHaveLostCommits = false;
      this.#onState('saved');
    }
  }

  /** Retries once the server answers (a commit blocks the page) and the page is visible (commits stay in order). */
  #retryLater(): void {
    clearTimeout(this.#retryTimer);
    this.#retryTimer = setTimeout(async () => {
      if ((await isServerReachable()) && !document.hidden) this.#resend();
      else this.#retryLater();
    }, RETRY_MS);
  }
}
