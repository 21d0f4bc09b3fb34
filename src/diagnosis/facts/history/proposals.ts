/**
 * Tracks changes that a leader has proposed but not committed. The history applies a change as soon as its event
 * appears, and this class undoes it if the Raft entry is lost. A leader has one write in flight at a time, and the next
 * leader either has that entry in its log or overwrites it.
 */
import type { EventId, TraceEvent } from '../../../protocol/events.ts';

interface Proposal {
  event: TraceEvent;
  onCommit?(): void;
  onLoss?(): void;
}

export class Proposals {
  #open: Proposal[] = [];
  /** The manager that has most recently begun to lead. */
  #leader: string | undefined;

  /** Takes every event. */
  note(event: TraceEvent): void {
    if (event.kind === 'store.commit' && this.#open.length > 0) {
      const isFromCommitter = (proposal: Proposal): boolean => proposal.event.machine === event.machine;
      for (const proposal of this.#open.filter(isFromCommitter)) proposal.onCommit?.();
      this.#open = this.#open.filter((proposal) => !isFromCommitter(proposal));
    }
    if (event.kind !== 'manager.leader.started') return;
    for (const proposal of this.#open.splice(0).reverse())
      if (event.data.inherited?.includes(proposal.event.id)) proposal.onCommit?.();
      else proposal.onLoss?.();
    this.#leader = event.machine;
  }

  /** Returns true if this event's change is neither committed nor lost yet. */
  has(id: EventId): boolean {
    return this.#open.some(({ event }) => event.id === id);
  }

  /** Lets `change` edit a record, and restores the fields that it has set if the event's entry is lost. */
  propose<Row extends object>(event: TraceEvent, record: Row, change: () => void): void {
    // A watched (real) swarm shows only what has been committed, and names no host.
    if (event.machine === undefined) return change();
    // An older leader commits nothing more, unless it leads a swarm of its own.
    if (event.machine !== (this.#leader ?? event.machine)) return void this.#open.push({ event, onCommit: change });
    const before = { ...record };
    change();
    const after = { ...record };
    const onLoss = (): void => {
      for (const field in before) if (record[field] === after[field]) record[field] = before[field];
    };
    this.#open.push({ event, onLoss });
  }
}
