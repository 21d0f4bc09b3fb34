/** Finds the lessons that cover a term, a command or a flag. */
import { fenceName, locateTokens } from '../format/markdown/read-blocks.ts';
import { FRONT_MATTER } from '../format/markdown/read-markdown.ts';
import type { LessonSummary } from '../format/markdown/read-summary.ts';
import { fold } from '../glossary/search.ts';
import { isChapterTest } from '../outline.ts';

interface Entry {
  lesson: LessonSummary;
  heading: string;
  text: string;
}

/** A word in one of these blocks says nothing about what the lesson teaches. */
const MACHINERY: ReadonlySet<string> = new Set(['setup', 'run', 'step', 'goals', 'figure', 'alternative', 'wrong']);

/** A flag keeps a dash, which tells it from the plain word. A phone's keyboard makes that dash of two hyphens. */
const normalise = (text: string): string =>
  fold(text.replace(/(--|–)(?=\p{L})/gu, '—').replace(/[`*"“”„[\]]/g, '')).replace(/\s+/g, ' ');

/**
 * The search first returns the lessons with every word in their id, title or description. Those that contain the phrase
 * follow, or all of its words if none does, the most mentions first. No lesson is read before the first search.
 */
export function createLessonSearch(
  lessons: readonly LessonSummary[],
  sourceOf: (id: string) => string,
): (query: string) => LessonSummary[] {
  let index: Entry[] | undefined;
  return (query) => {
    const phrase = normalise(query);
    if (phrase === '') return [];
    index ??= lessons.map((lesson) => entryOf(lesson, sourceOf(lesson.id)));
    return matching(index, phrase);
  };
}

/** Ids count, also those of linked terms, so an English term is found in every language. A test's questions do not. */
function entryOf(lesson: LessonSummary, source: string): Entry {
  const heading = normalise(`${lesson.id} ${lesson.title} ${lesson.about}`);
  const body = isChapterTest(lesson.id) ? '' : source.replace(/\r\n?/g, '\n').replace(FRONT_MATTER, '');
  const blocks = locateTokens(body, 1).filter(({ token }) => !MACHINERY.has(fenceName(token)));
  return { lesson, heading, text: `${heading} ${normalise(blocks.map(({ token }) => token.raw).join(' '))}` };
}

function matching(index: readonly Entry[], phrase: string): LessonSummary[] {
  const mentions = (text: string): number => Math.min(...phrase.split(' ').map((word) => text.split(word).length - 1));
  const hasPhrase = index.some(({ text }) => text.includes(phrase));
  return index
    .map((entry) => ({ ...entry, inHeading: Math.sign(mentions(entry.heading)), inText: mentions(entry.text) }))
    .filter(({ text, inHeading, inText }) => inHeading > 0 || (hasPhrase ? text.includes(phrase) : inText > 0))
    .sort((a, b) => mentions(b.lesson.id) - mentions(a.lesson.id) || b.inHeading - a.inHeading || b.inText - a.inText)
    .map(({ lesson }) => lesson);
}
