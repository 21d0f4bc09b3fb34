/** Snippets that end otherwise here than in bash, by what is missing. The test holds that each still differs: what works is taken off. */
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

/** What a snippet waits for; null if it is to do what it does in bash. */
export function notThereYet(source: string): string | null {
  return missing.find(({ beginnings }) => beginnings.some((text) => source.startsWith(text)))?.what ?? null;
}
