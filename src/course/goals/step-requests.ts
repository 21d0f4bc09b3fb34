/** Counts the background clients' requests against the step in which they were sent, however late they fail. */
import { type EarlierRules, IMPATIENT_TIMEOUT_MS } from '../../protocol/earlier-rules.ts';
import type { Micros } from '../../protocol/events.ts';
import type { LoadView } from '../../protocol/network-view.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';

/** The `ambient` load is that of the background clients. */
const clientsOf = ({ network }: Snapshot): LoadView | undefined => network?.loads.find(({ ambient }) => ambient);

export class StepRequests {
  failed = 0;
  /** No goal depends on `answered` or `clientErrors`, so they count when the answer arrives. */
  answered = 0;
  clientErrors = 0;
  /** The requests of this step that have no answer yet, and may still fail. */
  waiting = 0;
  readonly began: Micros;
  readonly #rules: EarlierRules;
  #clients: LoadView | undefined;

  constructor(start: Snapshot, rules: EarlierRules) {
    this.#rules = rules;
    this.began = start.now;
    this.#clients = clientsOf(start);
  }

  observe(snapshot: Snapshot): void {
    const [before, clients] = [this.#clients, clientsOf(snapshot)];
    this.#clients = clients;
    for (const field of ['answered', 'clientErrors'] as const)
      this[field] += (clients?.overall?.[field] ?? 0) - (before?.overall?.[field] ?? 0);
    if (
      !clients?.overall ||
      (this.#rules.includes('countsOnFailure') && clients.timeout <= IMPATIENT_TIMEOUT_MS * 1000)
    ) {
      // This counter starts again when the rate changes.
      this.failed += Math.max(0, (clients?.failed ?? 0) - (before?.failed ?? 0));
      return;
    }
    const { failed, failedSentAt, waiting } = clients.overall;
    this.waiting = waiting.filter(({ sentAt }) => sentAt >= this.began).length;
    // `failedSentAt` has the send times of the latest failures, so the new ones are at its end. A failure that has left
    // the list is taken to be as old as the oldest in it.
    for (let age = failed - (before?.overall?.failed ?? 0); age > 0; age--)
      if ((failedSentAt.at(-age) ?? failedSentAt[0]!) >= this.began) this.failed++;
  }
}
