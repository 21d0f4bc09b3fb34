/** The full-text search behind the top bar, the lessons' pages and the manual. It runs MiniSearch over passages. */
import MiniSearch from 'minisearch';
import { type ExcerptPiece, highlightMatches } from './excerpt.ts';
import type { Passage } from './passage.ts';
import { type Concept, comparedSides, conceptsOf, kindsAskedFor } from './query.ts';
import {
  byScore,
  diverseTopHits,
  hasPhrase,
  type IndexedPassage,
  indexPassage,
  type Match,
  proximityBonus,
  weightOf,
} from './ranking.ts';
import type { Scope } from './scopes.ts';
import { Spelling } from './spelling.ts';
import { STOP_WORDS, SYNONYMS } from './vocabulary.ts';
import { stemsOf, WORD, wordsOf } from './words.ts';

export interface Hit {
  passage: Passage;
  pieces: ExcerptPiece[];
}

const MAX_CANDIDATES = 150;
const MAX_LESSONS = 3;
const FIELDS = { text: 1, title: 0.35, source: 0.3, keywords: 0.25 };
/** A passage needs this share of the question's concepts, or two of them. */
const MIN_COVERAGE = 0.34;

export class Search {
  private readonly passages: readonly Passage[];
  private readonly indexed: readonly IndexedPassage[];
  private readonly spelling: Spelling;
  private readonly programs: ReadonlySet<string>;
  private readonly index = new MiniSearch<IndexedPassage>({
    fields: Object.keys(FIELDS),
    tokenize: (stems) => stems.match(/[^ |]+/g) ?? [],
    searchOptions: { boost: FIELDS, combineWith: 'AND', bm25: { k: 0.8, b: 0.5, d: 0 } },
  });

  constructor(passages: readonly Passage[]) {
    this.passages = passages;
    this.indexed = passages.map(indexPassage);
    this.index.addAll(this.indexed);
    const texts = passages.flatMap(({ text, title, source, keywords, purpose }) => [
      text,
      title,
      source,
      keywords,
      purpose,
    ]);
    this.spelling = new Spelling(wordsOf([STOP_WORDS, ...SYNONYMS, ...texts].join(' ')));
    const names = passages.flatMap(({ command }) => command?.match(/^docker-\w+/) ?? []);
    this.programs = new Set(names.map((name) => stemsOf(name).join(' ')));
  }

  /** Returns the passages that best answer a question, a term or a command. */
  find(query: string, scope: Scope): Hit[] {
    const concepts = conceptsOf(query, this.spelling, this.programs);
    const preferred = kindsAskedFor(query);
    const ranked = [...this.scores(concepts)]
      .map(([id, { score, covered }]) => {
        const passage = this.passages[id]!;
        return {
          id,
          passage,
          covered,
          score: score * scope[passage.kind] * (preferred[passage.kind] ?? 1) * (passage.weight ?? 1),
        };
      })
      .sort(byScore)
      .slice(0, MAX_CANDIDATES);
    for (const one of ranked) one.score *= proximityBonus(this.indexed[one.id]!, one.passage.kind, concepts);
    const maxWeight = Math.max(...concepts.map(({ weight }) => weight));
    const highlighted = concepts.flatMap(({ weight, wordings }) => (weight === maxWeight ? wordings : []));
    const definitions = scope.term > 0 ? this.comparedTerms(query) : [];
    return [...new Set([...definitions, ...diverseTopHits(ranked)])].map((passage) => {
      const text = ` ${stemsOf(passage.text).join(' ')} `;
      const stems = highlighted.flatMap(({ stems }) => (text.includes(` ${stems.join(' ')} `) ? stems : []));
      // An example comes from a lesson, so it is shown only if the scope includes lesson steps.
      const example = passage.example && scope.step > 0 ? `\n\`${passage.example}\`` : '';
      return { passage, pieces: highlightMatches(passage.text + example, new Set(stems)) };
    });
  }

