/** Shows the change to a stack file as a diff that can go into a public log. */
import { type StructuredPatchHunk, structuredPatch } from 'diff';

/** No pattern finds every credential in free text, so none of it serves as context. */
const FREE_TEXT = /\b(environment|command|entrypoint|test|labels|args|driver_opts|options|x-[\w-]+)["']?\s*:/;

/** Returns the hunks of a unified diff, with up to two lines of context. */
export function hunksOf(before: string, after: string): string {
  const hidden = privateLines(before);
  const byContext = [0, 1, 2].map((context) => structuredPatch('', '', before, after, '', '', { context }).hunks);
  const narrowed = (hunk: StructuredPatchHunk, context: number): StructuredPatchHunk[] =>
    hunk.lines.some((line) => line[0] === ' ' && hidden.has(line.slice(1)))
      ? byContext[context - 1]!.filter(
          ({ oldStart }) => oldStart >= hunk.oldStart && oldStart <= hunk.oldStart + hunk.oldLines,
        ).flatMap((part) => narrowed(part, context - 1))
      : [hunk];
  const range = (start: number, count: number): string => `${count === 0 ? start - 1 : start},${count}`;
  return byContext[2]!
    .flatMap((hunk) => narrowed(hunk, 2))
    .flatMap((it) => [`@@ -${range(it.oldStart, it.oldLines)} +${range(it.newStart, it.newLines)} @@`, ...it.lines])
    .join('\n');
}

function privateLines(text: string): Set<string> {
  const found = new Set<string>();
  let depth = Infinity;
  for (const line of text.split('\n')) {
    if (line.includes('#')) found.add(line);
    if (/^\s*(#|$)/.test(line)) continue;
    // The items of a list may stand right under their key.
    const indent = line.search(/[^\s-]|$/);
    if (indent <= depth) depth = FREE_TEXT.test(line) ? indent : Infinity;
    if (depth < Infinity && !/^\s*[\w-]+:\s*$/.test(line)) found.add(line);
  }
  return found;
}
