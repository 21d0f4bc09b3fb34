/** Shows the pages the progress of a long replay, and lets them cancel it. Recordings can be replayed beside other work. */
import { t } from '@lingui/core/macro';
import type { OpeningWorld, WorkerMessage } from '../../protocol/worker-messages.ts';
import { type OnProgress, ReplayCancelled } from '../../sandbox/replay/slices.ts';
import type { SessionPlatform } from '../platform.ts';

interface Replay {
  from: Exclude<OpeningWorld['from'], 'start'>;
  isCancelled: boolean;
}

/** A replay that ends within this wall time reports no progress. Grading has a display of its own, so it waits longer. */
const QUIET_MS: Readonly<Record<Replay['from'], number>> = { session: 400, kept: 400, recording: 5000 };
/** The page paints each report, which takes time from the replay on a machine with few cores. */
const REPORT_EVERY_MS = 200;

export class ReplayMonitor {
  readonly #platform: Pick<SessionPlatform, 'wallNow'>;
  readonly #post: (message: WorkerMessage) => void;
  /** The replays that have outlasted their quiet time. The pages see the last one. */
  #long: Replay[] = [];

  constructor(platform: Pick<SessionPlatform, 'wallNow'>, post: (message: WorkerMessage) => void) {
    this.#platform = platform;
    this.#post = post;
  }

  async watch<Result>(from: Replay['from'], work: (onProgress: OnProgress) => Promise<Result>): Promise<Result> {
    const replay: Replay = { from, isCancelled: false };
    let showAt = this.#platform.wallNow() + QUIET_MS[from];
    try {
      return await work((progress) => {
        if (replay.isCancelled) throw new ReplayCancelled(reasonOf(replay));
        const now = this.#platform.wallNow();
        if (now < showAt) return;
        showAt = now + REPORT_EVERY_MS;
        if (!this.#long.includes(replay)) this.#long.push(replay);
        if (replay === this.#long.at(-1)) this.#post({ type: 'opening', world: { from, ...progress } });
      });
    } finally {
      if (replay === this.#long.at(-1)) this.#post({ type: 'opening', world: null });
      this.#long = this.#long.filter((other) => other !== replay);
    }
  }

  /** Cancels the replay that the pages see. */
  cancel(): void {
    const shown = this.#long.at(-1);
    if (shown) shown.isCancelled = true;
  }

  /** Cancels a long replay whose cluster the next one would replace at once. */
  cancelOpening(): void {
    for (const replay of this.#long) if (replay.from !== 'recording') replay.isCancelled = true;
  }
}

function reasonOf({ from }: Replay): string {
  return from === 'recording'
    ? t`The replay was cancelled, so this run has not been graded.`
    : t`Opening was cancelled.`;
}
