/**
 * One sentence at three levels: for a beginner what it means, for a user what happened and what follows, for an engineer also the event's own
 * numbers.
 */

import { t } from '@lingui/core/macro';
import type { TraceEvent } from '../../protocol/events.ts';
import type { NarratorLevel } from '../state/panels.ts';
import { plainText } from './facts.ts';
import { type Sentence, termText } from './sentence.ts';

export const narratorLevels: readonly { level: NarratorLevel; about: string }[] = [
  { level: 'beginner', about: t`what it means` },
  { level: 'user', about: t`what happened, and what follows` },
  { level: 'engineer', about: t`with the event’s own numbers` },
];

/** The sentence for this reader. `plain`: the rule that the event follows, for a beginner. */
export function atLevel<Said extends Sentence>(
  sentence: Said,
  event: TraceEvent | undefined,
  level: NarratorLevel,
  plain = '',
): Said {
  if (!event || level === 'user') return sentence;
  if (level === 'beginner') {
    // Terms and numbers say nothing yet.
    return plain ? { ...sentence, lead: sentence.lead.replace(termText(event.data?.term), ''), rest: plain } : sentence;
  }
  const numbers = factWords(event);
  return {
    ...sentence,
    rest: [sentence.rest, `[${event.kind}${numbers ? ` ${numbers}` : ''} #${event.id}]`].filter(Boolean).join(' '),
  };
}

/** `term=3 silentFor=13.42`: facts that are one word or number each. */
function factWords({ data = {} }: TraceEvent): string {
  return Object.entries(data)
    .filter(
      ([, value]) =>
        typeof value === 'number' ||
        typeof value === 'boolean' ||
        (typeof value === 'string' && /^\S{1,24}$/.test(value)),
    )
    .slice(0, 5)
    .map(([name, value]) => `${name}=${typeof value === 'number' ? Number(value.toFixed(2)) : plainText(value)}`)
    .join(' ');
}
