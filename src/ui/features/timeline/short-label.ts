/** The short label beside an event on the timeline. The tooltip and the inspector show the full sentence. */
import type { TraceEvent } from '../../../protocol/events.ts';
import type { Names } from '../../narration/event-subjects.ts';
import { sentenceOf } from '../../narration/sentences.ts';

const longest = 38;

export function shortLabel(event: TraceEvent, names: Names): string {
  const text = sentenceOf(event, names).lead.replace(/\.$/, '');
  return text.length > longest ? `${text.slice(0, longest - 1)}…` : text;
}
