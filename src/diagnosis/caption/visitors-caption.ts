/** Adds what the visitors have noticed to a caption. */
import type { Finding } from '../../protocol/finding.ts';
import { isBehind } from '../../protocol/finding.ts';
import type { Noticed } from '../../protocol/story.ts';
import type { VisitorsView } from '../../protocol/visitors.ts';
import { TRAITS } from '../findings/finding-traits.ts';
import { wordsOf } from '../findings/finding-words.ts';
import { presentTrouble } from '../stories/noticed.ts';
import { noticedText } from '../stories/noticed-words.ts';
import type { CaptionText } from '../words/wording.ts';
import type { CaptionChoice } from './caption-choice.ts';

/** A longer caption has no room for a third sentence. Only its own length counts, so that no sentence comes and goes. */
const MOST_WORDS = 20;

/** Returns an empty string while a story moves, and beside the answer to a command. */
export function visitorsSentence(choice: CaptionChoice, visitors: VisitorsView | null | undefined): string {
  const noticed = visitors && !isAboutLoad(choice) && noticedFor(choice, visitors);
  return noticed ? noticedText(noticed) : '';
}

/** Under load, what the visitors notice changes several times a second, and lags behind the queues. */
function isAboutLoad(choice: CaptionChoice): boolean {
  if (choice.is === 'healthy') return false;
  const finding = choice.is === 'finding' ? choice.finding : choice.note;
  if (finding) return isBehind(finding) || finding.code === 'caught-up';
  const phase = choice.story?.phase;
  return phase?.is === 'recap' && phase.outcome.is === 'changed' && phase.outcome.cost !== undefined;
}

function noticedFor(choice: CaptionChoice, visitors: VisitorsView): Noticed | null {
  if (choice.is === 'healthy') return presentTrouble(visitors);
  const phase = choice.story?.phase;
  const ofStory = (phase?.is === 'recap' && phase.noticed) || null;
  if (choice.is === 'story') return ofStory;
  const { code } = choice.finding;
  if (code === 'command-waiting' || TRAITS[code].told === 'as-answer' || TRAITS[code].told === 'as-symptom')
    return null;
  const noticed = ofStory ?? presentTrouble(visitors);
  return noticed?.is === 'still-lost' && isUnsolved(choice.finding) ? null : noticed;
}

const isUnsolved = ({ code, severity }: Finding): boolean =>
  severity !== 'note' && TRAITS[code].harm !== 'worked-around';

/** A node that returns has the data that the visitors miss, but its task does not come back to it. */
function dataLeftOnNode(choice: CaptionChoice, findings: readonly Finding[]): Finding | undefined {
  if (choice.is !== 'story' || choice.note) return undefined;
  const { phase } = choice.story;
  if (phase.is !== 'recap' || phase.outcome.is !== 'nodes') return undefined;
  const { noticed } = phase;
  const nodes = phase.outcome.returned.map(({ name }) => name);
  if (!noticed || !('items' in noticed) || noticed.is === 'uncounted') return undefined;
  return findings.find(({ code, figures }) => code === 'volume-left-behind' && nodes.includes(figures.from));
}

/** The visitors take the place of a long second sentence, unless that says what keeps a problem from ending. */
export function withVisitors(
  text: CaptionText,
  choice: CaptionChoice,
  findings: readonly Finding[],
  visitors: string,
): CaptionText {
  if (!visitors) return text;
  if (choice.is === 'healthy') return { ...text, rest: '', visitors };
  const left = dataLeftOnNode(choice, findings);
  if (left) return { ...text, rest: wordsOf(left, findings).symptom, visitors };
  // A quoted error and the engineer's raw event each count as one word.
  const words = `${text.lead} ${text.rest}`.replace(/“[^”]*”|\[.*\]$/g, 'X').split(' ').length;
  if (words <= MOST_WORDS) return { ...text, visitors };
  if (choice.is === 'finding' && isUnsolved(choice.finding)) return text;
  const phase = choice.story?.phase;
  const isBarred =
    phase?.is === 'recap' && phase.outcome.is === 'quorum' && (phase.outcome.isFinal || phase.outcome.locked);
  return { ...text, rest: isBarred ? text.rest : '', visitors };
}
