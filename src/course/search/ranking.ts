/**
 * Orders the passages that match a search query. `proximityBonus` raises those that have the query's concepts (its
 * meaningful words, see `query.ts`) close together, and `diverseTopHits` picks the best while avoiding repetition.
 * “Essentials” is the course's core path, whose steps are preferred to advanced ones.
 */
import type { Passage } from './passage.ts';
import type { Concept } from './query.ts';
import { flagsOf, stemsOf } from './words.ts';

const MAX_HITS = 12;
/** A result needs this share of the best one's score. */
const MIN_SCORE = 0.15;
const PHRASE_BONUS = 0.3;
const SENTENCE_BONUS = 1.2;
const TITLE_BONUS = 0.6;
/** Each result lowers the others of its kind, source or title, so that the first few differ. */
const REPEAT_FACTOR = 0.85;

/** A step of Essentials needs this share of an advanced step's score to come before it. */
const ESSENTIAL_SHARE = 0.6;

const SENTENCE_END = /[.;?!] |\n/;
const BREAK = '|';

/** Each field holds stems between spaces. `BREAK` separates the text's sentences. */
export type IndexedPassage = Record<'text' | 'title' | 'source' | 'keywords', string> & { id: number };

export interface Match {
  score: number;
  /** The weight of the question's concepts that the passage has. */
  covered: number;
}

type Candidate = Match & { passage: Passage };

export function indexPassage({ kind, text, title, source, keywords, purpose }: Passage, id: number): IndexedPassage {
  const stems = (part = ''): string => ` ${[...stemsOf(part), ...flagsOf(part)].join(' ')} `;
  // A definition rarely repeats its term.
  const sentences = [text, purpose, kind === 'term' ? title : ''].join('\n').split(SENTENCE_END);
  return {
    id,
    text: sentences.map(stems).join(BREAK),
    title: stems(title),
    source: stems(source),
    keywords: stems(keywords),
  };
}

export function hasPhrase({ text, title, source, keywords }: IndexedPassage, phrase: string): boolean {
  return [text, title, source, keywords].some((field) => field.includes(` ${phrase} `));
}

/** Returns a score factor that rewards words in the query's order, and a term or command that the query names. */
export function proximityBonus(indexed: IndexedPassage, kind: Passage['kind'], concepts: readonly Concept[]): number {
  const pairs = concepts.slice(1).flatMap(({ stem, weight }, at) => {
    const before = concepts[at]!;
    return weight < 1 && before.weight < 1 ? [] : `${before.stem} ${stem}`;
  });
  const adjacentShare = pairs.filter((pair) => hasPhrase(indexed, pair)).length / Math.max(1, pairs.length);
  const share = kind === 'step' ? 0 : titleShare(indexed.title, concepts);
  const inSentence = sentenceShare(indexed, kind, concepts);
  return (1 + PHRASE_BONUS * adjacentShare + SENTENCE_BONUS * inSentence) * (1 + TITLE_BONUS * share ** 2);
}

export const byScore = (a: { score: number }, b: { score: number }): number => b.score - a.score;

export const weightOf = (some: Iterable<Concept>): number => [...some].reduce((sum, { weight }) => sum + weight, 0);

/** Returns how much of the question one sentence holds, from 0 to 1. A definition's sentences are about its title. */
function sentenceShare({ text, title }: IndexedPassage, kind: Passage['kind'], concepts: readonly Concept[]): number {
  const sentenceWeights = text.split(BREAK).map((sentence) => {
    const whole = kind === 'term' || kind === 'command' ? title + sentence : sentence;
    const match = ({ wordings }: Concept): number =>
      wordings.find(({ stems }) => whole.includes(` ${stems.join(' ')} `))?.weight ?? 0;
    return concepts.reduce((sum, concept) => sum + concept.weight * match(concept), 0);
  });
  return (Math.max(...sentenceWeights) / weightOf(concepts)) ** 2;
}

/** Returns how much of the question a title is, from 0 to 1. A title that says more than the question gets 0. */
function titleShare(title: string, concepts: readonly Concept[]): number {
  const named = new Set<Concept>();
  for (const stem of title.trim().split(' ')) {
    const concept = concepts.find(({ wordings }) =>
      wordings.some(({ stems }) => stems.includes(stem) && title.includes(stems.join(' '))),
    );
    if (concept) named.add(concept);
    else if (stem !== 'docker' && !stem.startsWith('--')) return 0;
  }
  return weightOf(named) / weightOf(concepts);
}

/** Returns the best passages, in the order in which they are shown. */
export function diverseTopHits(ranked: Candidate[]): Passage[] {
  const minScore = (ranked.sort(byScore)[0]?.score ?? 0) * MIN_SCORE;
  const remaining = ranked.filter(({ score }) => score > minScore);
  const chosen: Passage[] = [];
  while (remaining.length > 0 && chosen.length < MAX_HITS) {
    const top = remaining.sort(byScore)[0]!;
    // Only one step of Essentials moves up, or they would crowd out the lesson on the subject.
    const best = chosen.some(({ kind }) => kind === 'step') ? top : preferEssential(top, remaining);
    const next = preferStepToRecap(best, remaining);
    // A candidate that was passed over takes the score of the one that replaced it.
    best.score = next.score;
    remaining.splice(remaining.indexOf(next), 1);
    const { passage } = next;
    chosen.push(passage);
    for (const other of remaining) {
      if (other.passage.kind === passage.kind) other.score *= REPEAT_FACTOR;
      if (other.passage.source === passage.source && passage.source !== '') other.score *= REPEAT_FACTOR;
      if (other.passage.title.toLowerCase() === passage.title.toLowerCase()) other.score *= REPEAT_FACTOR;
    }
  }
  return chosen;
}

/** Returns the steps that cover at least as much of the query as this one. */
function equallyCoveringSteps(step: Candidate, sorted: readonly Candidate[]): Candidate[] {
  return sorted.filter(({ passage, covered }) => passage.kind === 'step' && covered >= step.covered);
}

/**
 * Returns a step of Essentials that scores nearly as well as an advanced `best`, which builds on it, or else `best`.
 */
function preferEssential(best: Candidate, sorted: readonly Candidate[]): Candidate {
  if (!best.passage.isAdvanced) return best;
  const minScore = best.score * ESSENTIAL_SHARE;
  return (
    equallyCoveringSteps(best, sorted).find(({ passage, score }) => !passage.isAdvanced && score >= minScore) ?? best
  );
}

/** Replaces a recap by a matching step of its lesson. A recap is dense and scores well, but only repeats the steps. */
function preferStepToRecap(best: Candidate, sorted: readonly Candidate[]): Candidate {
  const { isRecap, lesson } = best.passage;
  if (!isRecap) return best;
  return (
    equallyCoveringSteps(best, sorted).find(({ passage }) => !passage.isRecap && passage.lesson === lesson) ?? best
  );
}
