/**
 * Fills the caption's second line with the chosen surprise (an unexpected side effect) or note. Without either, the
 * closing summary (recap) of a change gets a remark on what the simulated visitors noticed.
 */

import type { Finding } from '../../protocol/finding.ts';
import type { Surprise } from '../../protocol/surprise.ts';
import { findingTextOf, subjectOf } from '../findings/finding-words.ts';
import { reasonForJointStory, reasonForReply } from '../findings/symptoms.ts';
import { visitorImpactText } from '../stories/noticed-words.ts';
import { surpriseKindOf } from '../surprises/kinds.ts';
import { surpriseResultText, surpriseText } from '../surprises/surprise-words.ts';
import type { CaptionText } from '../words/wording.ts';
import type { CaptionChoice } from './caption-choice.ts';
import { shownFindingOf } from './finding-caption.ts';

/** The second line has room for two sentences of this many words in all. */
const MAX_WORDS = 28;

export function withSecondLine(
  text: CaptionText,
  { topic, story, surprise, note }: CaptionChoice,
  findings: readonly Finding[],
): CaptionText {
  const reason = topic.is === 'request' && reasonForReply(topic.request, findings);
  if (reason) return withReason(text, reason, findings);
  const holdUp = topic.is === 'story' && reasonForJointStory(topic.story, findings);
  if (holdUp) {
    const explained = withReason(text, holdUp, findings);
    return surprise ? withRemark(explained, surpriseText(surprise)) : explained;
  }
  if (surprise)
    return withSurprise(text, surprise, topic.is === 'finding' ? shownFindingOf(topic.finding, findings) : undefined);
  if (note) return { ...text, rest: findingTextOf(note, findings).symptom, why: subjectOf(note) };
  return story?.phase.is === 'recap' ? withRemark(text, visitorImpactText(story.phase.noticed)) : text;
}

function withReason(text: CaptionText, reason: Finding, findings: readonly Finding[]): CaptionText {
  const { cause, caption } = findingTextOf(reason, findings);
  return { ...text, rest: cause, ...caption, why: subjectOf(reason) };
}

/**
 * A surprise (an unexpected side effect) replaces the second line, `rest`. If that line is a reason that must stay
 * (`keepsReason`), the surprise is appended where it fits.
 */
function withSurprise(text: CaptionText, surprise: Surprise, finding: Finding | undefined): CaptionText {
  const isResult = finding && (surprise.finding === finding.id || surprise.services.includes(finding.subject.name));
  const sentence = isResult ? surpriseResultText(surprise) : surpriseText(surprise);
  const alone = { ...text, rest: sentence };
  if (!text.keepsReason) return alone;
  if (isResult) return withRemark(text, sentence);
  // Of the surprises about other services, only an outage is added to a finding's reason.
  return finding && surpriseKindOf(surprise).follows !== 'any-story' ? text : withRemark(text, sentence, alone);
}

/** Appends a sentence to the second line. Returns `fallback` if it does not fit. */
function withRemark(text: CaptionText, remark: string, fallback = text): CaptionText {
  // A quoted error and the engineer's raw event each count as one word.
  const words = `${text.rest} ${remark}`.replace(/“[^”]*”|\[.*\]/g, 'X').split(' ').length;
  return words <= MAX_WORDS ? { ...text, remark } : fallback;
}
