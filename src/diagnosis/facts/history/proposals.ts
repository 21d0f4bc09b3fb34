/**
 * Tracks changes that a leader has proposed but not committed. The history applies a change as soon as its event
 * appears, and this class undoes it if the Raft entry is lost. A leader has one write in flight at a time, and the next
 * leader either has that entry in its log or overwrites it.
 */
import type { EventId, TraceEvent } from '../../../protocol/events.ts';

interface Proposal {
  event: TraceEvent;
  /** Each takes the event that has decided the entry's fate. */
  onCommit?(by: TraceEvent): void;
  onLoss?(by: TraceEvent): void;
}

export class Proposals {
  #open: Proposal[] = [];
  /** The manager that has most recently begun to lead. */
  #leader: string | undefined;

  /** Takes every event. */
  note(event: TraceEvent): void {
    if (event.kind === 'store.commit' && this.#open.length > 0) {
      const isFromCommitter = (proposal: Proposal): boolean => proposal.event.machine === event.machine;
      for (const proposal of this.#open.filter(isFromCommitter)) proposal.onCommit?.(event);
      this.#open = this.#open.filter((proposal) => !isFromCommitter(proposal));
    }
    if (event.kind !== 'manager.leader.started') return;
    for (const proposal of this.#open.splice(0).reverse())
      if (event.data.inherited?.includes(proposal.event.id)) proposal.onCommit?.(event);
      else proposal.onLoss?.(event);
    this.#leader = event.machine;
  }

  /** Returns true if this event's change is neither committed nor lost yet. */
  has(id: EventId): boolean {
    return this.#open.some(({ event }) => event.id === id);
  }

  /** Reports whether this event's change is committed or lost, with the event that has decided it. */
  follow(event: TraceEvent, onSettled: (isCommitted: boolean, by: TraceEvent) => void): void {
    this.#open.push({ event, onCommit: (by) => onSettled(true, by), onLoss: (by) => onSettled(false, by) });
  }

  /** Returns the leader that has replaced this event's host, whose proposals can therefore never be committed. */
  successorOf({ machine }: TraceEvent): string | null {
    return this.#leader !== undefined && this.#leader !== machine ? this.#leader : null;
  }

  /** Lets `change` edit a record, and restores the fields that it has set if the event's entry is lost. */
  propose<Row extends object>(event: TraceEvent, record: Row, change: () => void): void {
    // A watched (real) swarm shows only what has been committed, and names no host.
    if (event.machine === undefined) return change();
    // An older leader commits nothing more, unless it leads a swarm of its own.
    if (this.successorOf(event)) return void this.#open.push({ event, onCommit: change });
    const before = { ...record };
    change();
    const after = { ...record };
    const onLoss = (): void => {
      for (const field in before) if (record[field] === after[field]) record[field] = before[field];
    };
    this.#open.push({ event, onLoss });
  }
}
