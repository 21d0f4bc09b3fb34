/** Explains a failed command by the marks that copying from a web page or a document leaves. */

const HINTS: readonly (readonly [RegExp, string])[] = [
  [/^\s*\$ /m, 'Hint: leave out the "$ " at the start. It is the prompt of the page that you copied from.'],
  [
    /\\[ \t]+$/m,
    'Hint: remove the space after the backslash. A backslash continues a line only as its last character.',
  ],
  [/(^|\s)-?[\u2010-\u2015\u2212]-?\w/, 'Hint: an option starts with a typographic dash (–). Type - or -- instead.'],
  [/[‘’“”„]/, `Hint: the command has typographic quotes (“ ”). Type plain " or ' instead.`],
  [/\u00a0/, 'Hint: the command has a no-break space, which does not separate words. Type the spaces again.'],
];

/** Returns one line for the first such mark in a command line, or null. */
export function pasteHint(source: string): string | null {
  return HINTS.find(([mark]) => mark.test(source))?.[1] ?? null;
}
