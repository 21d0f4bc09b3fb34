/** Splits a text into the words and stems that the search compares. */
import { stemmer as english } from '@orama/stemmers/english';
import { stemmer as german } from '@orama/stemmers/german';
import { i18n } from '#i18n';
import { NUMBER_WORDS, STOP_WORDS } from './vocabulary.ts';

export const WORD = /[\p{L}\p{N}]+/gu;

/** A phone's keyboard makes a dash of two hyphens. */
const FLAG = /(?<![\p{L}\p{N}])(?:--|[–—])([a-z][a-z-]*)/gu;

/** Ignores case and accents. */
export const fold = (text: string): string => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase();

const stopWords = new Set(fold(STOP_WORDS).split(' '));
export const isStopWord = (word: string): boolean => stopWords.has(word);

/** Splits a text into lower-case words. `nextIndex` is two words, and "doesn't" is "does not". */
export function wordsOf(text: string): string[] {
  const spaced = text
    .replace(/(\p{Ll}{2})(\p{Lu})/gu, '$1 $2')
    .replace(/\bcan(?:not|['’]?t)\b|\bwon['’]?t\b|n['’]t\b|(?<=\b(?:do|does|is))nt\b/gi, ' not');
  return fold(spaced).match(WORD) ?? [];
}

/** Returns the flags in a text. A flag is indexed as a whole, besides its words. */
export const flagsOf = (text: string): string[] => [...text.matchAll(FLAG)].map(([, name]) => `--${name}`);

export const IS_GERMAN: boolean = i18n.locale === 'de';

/** The German course leaves these terms in English, but a student may translate them. */
const ENGLISH_TERMS = new Map(
  Object.entries({
    Anführer: 'leader',
    Dienst: 'service',
    Gesundheitsprüfung: 'healthcheck',
    Herzschlag: 'heartbeat',
    Schwarm: 'swarm',
  }).map(([word, term]) => [german(fold(word)), term]),
);

const germanStemOf = (word: string): string => german(english(ENGLISH_TERMS.get(german(word)) ?? word));
const stemmer: (word: string) => string = IS_GERMAN ? germanStemOf : english;
const numbers = new Map(
  fold(NUMBER_WORDS)
    .split(' ')
    .map((word, at) => [word, `${at + 1}`]),
);
const stems = new Map<string, string>();

export function stemOf(word: string): string {
  if (!stems.has(word)) stems.set(word, numbers.get(word) ?? (word.length > 3 ? stemmer(word) : word));
  return stems.get(word)!;
}

/** The stems of the words that mean something, in order. */
export const stemsOf = (text: string): string[] =>
  wordsOf(text).flatMap((word) => (isStopWord(word) ? [] : stemOf(word)));
