/** Puts the chosen surprise or note, or else the visitors' verdict, below a headline. */
import type { Finding } from '../../protocol/finding.ts';
import type { Surprise } from '../../protocol/surprise.ts';
import { subjectOf, wordsOf } from '../findings/finding-words.ts';
import { verdictText } from '../stories/noticed-words.ts';
import { resultText, surpriseText } from '../surprises/surprise-words.ts';
import type { CaptionText } from '../words/wording.ts';
import type { CaptionChoice } from './caption-choice.ts';
import { speakerOf } from './finding-caption.ts';

/** A longer caption has no room for a third sentence. */
const MOST_WORDS = 20;

export function withSecondLine(
  text: CaptionText,
  { topic, surprise, note }: CaptionChoice,
  findings: readonly Finding[],
): CaptionText {
  if (surprise)
    return withSurprise(text, surprise, topic.is === 'finding' ? speakerOf(topic.finding, findings) : undefined);
  if (note) return { ...text, rest: wordsOf(note, findings).symptom, why: subjectOf(note) };
  const phase = topic.is === 'story' ? topic.story.phase : undefined;
  return phase?.is === 'recap' ? withThirdSentence(text, verdictText(phase.noticed)) : text;
}

function withSurprise(text: CaptionText, surprise: Surprise, finding: Finding | undefined): CaptionText {
  const isResult = finding && (surprise.finding === finding.id || surprise.services.includes(finding.subject.name));
  const sentence = isResult ? resultText(surprise) : surpriseText(surprise);
  return text.keepsReason ? withThirdSentence(text, sentence) : { ...text, rest: sentence };
}

function withThirdSentence(text: CaptionText, remark: string): CaptionText {
  // A quoted error and the engineer's raw event each count as one word.
  const words = `${text.lead} ${text.rest}`.replace(/“[^”]*”|\[.*\]$/g, 'X').split(' ').length;
  return words <= MOST_WORDS ? { ...text, remark } : text;
}