  /** Returns the lessons whose title or description matches the whole query, or else the hits' best-named lesson. */
  lessonsOn(query: string, hits: readonly Hit[]): Passage[] {
    const matches = conceptsOf(query, this.spelling, this.programs).map((concept) => this.matches(concept));
    const isLesson = ({ kind, lesson }: Passage): boolean => kind === 'lesson' && lesson !== undefined;
    const stems = stemsOf(this.corrected(query));
    const titleShare = ({ title }: Passage): number => {
      if (title.toLowerCase() === query.toLowerCase()) return 1;
      const titleStems = stemsOf(title);
      return titleStems.filter((stem) => stems.includes(stem)).length / (titleStems.length + 1);
    };
    const named = this.passages.filter((one, id) => isLesson(one) && matches.every((scoresById) => scoresById.has(id)));
    if (matches.length > 0 && named.length > 0)
      return named.sort((a, b) => titleShare(b) - titleShare(a)).slice(0, MAX_LESSONS);
    const lessonsOfHits = hits.flatMap(({ passage }) =>
      this.passages.filter((one) => isLesson(one) && one.lesson === passage.lesson),
    );
    return lessonsOfHits.sort((a, b) => titleShare(b) - titleShare(a)).slice(0, 1);
  }

  /** Returns the query without its typos. */
  corrected(query: string): string {
    return query.toLowerCase().replace(WORD, (word) => this.spelling.correct(word).join(' '));
  }

  /** Returns true for a command such as `docker node ls -q`, and false for a question such as `docker swarm ports`. */
  isCommand(line: string): boolean {
    const spaced = `${line.replace(/\s+/g, ' ')} `;
    return this.passages.some(({ command }) => command !== undefined && spaced.startsWith(`${command} `));
  }

  /** `page` is the name of a page of the manual, such as `testing`. */
  isForContributors(page: string): boolean {
    return this.passages.some(({ kind, address }) => kind === 'contributor' && address?.startsWith(`docs/${page}.`));
  }

  /** Returns both definitions if the query only compares two glossary terms. */
  private comparedTerms(query: string): Passage[] {
    const sides = comparedSides(this.corrected(query)).map((side) => ` ${side.join(' ')} `);
    const terms = this.passages.filter(({ kind }, id) => kind === 'term' && sides.includes(this.indexed[id]!.title));
    return terms.length === 2 ? terms : [];
  }

  /**
   * Scores the passages. Each concept counts once, by its best wording, and missing ones cost more than their share.
   */
  private scores(concepts: readonly Concept[]): Map<number, Match> {
    const sums = new Map<number, Match>();
    for (const concept of concepts)
      for (const [id, score] of this.matches(concept)) {
        const sum = sums.get(id) ?? { score: 0, covered: 0 };
        sums.set(id, { score: sum.score + score * concept.weight, covered: sum.covered + concept.weight });
      }
    const total = weightOf(concepts);
    const enough = [...sums].filter(([, { covered }]) => covered >= Math.min(2, total * MIN_COVERAGE));
    return new Map(enough.map(([id, { score, covered }]) => [id, { score: (score * covered) / total, covered }]));
  }

  /** Returns each matching passage's score for its best wording, by id. The first wording is the one that was typed. */
  private matches({ wordings }: Concept): Map<number, number> {
    const best = new Map<number, number>();
    let typedScore: number | undefined;
    for (const [at, { stems, weight }] of wordings.entries()) {
      const phrase = stems.join(' ');
      const found = this.index.search(phrase).filter(({ id }) => hasPhrase(this.indexed[id]!, phrase));
      // MiniSearch adds the words' scores, and multiplies by their number. `scale` undoes both.
      const scale = 1 / stems.length ** 2;
      const top = found[0]?.score;
      if (at === 0) typedScore = top;
      // A rare synonym must not outweigh a common word that was typed.
      const factor = weight * Math.min(scale, (typedScore ?? Infinity) / (top ?? 1));
      for (const { id, score } of found) best.set(id, Math.max(best.get(id) ?? 0, score * factor));
    }
    return best;
  }
}
