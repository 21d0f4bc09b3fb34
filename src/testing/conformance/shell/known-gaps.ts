/**
 * Snippets whose result differs from bash's, grouped by missing feature. A test requires that each still differs, so
 * that fixed ones are removed.
 */
const missing: readonly { what: string; beginnings: readonly string[] }[] = [
  {
    what: 'a function is shown as it was written, not as bash would set it',
    beginnings: ['k() { return; }; declare -f k'],
  },
  {
    what: 'files have no permission bits, so every script may be run',
    beginnings: ['touch noexec; ./noexec'],
  },
];

/** Returns the missing feature that a snippet needs, or null if it must match bash. */
export function knownGap(source: string): string | null {
  return missing.find(({ beginnings }) => beginnings.some((text) => source.startsWith(text)))?.what ?? null;
}
