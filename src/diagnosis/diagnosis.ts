/**
 * Says what is so in a cluster and what has happened, for the simulator, `watch` and the library alike. It takes the events and a
 * snapshot, and reads no clock. What it remembers beyond the history only keeps the identity of results that have not changed.
 */

import { keep, keepRows } from '../lib/keep-rows.ts';
import type { TraceEvent } from '../protocol/events.ts';
import type { Finding } from '../protocol/finding.ts';
import type { Snapshot } from '../protocol/snapshot.ts';
import { findingOf, ranked, runRules } from './find.ts';
import type { EventRef } from './history/event-ref.ts';
import { History } from './history/history.ts';
import { withoutFormerManagers } from './situation/former-managers.ts';
import { Situation } from './situation/situation.ts';
import { TaskIndex } from './situation/task-index.ts';
import { type RequestCounter, type Told, tell } from './tell.ts';

export interface Verdict extends Told {
  /** Most important first. */
  findings: readonly Finding[];
}

export class Diagnosis {
  readonly history = new History();
  readonly #tasks = new TaskIndex();
  readonly #countRequests: RequestCounter | undefined;
  #verdict: Verdict = { findings: [], story: null, pacing: null };
  #snapshot: Snapshot | null = null;
  /** A watched swarm has findings that no event announces. They began when they were first seen. */
  #seen = new Map<string, EventRef>();

  constructor(countRequests?: RequestCounter) {
    this.#countRequests = countRequests;
  }

  /** Takes every event, in order. */
  note(event: TraceEvent): void {
    this.history.note(event);
    this.#snapshot = null;
  }

  /** The snapshot must be of the moment of the last event that was noted, or later. */
  of(snapshot: Snapshot): Verdict {
    if (snapshot === this.#snapshot) return this.#verdict;
    const { history } = this;
    const corrected = withoutFormerManagers(snapshot, history);
    this.#tasks.follow(corrected.tasks);
    const situation = new Situation(corrected, history, this.#tasks);
    const seen = this.#seen;
    const found = runRules(situation, (id) =>
      situation.isWatched ? (seen.get(id) ?? { id: 0, at: snapshot.now }) : { id: 0, at: history.first.at },
    );
    this.#seen = new Map(found.all.map(({ id, since }) => [id, since]));
    const findings = ranked(found, snapshot.now).map((entry) => findingOf(entry, situation));
    const { story, pacing } = tell(situation, found, this.#countRequests);
    const known = this.#verdict;
    this.#verdict = {
      findings: keepRows(known.findings, findings, ({ id }) => id),
      story: keep(known.story, story),
      pacing,
    };
    this.#snapshot = snapshot;
    return this.#verdict;
  }
}
