/** Divides a whole log into the entries that a snapshot has replaced, those that are kept, and those that it lacks. */
import type { RaftLogView } from '../../../protocol/snapshot.ts';

export interface LogSpan {
  kind: 'snapshot' | 'kept' | 'missing';
  from: number;
  to: number;
}

/** `end` is the last index of the longest log. */
export function logSpans({ firstIndex, lastIndex }: RaftLogView, end: number): LogSpan[] {
  const spans: LogSpan[] = [
    { kind: 'snapshot', from: 1, to: firstIndex - 1 },
    { kind: 'kept', from: firstIndex, to: lastIndex },
    { kind: 'missing', from: lastIndex + 1, to: end },
  ];
  return spans.filter(({ from, to }) => from <= to);
}
