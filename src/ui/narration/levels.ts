/** Adapts a caption to the chosen level: a beginner gets the concept, and an engineer also the event's payload. */

import { t } from '@lingui/core/macro';
import type { CaptionText } from '../../diagnosis/words/wording.ts';
import type { TraceEvent } from '../../protocol/events.ts';
import type { StoryView } from '../../protocol/story.ts';
import type { NarratorLevel } from '../state/settings.ts';

export const narratorLevels: readonly { level: NarratorLevel; about: string }[] = [
  { level: 'beginner', about: t`Explains the concept behind each event` },
  { level: 'user', about: t`Says what happened and what follows` },
  { level: 'engineer', about: t`Adds each event's kind and raw fields` },
];

/** A story is a chain of related events, such as a failover. Each of its phases has a caption. */
type PhaseName = StoryView['phase']['is'];

/** A beginner reads these in place of the second sentence. */
const beginnerExplanations: Partial<Record<PhaseName, string>> = {
  election: t`The managers vote to make one of them the leader.`,
  majority: t`The leader is the one manager that decides what runs where.`,
  down: t`Swarm gives up on a node that stays silent, and replaces its containers.`,
  stored: t`You say what should run, and Swarm keeps working to make it so.`,
  'task-failed': t`A task is one container of a service, and Swarm can only replace it, never restart it.`,
  'update-started': t`New containers replace the old ones, by default one at a time.`,
};

/** Rewrites a phase's caption for `level`. `event` caused the phase, if the page still has it. */
export function captionAtLevel(
  text: CaptionText,
  phase: PhaseName,
  level: NarratorLevel,
  event?: TraceEvent,
): CaptionText {
  if (level === 'beginner') return { ...text, rest: beginnerExplanations[phase] ?? text.rest };
  if (!event || level === 'user') return text;
  const raw = [event.kind, ...shortFields(event), `#${event.id}`].join(' ');
  return { ...text, rest: `${text.rest} [${raw}]`.trim() };
}

/** Returns up to five fields that are one word or number each: `term=3`, `silentFor=13.42`. */
function shortFields({ data }: TraceEvent): string[] {
  return Object.entries(data)
    .filter(([, value]) => isShortValue(value))
    .slice(0, 5)
    .map(([name, value]) => `${name}=${typeof value === 'number' ? Number(value.toFixed(2)) : String(value)}`);
}

function isShortValue(value: unknown): boolean {
  if (typeof value === 'string') return /^\S{1,24}$/.test(value);
  return typeof value === 'number' || typeof value === 'boolean';
}
