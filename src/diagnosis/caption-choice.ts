/** Decides what the caption is about. The story has already won against the problems, or it would not be in the snapshot. */
import type { Finding, FindingCode } from '../protocol/finding.ts';
import type { StoryView } from '../protocol/story.ts';

export type CaptionChoice =
  /** `note` is a surprise that the story brought about and does not tell. */
  | { is: 'story'; story: StoryView; note: Finding | null }
  /** `story` is the one that the finding holds up, if any. Its steps stay in view. */
  | { is: 'finding'; finding: Finding; story: StoryView | null }
  | { is: 'healthy' };

/** Every recap that leads to one of these says so itself. */
const TOLD_BY_RECAPS: ReadonlySet<FindingCode> = new Set([
  'node-idle',
  'node-drained',
  'node-left',
  'scaled-to-zero',
  'link-degraded',
]);

export function chooseCaption(story: StoryView | null, findings: readonly Finding[]): CaptionChoice {
  if (story && story.phase.is !== 'recap') return { is: 'story', story, note: null };
  const notes = findings.filter(({ severity, isNew }) => severity === 'note' && isNew);
  if (story?.phase.is === 'recap') {
    const { blockedBy } = story.phase;
    const blocker = findings.find(({ id }) => id === blockedBy);
    if (blocker) return { is: 'finding', finding: blocker, story };
    const note = notes.find(({ code, since }) => since >= story.startedAt && !TOLD_BY_RECAPS.has(code));
    return { is: 'story', story, note: note ?? null };
  }
  const finding =
    findings.find(({ severity }) => severity === 'problem') ??
    findings.find(({ severity }) => severity === 'progress') ??
    notes[0];
  return finding ? { is: 'finding', finding, story: null } : { is: 'healthy' };
}
