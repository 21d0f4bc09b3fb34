/** The third rule: a word is private unless it is plainly harmless. */
import { withoutCommentMarks } from './enclosures.ts';
import { namesIn } from './name-positions.ts';
import type { PlaceKind, Span } from './place.ts';

/** Quotes, brackets and separators end a word. Other punctuation may be part of a password. */
const WORD = /(?:\\[nrt]|\x1b\[[?\d;]*[A-Za-z])|([^\s\p{Cc}"'`=,;&|()<>[\]{}:/@?\\“”„…]+)/gu;
const PLAIN = /^(\p{Lu}?\p{Ll}{1,9}|\p{Lu}{1,10}|\p{Lo}{1,10})$/u;
/** A quantity, a duration, a version such as `v2`, or a date's `01T12`. */
const NUMBER =
  /^(0+|\d{1,15}([kmgt]i?b?|[bx]|[nuµm]?s|px|r?em|pt|v[hw]|st|nd|rd|th|Z)?|(\d+[dhms])+|[a-z]\d{1,2}|\d\dT\d\d)$/i;
const FLAG = /^(--?[a-z]+(?:[.-][a-z]+\d?)*|-[a-zA-Z]{1,5}\d{0,4}|-X[a-z]{2,3}\d+[kmgKMG])$/;
/** A host or a file. */
const DOTTED = /\.([a-z]{2,4}|local|localhost|internal|example|cloud|template|properties)$/;
const REFERENCE = /\$+[A-Z_][A-Z\d_]*(?![a-z])/g;
const EMAIL = /(?<![\w.+:/-])[\w.+-]{1,64}@(?!example\.)[a-z\d-]{1,63}(?:\.[a-z\d-]{1,63})*\.[a-z]{2,10}\b(?![:/])/gi;
const IDS: Partial<Record<PlaceKind, RegExp>> = {
  log: /^[a-f\d]{12}$/,
  output: /^([a-f\d]{1,12}|[a-f\d]{64}|[a-z\d]{12}|[a-z\d]{25}|veth[a-f\d]+)$/,
};

/** Says whether the cluster or published content has this word. */
export type IsKnown = (word: string) => boolean;

export const isPlainWord = (word: string): boolean => PLAIN.test(word);

const trimmed = (word: string): string => /[\p{L}\d](?:.*[\p{L}\d])?/u.exec(word)?.[0] ?? '';
const piecesOf = (word: string): string[] => word.match(/[\p{L}\d]+/gu) ?? [];

/** Lists the words of a text, without the punctuation around them. */
export const wordsOf = (text: string): string[] =>
  [...text.matchAll(WORD)].flatMap(([, word]) => (word && trimmed(word)) || []);

/** True for words that are joined as programmers join them: `proxy_pass`, `createServer`, `eu-west-1a` or `utf8`. */
export function isIdentifier(word: string, isKnown: IsKnown = () => false): boolean {
  return piecesOf(word).every((piece) => {
    if (NUMBER.test(piece) || /^(\d{1,3}[a-z]|[a-z]\d\d?[a-z]|[a-f\d]{3}|[a-f\d]{6})$/.test(piece) || isKnown(piece))
      return true;
    const [, letters, digits] = /^(\p{L}+)(\d{0,3})$/u.exec(piece) ?? [];
    if (letters === undefined || (digits && letters.length > 4 && !isKnown(letters))) return false;
    const parts = letters.match(/\p{Lu}+(?!\p{Ll})|\p{Lu}?\p{Ll}+|\p{L}+/gu)!;
    const isSpoken = (part: string): boolean =>
      part.length <= 10 || (part.length <= 24 && !/[^aeiouyäöü]{5}/i.test(part));
    return parts.every(isSpoken) && (parts.length <= 2 || letters.length / parts.length > 3);
  });
}

/**
 * True for a word that has a number or a sign as people add them to a password: `Leopard_77`, `Lion77`, `summer-2024`
 * or `red!fox`. Programs print numbered names such as `worker-1`.
 */
function isDecorated(word: string, isPrinted: boolean, isKnown: IsKnown): boolean {
  if (/\p{L}{3}[!#~^$]+[\p{L}\d]|\p{L}{3}_+\d+$|^\d+_+\p{L}{3}/u.test(word)) return true;
  if (/(^|[^\p{L}\d])\p{Lu}\p{Ll}{2}/u.test(word) && /\d$|^\d/.test(word)) return !isPrinted || !/[.-]/.test(word);
  const [, letters, digits] = /^(\p{L}{3,})[.-](\d+)$/u.exec(word) ?? [];
  return !isPrinted && letters !== undefined && !isIdentifier(letters + digits, isKnown);
}

const ZONE = /^[a-z]{2}-(north|south|east|west|central)+(-?\d[a-z]?)?$/;
const JUDGES_PHRASES: readonly PlaceKind[] = ['line', 'text', 'code'];

/** True for words that are joined as in a passphrase: `correct-horse`, `BlueDragon` or `grey.heron`. */
const isJoined = (word: string): boolean =>
  (word.match(/\p{Lu}?\p{Ll}+|\p{Lu}+/gu) ?? []).filter(({ length }) => length > 1).length > 1 &&
  !ZONE.test(word) &&
  !/^([a-f\d]{6}|(\d+[a-z]+)+)$/.test(word);

/** What precedes a further string among the arguments of a call that logs in. */
const IN_LOGIN = /(connect(ion)?|log[io]n|auth\w*|credentials?|client)\([^()]*,\s*["']$/i;
/** What precedes the name of a variable, a field of a template, or a segment of a path. */
const BEFORE_NAME = /(\$\{?|:\/\/[^\s?"']*\/|\{\{-? ?(\w+ )?|(^|[\s"'=:,(<>])[.~]{0,2}(\/[^\s"'=:,/]*)*\/)$/;
/** What precedes a segment of a path on another site. That is no path of the cluster, and a webhook's is its password. */
const BEFORE_OUTSIDE_PATH = /:\/\/(?:[^\s/@]*@)?[\w.-]+\.[a-z]{2,}(?<!\.local|\.localhost)(:\d+)?\/([^\s?"']*\/)?$/;

/** Returns the words of a text that are not plainly harmless. */
export function privateWordsIn(original: string, kind: PlaceKind, isKnown: IsKnown): Span[] {
  // A variable's default is a word of its own.
  const text = original.replace(/\$\{\w+:?-/g, ({ length }) => ' '.repeat(length));
  const spans: Span[] = [];
  /** These are identifiers or passphrases, and only their place in the text tells which. */
  const phrases: (Span & { word: string })[] = [];
  const names = new Set<string>();
  for (const { 1: whole, index: from } of text.matchAll(WORD)) {
    if (whole === undefined) continue;
    const word = trimmed(whole.replace(REFERENCE, ''));
    if (word === '' || PLAIN.test(word) || isKnown(word) || FLAG.test(whole)) continue;
    const to = from + whole.length;
    const before = text.slice(Math.max(0, from - 100), from);
    const after = text.slice(to, to + 3);
    if (/^sha\d+-/.test(word) || /\bsha\d+:$|(Host|Path)\w*\((`[^`]*`, *)*`[^`]*$/.test(before)) continue;
    if (/^=[^=\s]/.test(after) && /^[A-Z][A-Z\d_]*$/.test(word)) {
      names.add(word);
      continue;
    }
    const isName =
      /^[$.-]/.test(whole) ||
      /^(=(?!=)|:\s|":|\()/.test(after) ||
      DOTTED.test(word) ||
      (BEFORE_NAME.test(before) && !BEFORE_OUTSIDE_PATH.test(before));
    // A script or a Dockerfile sets variables too.
    const isAssigned = /(?<![\w$])[A-Z][A-Z\d_]*=["']?$/.test(before) || IN_LOGIN.test(before);
    const unknown = word.split('.').filter((part) => !isKnown(part));
    const rest = piecesOf(word).filter((piece) => !IDS[kind]?.test(piece));
    const isHarmless =
      isName || (kind !== 'value' && !isAssigned)
        ? isIdentifier(rest.join('.'), isKnown) && (isName || !isDecorated(unknown.join('.'), kind in IDS, isKnown))
        : rest.every((piece) => piece.length === 1 || NUMBER.test(piece));
    const span = { from, to: from + whole.replace(/\.+$/, '').length };
    if (!isHarmless) spans.push(kind === 'value' ? span : withoutCommentMarks(text, span));
    else if (isName) names.add(word);
    else if (JUDGES_PHRASES.includes(kind) && !isKnown(word.toLowerCase())) {
      const isProse = kind !== 'line' && !(/["']$/.test(before) && /^["']/.test(after));
      // The plain parts of a word with dots are known only by chance.
      const own = unknown.length === 0 && word.split('.').some((part) => !PLAIN.test(part)) ? '' : word;
      if (isJoined(own) || (!isProse && /\p{L}{11}/u.test(own)))
        phrases.push({ ...withoutCommentMarks(text, span), word });
    }
  }
  if (phrases.length > 0) {
    const isNameAt = namesIn(text, kind === 'code');
    for (const phrase of phrases) if (isNameAt(phrase)) names.add(phrase.word);
    for (const { word, ...span } of phrases) if (!names.has(word)) spans.push(span);
  }
  if (kind === 'value' && text.includes('@'))
    for (const { 0: email, index: from } of text.matchAll(EMAIL))
      if (!wordsOf(email).every(isKnown)) spans.push({ from, to: from + email.length });
  return spans;
}
