/** Quotes strings so that the shell can read them back: `${x@Q}`, `printf %q`, `set -x`, `declare -p`. */
import { controlEscapes } from './escapes.ts';

const hasControl = (text: string): boolean => /[\x00-\x1f\x7f]/.test(text);

/** `'text'`, or `$'text'` where there are control characters. */
export function quoteForReading(text: string): string {
  return hasControl(text) ? ansiQuoted(text) : `'${text.replaceAll("'", "'\\''")}'`;
}

/** As `printf %q`: a backslash before each special character. */
export function quoteWithBackslashes(text: string): string {
  if (text === '') return "''";
  if (hasControl(text)) return ansiQuoted(text);
  return text.replace(/[ !"#$&'()*,;<>?[\\\]^`{|}]/g, '\\$&').replace(/^~/, '\\~');
}

/** As `set -x` shows a word: quoted only where it must be. */
export function quoteForTrace(text: string): string {
  return /^[\w@%+=:,./^-]+$/.test(text) || /^[{}]$/.test(text) ? text : quoteForReading(text);
}

const escapes: Readonly<Record<string, string>> = { ...controlEscapes('abEfnrtv'), '\\': '\\\\', "'": "\\'" };

function ansiQuoted(text: string): string {
  const inside = text.replace(
    /[\x00-\x1f\x7f\\']/g,
    (char) => escapes[char] ?? `\\${char.charCodeAt(0).toString(8).padStart(3, '0')}`,
  );
  return `$'${inside}'`;
}
