/** Shortens a diff for a reader who has the file beside it. */

const isChange = (line = ''): boolean => /^[+-]/.test(line);

/** Keeps the changes and the line before each. A hunk's header keeps only its first line's number. */
export function withCloseContext(diff: string): string {
  const lines = diff.split('\n');
  const kept: string[] = [];
  let number = 0;
  let hasGap = true;
  for (const [at, line] of lines.entries()) {
    const start = /^@@ -(\d+)/.exec(line)?.[1];
    const isKept = isChange(line) || (line.startsWith(' ') && isChange(lines[at + 1]));
    if (isKept) kept.push(...(hasGap ? [`@@ -${number}`] : []), line);
    hasGap = !isKept;
    if (start) number = Number(start);
    else if (/^[ -]/.test(line)) number++;
  }
  return kept.join('\n');
}
