/**
 * Keeps a recording from overflowing, after which nothing could be saved, undone or shared. Loops are stopped while
 * there is still room for hours of ordinary work, and at the very end no input is taken.
 */
import { t } from '@lingui/core/macro';
import { FULL_INPUTS, type SessionRecording } from './recording.ts';

/** Nothing is stopped below this length. */
const SHORT_INPUTS = 45_000;
/** Beyond it, a command line or background job is stopped once the history has grown by this much during it. */
const INPUTS_PER_COMMAND = 500;

export interface HistoryLimitOptions {
  /** The recording that takes the next input. */
  recording(): SessionRecording;
  /** False where real clients send inputs, which must get their answers. */
  mayRefuse: boolean;
  /** Called when something was stopped or refused. */
  onReached(): void;
}

type Stop = (reason: string) => void;

export class HistoryLimit {
  readonly #options: HistoryLimitOptions;
  /** The running commands, each with the number of inputs before it. */
  readonly #running = new Map<Stop, number>();
  /** Counts across all branches, because a command can outlast Undo. */
  #inputs = 0;

  constructor(options: HistoryLimitOptions) {
    this.#options = options;
  }

  /** Calls `stop` if the command has to end. Returns the function to call at its end. */
  watch(stop: Stop): () => void {
    this.#running.set(stop, this.#inputs);
    return () => void this.#running.delete(stop);
  }

  /** Must be called after each input. */
  noteInput(): void {
    this.#inputs++;
    const { inputs, complete } = this.#options.recording();
    if (inputs.length < SHORT_INPUTS || !complete) return;
    const overdue = [...this.#running].flatMap(([stop, before]) =>
      this.#inputs - before >= INPUTS_PER_COMMAND ? stop : [],
    );
    if (overdue.length > 0)
      this.#stop(
        overdue,
        t`This command was stopped, because the cluster's history is nearly full. Everything so far is kept, and shorter commands still work. For steady requests, use “Clients”, which takes no room. To get the room back, continue from an earlier point on the time bar.`,
      );
  }

  /** Returns why the next input cannot be taken, or null. A refusal stops all commands. */
  refusal(): string | null {
    const { recording, mayRefuse } = this.#options;
    if (!mayRefuse || recording().inputs.length < FULL_INPUTS) return null;
    const reason = t`The cluster's history is full, so it takes no further request or fault. Everything so far is kept. Continue from an earlier point on the time bar, or press “Start over with my files”.`;
    this.#stop([...this.#running.keys()], reason);
    return reason;
  }

  #stop(commands: readonly Stop[], reason: string): void {
    // Stopping a command cancels its requests, which are further inputs.
    for (const stop of commands) this.#running.delete(stop);
    for (const stop of commands) stop(reason);
    this.#options.onReached();
  }
}
