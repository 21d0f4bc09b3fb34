/** Describes the outages that the time bar marks, for tooltips and screen readers. */
import { t } from '@lingui/core/macro';
import type { OutageSpan } from '../../../protocol/outage-span.ts';
import { timeText } from '../../narration/time-text.ts';

export function outageText(span: OutageSpan): string {
  const from = timeText(span.from, 0);
  const to = timeText(span.to ?? 0, 0);
  const time = span.to === null ? t`Since ${from}` : to === from ? from : t`${from} to ${to}`;
  const text = `${time} · ${kindText(span)}`;
  return span.names.length > 1 ? `${text} ${t`(each for some or all of this time)`}` : text;
}

function kindText({ kind, names: first, more: count }: OutageSpan): string {
  const names = count > 0 ? `${first.join(', ')} ${t`and ${count} more`}` : first.join(', ');
  switch (kind) {
    case 'unreadable':
      return t`No answer from the swarm`;
    case 'quorum':
      return t`Quorum lost`;
    case 'leader':
      return t`No leader`;
    case 'no-manager':
      return t`No manager`;
    case 'several-swarms':
      return t`Separate swarms`;
    case 'silent':
      return t`Not responding: ${names}`;
    case 'down':
      return t`Marked Down: ${names}`;
    case 'tasks':
      return t`Missing or failing tasks: ${names}`;
    case 'requests':
      return names ? t`Recently failed requests: ${names}` : t`Recently failed requests`;
    case 'network':
      return t`Network problem`;
    case 'other':
      return t`Problem with ${names}`;
    case 'unknown':
      return t`Outages are not known for this time`;
  }
}

const MAX_LINES = 6;

/** Returns a mark's tooltip. It also lists the overlapping outages, because the mark hides them. */
export function outageLines(span: OutageSpan, all: readonly OutageSpan[]): string[] {
  const endOf = ({ to }: OutageSpan): number => to ?? Number.POSITIVE_INFINITY;
  const others = all.filter((other) => other !== span && other.from < endOf(span) && span.from < endOf(other));
  const lines = [span, ...others].slice(0, MAX_LINES).map(outageText);
  const count = others.length + 1 - MAX_LINES;
  return count > 0 ? [...lines, t`and ${count} more`] : lines;
}
