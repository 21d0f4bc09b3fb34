/** Adapts an event's sentence to the reader: the concept for a beginner, the raw payload as well for an engineer. */

import { t } from '@lingui/core/macro';
import type { TraceEvent } from '../../protocol/events.ts';
import type { NarratorLevel } from '../state/settings.ts';
import type { Sentence } from './sentence.ts';

export const narratorLevels: readonly { level: NarratorLevel; about: string }[] = [
  { level: 'beginner', about: t`Explains the concept behind each event` },
  { level: 'user', about: t`Says what happened and what follows` },
  { level: 'engineer', about: t`Adds each event's kind and raw fields` },
];

/** `plain` is the beginner's explanation of the rule that the event follows. */
export function atLevel<Said extends Sentence>(
  sentence: Said,
  event: TraceEvent | undefined,
  level: NarratorLevel,
  plain = '',
): Said {
  if (!event || level === 'user') return sentence;
  if (level === 'beginner') return plain ? { ...sentence, rest: plain } : sentence;
  const raw = [event.kind, ...shortFields(event), `#${event.id}`].join(' ');
  return { ...sentence, rest: `${sentence.rest} [${raw}]`.trim() };
}

/** Returns up to five fields that are one word or number each: `term=3`, `silentFor=13.42`. */
function shortFields({ data }: TraceEvent): string[] {
  return Object.entries(data)
    .filter(
      ([, value]) =>
        typeof value === 'number' ||
        typeof value === 'boolean' ||
        (typeof value === 'string' && /^\S{1,24}$/.test(value)),
    )
    .slice(0, 5)
    .map(([name, value]) => `${name}=${typeof value === 'number' ? Number(value.toFixed(2)) : String(value)}`);
}
