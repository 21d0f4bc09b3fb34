/** Parses a search query into concepts: one for each meaningful word, with its synonyms and completions as wordings. */
import type { Scope } from './scopes.ts';
import type { Spelling } from './spelling.ts';
import { ASKS_FOR_COMMAND, ASKS_FOR_MEANING, COMPARISON_WORDS, SYNONYMS, TOPIC_WORDS } from './vocabulary.ts';
import { flagsOf, isStopWord, stemOf, stemsOf, wordsOf } from './words.ts';

export interface Wording {
  /** The word stems of a phrase, which must be adjacent in the passage. */
  stems: readonly string[];
  weight: number;
}

export interface Concept {
  stem: string;
  wordings: Wording[];
  weight: number;
}

const MAX_WORDS = 30;
const SYNONYM_WEIGHT = 0.7;
const COMPLETION_WEIGHT = 0.8;
const TOPIC_WEIGHT = 0.35;

const synonyms = SYNONYMS.map((line) =>
  line
    .split(',')
    .map(stemsOf)
    .filter(({ length }) => length > 0),
);
const DOCKER = stemOf('docker');
const topic = new Set(stemsOf(TOPIC_WORDS));

/** `programs` are the names that begin with "docker", such as docker-machine, each as its stems between spaces. */
export function conceptsOf(query: string, spelling: Spelling, programs: ReadonlySet<string>): Concept[] {
  const queryWords = wordsOf(query).slice(0, MAX_WORDS);
  // The last word may be unfinished, so it is completed if it is unknown. Other words are spell-checked.
  const last = queryWords.at(-1) ?? '';
  const completions = last.length > 1 && !spelling.knows(last) ? spelling.completions(last) : [];
  const all = queryWords
    .flatMap((word) => (word === last && completions[0]) || spelling.correct(word))
    .flatMap((word) => (isStopWord(word) ? [] : stemOf(word)));
  // Beside other words, "docker" says nothing, unless it begins a program's name. That name is one concept.
  const stems = all.flatMap((stem, at) => {
    const name = `${all[at - 1]} ${stem}`;
    if (programs.has(name)) return name;
    return stem === DOCKER && all.length > 1 ? [] : stem;
  });
  const concepts = stems.map(conceptOf);
  for (const word of completions) concepts.at(-1)?.wordings.push({ stems: [stemOf(word)], weight: COMPLETION_WEIGHT });
  // Where the query has a phrase of a synonym group, each of its words also matches the other phrases.
  for (const group of synonyms)
    for (const phrase of group) {
      const at = stems.findIndex((_, start) => phrase.every((stem, offset) => stems[start + offset] === stem));
      if (at < 0) continue;
      const others = group.filter((other) => other !== phrase).map((stems) => ({ stems, weight: SYNONYM_WEIGHT }));
      for (const concept of concepts.slice(at, at + phrase.length)) concept.wordings.push(...others);
    }
  return [...concepts.filter(({ stem }, at) => stems.indexOf(stem) === at), ...flagsOf(query).map(conceptOf)];
}

function conceptOf(stem: string): Concept {
  // A small number is more often an example than the subject.
  const isMinor = topic.has(stem) || /^\d\d?$/.test(stem);
  return { stem, wordings: [{ stems: stem.split(' '), weight: 1 }], weight: isMinor ? TOPIC_WEIGHT : 1 };
}

/** Returns score factors by kind of passage: "How do I" asks for a command, and "what is" for an explanation. */
export function kindsAskedFor(query: string): Partial<Scope> {
  const words = ` ${wordsOf(query).join(' ')} `;
  const has = (phrases: string): boolean =>
    phrases.split(',').some((one) => words.includes(` ${wordsOf(one).join(' ')} `));
  if (has(ASKS_FOR_COMMAND) || flagsOf(query).length > 0) return { command: 1.15, term: 0.85, lesson: 0.8 };
  return has(ASKS_FOR_MEANING) ? { command: 0.7, term: 1.1 } : {};
}

/** Returns the stems before and after "vs" or "and", or nothing if the query does not have exactly two sides. */
export function comparedSides(query: string): string[][] {
  const sides = wordsOf(query)
    .join(' ')
    .split(new RegExp(` (?:${wordsOf(COMPARISON_WORDS).join('|')}) `));
  return sides.length === 2 ? sides.map((side) => stemsOf(side).filter((stem) => stem !== DOCKER)) : [];
}
