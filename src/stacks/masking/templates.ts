/** Values in stack files and env files may refer to variables, whose own values are elsewhere. */
import type { Place, Rewrite } from './place.ts';

/** Groups: the name without braces, the name in braces, its operator, and its default or message. */
const REFERENCE = /\$(?:\$|(\w+)|\{(\w+)(?:(:?[-+?])((?:[^{}]|\{[^{}]*\})*))?\})/g;

export const variablesIn = (template: string): string[] =>
  [...template.matchAll(REFERENCE)].flatMap(([, bare, braced]) => bare ?? braced ?? []);

/** Rewrites a value that may have references. One that has nothing else stays, apart from its defaults. */
export function mapTemplate(template: string, place: Place, rewrite: Rewrite): string {
  const withDefaults = (inner: Rewrite): string =>
    template.replace(REFERENCE, (whole, _bare, name?: string, operator?: string, fallback?: string) =>
      fallback ? `\${${name}${operator}${mapTemplate(fallback, place, inner)}}` : whole,
    );
  if (!template.includes('$')) return rewrite(template, place);
  const pieces = template.replace(REFERENCE, (whole) => (whole === '$$' ? '$' : '\0')).split('\0');
  if (pieces.join('').trim() === '') return withDefaults(rewrite);
  // Docker takes the end of `k7$Zq64abc` for a variable, and warns of it by name. Real ones have capitals.
  for (const [, bare] of template.matchAll(REFERENCE))
    if (bare && bare !== bare.toUpperCase()) rewrite(bare, { kind: 'quote' });
  return rewrite(template, { ...place, pieces, inside: withDefaults });
}

/** True if filling in a template with these literal pieces can give the text. */
export function isFilledFrom(text: string, pieces: readonly string[]): boolean {
  if (pieces.length === 1) return text === pieces[0]!.trim();
  const [first, last] = [pieces[0]!.trimStart(), pieces.at(-1)!.trimEnd()];
  if (!text.startsWith(first) || !text.endsWith(last)) return false;
  let at = first.length;
  for (const piece of pieces.slice(1, -1)) {
    const found = text.indexOf(piece, at);
    if (found < 0) return false;
    at = found + piece.length;
  }
  return at <= text.length - last.length;
}
