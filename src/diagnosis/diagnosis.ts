/**
 * The entry point of the diagnosis, used by the simulator, `watch` and the library. From the events and a snapshot it
 * derives the findings (current problems and notes), the story (the change in progress, as a sequence of steps) and the
 * surprises (unexpected side effects). It reads no clock, and caches results only to keep unchanged ones identical. A
 * simulation is diagnosed in the worker, because only the worker can slow time at the exact event.
 */

import { keep, keepRows } from '../lib/keep-rows.ts';
import type { TraceEvent } from '../protocol/events.ts';
import type { Finding } from '../protocol/finding.ts';
import type { MachineView, QuorumView, Snapshot } from '../protocol/snapshot.ts';
import type { EventRef } from './facts/history/event-ref.ts';
import { History } from './facts/history/history.ts';
import { type SwarmId, Swarms } from './facts/history/swarms.ts';
import { withoutFormerManagers } from './facts/situation/former-managers.ts';
import { FilterCaches } from './facts/situation/selections.ts';
import { Situation } from './facts/situation/situation.ts';
import { TaskIndex } from './facts/situation/task-index.ts';
import { earlyCallOf } from './findings/early-calls.ts';
import { FindingSet } from './findings/rule.ts';
import { severalSwarms } from './findings/several-swarms/rule.ts';
import { rankFindings, runRules, toFinding } from './run-rules.ts';
import { type RequestCounter, type SelectedStory, selectStory } from './select-story.ts';
import { surprisesOf } from './surprises/surprises.ts';

export interface DiagnosisResult extends SelectedStory, Pick<Snapshot, 'earlyCalls' | 'lastAction' | 'surprises'> {
  /** Most important first. */
  findings: readonly Finding[];
}

/** Access to a simulation's past requests and events. A watched (real) swarm has none. */
export interface Recording {
  countRequests: RequestCounter;
  /** The events that are still in the trace, oldest first. */
  events(): Iterable<TraceEvent>;
}

export class Diagnosis {
  readonly history = new History();
  readonly #swarms = new Swarms();
  /** A second history with only the displayed swarm's events, used once another swarm has mixed into `history`. */
  #shownOnly: { swarm: SwarmId; history: History } | null = null;
  readonly #tasks = new TaskIndex();
  readonly #caches = new FilterCaches();
  readonly #recording: Recording | undefined;
  #result: DiagnosisResult = { findings: [], story: null, pacing: null };
  #snapshot: Snapshot | null = null;
  /** When each finding was first seen, by id. On a watched swarm, some findings have no event to date them. */
  #firstSeen = new Map<string, EventRef>();

  constructor(recording?: Recording) {
    this.#recording = recording;
  }

  /** Takes every event, in order. */
  note(event: TraceEvent): void {
    this.#swarms.note(event);
    this.history.note(event);
    this.#noteForShown(event);
    this.#snapshot = null;
  }

  /** Diagnoses a snapshot, which must not be older than the last event passed to `note`. */
  of(snapshot: Snapshot): DiagnosisResult {
    if (snapshot === this.#snapshot) return this.#result;
    const history = this.#historyFor(snapshot);
    const corrected = withoutFormerManagers(snapshot, history);
    this.#tasks.update(corrected.tasks);
    const situation = new Situation(corrected, history, this.#tasks, this.#caches);
    const firstSeen = this.#firstSeen;
    const found = runRules(situation, (id) =>
      situation.lastInput === 'unknown'
        ? (firstSeen.get(id) ?? { id: 0, at: snapshot.now })
        : { id: 0, at: history.first.at },
    );
    this.#firstSeen = new Map(found.all.map(({ id, since }) => [id, since]));
    const findings = rankFindings(found, snapshot.now).map((entry) => toFinding(entry, situation));
    const { story, pacing } = selectStory(situation, found, this.#recording?.countRequests);
    const earlyCalls = (snapshot.network?.connections ?? []).flatMap((one) => earlyCallOf(one, situation) ?? []);
    const previous = this.#result;
    this.#result = {
      findings: keepRows(previous.findings, findings, ({ id }) => id),
      earlyCalls: keepRows(previous.earlyCalls ?? [], earlyCalls, ({ connection }) => connection),
      surprises: keepRows(previous.surprises ?? [], surprisesOf(situation, found), ({ id }) => id),
      story: keep(previous.story, story),
      pacing,
      lastAction: history.actions.after(history.quietUpTo),
    };
    this.#snapshot = snapshot;
    return this.#result;
  }

  /** Picks the history to diagnose with. While several swarms run, the `several-swarms` rule needs all events. */
  #historyFor(snapshot: Snapshot): History {
    const swarm = this.#shownSwarm(snapshot);
    if (!this.#recording || swarm === undefined || !this.#swarms.hadOtherSwarm(swarm)) return this.history;
    if (severalSwarms(new Situation(snapshot, this.history, this.#tasks, this.#caches), new FindingSet()).length > 0)
      return this.history;
    if (this.#shownOnly?.swarm === swarm) return this.#shownOnly.history;
    const history = new History();
    history.quietUpTo = this.history.quietUpTo;
    this.#shownOnly = { swarm, history };
    for (const event of this.#recording.events()) {
      if (history.lastId === 0 && event.id > 1) history.adopt(snapshot.tasks, event);
      this.#noteForShown(event);
    }
    return history;
  }

  /** Returns the swarm that the snapshot shows. While no manager runs, that is the swarm of the last one that ran. */
  #shownSwarm({ quorum, machines }: Snapshot): SwarmId | undefined {
    const runs = ({ machine, raftId }: QuorumView['members'][number]): boolean =>
      machines.some(({ name, raft }) => name === machine && raft?.raftId === raftId);
    const host = quorum?.leader ?? quorum?.members.find(runs)?.machine;
    if (host !== undefined) return this.#swarms.of(host);
    const failedAt = ({ name }: MachineView): number => this.history.machine(name)?.failed?.id ?? 0;
    const [last] = machines.filter(({ role }) => role === 'manager').sort((a, b) => failedAt(b) - failedAt(a));
    return last && this.#swarms.of(last.name);
  }

  #noteForShown(event: TraceEvent): void {
    if (!this.#shownOnly) return;
    const { swarm, history } = this.#shownOnly;
    if (this.#swarms.isFromOtherSwarm(event, swarm)) history.noteOtherSwarm(event);
    else history.note(event);
  }
}
