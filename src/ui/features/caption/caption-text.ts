/** The text of a caption that is about a story or a finding. */

import type { CaptionChoice } from '../../../diagnosis/caption/caption-choice.ts';
import { describeFinding } from '../../../diagnosis/caption/finding-caption.ts';
import { TRAITS } from '../../../diagnosis/findings/finding-traits.ts';
import { describeStory } from '../../../diagnosis/stories/story-words.ts';
import type { CaptionText } from '../../../diagnosis/words/wording.ts';
import type { EventId, ObjectRef, TraceEvent } from '../../../protocol/events.ts';
import type { Finding } from '../../../protocol/finding.ts';
import { currentOf, type StoryView } from '../../../protocol/story.ts';
import { atLevel } from '../../narration/levels.ts';
import type { NarratorLevel } from '../../state/settings.ts';

export interface Reader {
  level: NarratorLevel;
  /** Time plays, so a moving story leaves time for only its first sentence. */
  isBrief: boolean;
  /** Returns an event, if the page still has it. */
  eventWithId(id: EventId): TraceEvent | undefined;
}

export function describeChoice(
  choice: Exclude<CaptionChoice, { is: 'healthy' }>,
  findings: readonly Finding[],
  reader: Reader,
): CaptionText {
  if (choice.is === 'finding') return describeFinding(choice.finding, findings);
  const text = storyText(choice.story, reader);
  if (!choice.note) return text;
  const note = describeFinding(choice.note, findings);
  if (TRAITS[choice.note.code].told !== 'beside-recap') return note;
  return { ...note, lead: text.lead, rest: note.lead };
}

function storyText(story: StoryView, { level, isBrief, eventWithId }: Reader): CaptionText {
  const { phase } = story;
  const cause = eventWithId(story.cause);
  const { isJoint, ...text } = describeStory(story);
  if (isJoint) return { ...text, why: subjectOf(currentOf(story)) };
  if (isBrief && phase.is !== 'recap') return { ...text, rest: '', why: subjectOf(story) };
  return { ...atLevel(text, phase.is, level, cause), why: subjectOf(story) };
}

/** No event explains what is not happening. The pages of the node and of the quorum do. */
function subjectOf({ phase, steps, cause }: StoryView): ObjectRef {
  if (phase.is === 'heartbeats') return `machine:${phase.node}`;
  return steps.includes('quorum-lost') ? 'swarm:quorum' : `event:${cause}`;
}
