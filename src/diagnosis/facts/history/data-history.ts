/** Remembers the latest containers that started without data that their slot had held. */
import type { EventOf, TraceEvent } from '../../../protocol/events.ts';
import { appendBounded } from './event-ref.ts';

const RECENT_STARTS = 32;

export class DataHistory {
  /** The events that have a `missing` field, oldest first. */
  readonly starts: EventOf<'container.started'>[] = [];

  note(event: TraceEvent): void {
    if (event.kind === 'container.started' && event.data.missing) appendBounded(this.starts, event, RECENT_STARTS);
  }
}
