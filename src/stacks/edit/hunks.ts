/**
 * Shows the change to a stack file as a diff that can go into a public log. `git apply` takes a hunk without trailing
 * context for the end of the file, and `patch` one with less trailing than leading context, so no other hunk is like that.
 */
import { diffLines } from 'diff';
import { privateLines } from './private-lines.ts';

/** Stands for a private line right after a change. `patch` overlooks the mismatch, and `git apply` refuses the diff. */
export const MASKED = '***';

/** The numbers of context lines to try. More of them tell similar services apart, once another diff has moved their lines. */
const CONTEXTS = [2, 3, 4, 6, 9, 12];

interface Row {
  sign: ' ' | '-' | '+';
  /** With its line break, unless the file ends without one. */
  text: string;
  oldLine: number;
  newLine: number;
  isPrivate: boolean;
}

/** Returns the hunks of a unified diff. */
export function hunksOf(before: string, after: string): string {
  const rows = rowsOf(before, after);
  const isAmbiguous = (hunk: Row[]): boolean => {
    const old = hunk.map(({ sign, text }) => (sign === '+' ? '' : text)).join('');
    return before.indexOf(old) !== before.lastIndexOf(old);
  };
  const choices = CONTEXTS.map((context) => hunksWith(context, rows));
  const doubts = choices.map((hunks) => hunks.filter(isAmbiguous).length);
  return choices[doubts.indexOf(Math.min(...doubts))]!.map(printed).join('').slice(0, -1);
}

export const isMasked = (hunks: string): boolean => hunks.includes(MASKED);

function rowsOf(before: string, after: string): Row[] {
  const hidden = privateLines(before);
  let [oldLine, newLine] = [1, 1];
  return diffLines(before, after, { oneChangePerToken: true }).map(({ added, removed, value: text }) => {
    const sign = added ? '+' : removed ? '-' : ' ';
    const row: Row = { sign, text, oldLine, newLine, isPrivate: sign === ' ' && hidden[oldLine - 1]! };
    if (!added) oldLine++;
    if (!removed) newLine++;
    return row;
  });
}

function hunksWith(context: number, rows: readonly Row[]): Row[][] {
  const spans: { first: number; last: number }[] = [];
  for (const [at, { sign }] of rows.entries()) {
    if (sign === ' ') continue;
    const open = spans.at(-1);
    const isNear = open && at - open.last <= 2 * context + 1;
    if (isNear && !rows.slice(open.last, at).some(({ isPrivate }) => isPrivate)) open.last = at;
    else spans.push({ first: at, last: at });
  }
  const publicRows = (from: number, step: 1 | -1, most: number): number => {
    let count = 0;
    while (count < most && rows[from + step * (count + 1)]?.isPrivate === false) count++;
    return count;
  };
  return spans.map(({ first, last }) => {
    const trailing = Math.max(1, publicRows(last, 1, context));
    const end = last + trailing + 1;
    const isAtEnd = end >= rows.length && !rows[last + 1]?.isPrivate;
    return rows.slice(first - publicRows(first, -1, isAtEnd ? context : trailing), end);
  });
}

function printed(hunk: Row[]): string {
  const range = (start: number, without: Row['sign']): string => {
    const count = hunk.filter(({ sign }) => sign !== without).length;
    return `${count === 0 ? start - 1 : start},${count}`;
  };
  const lines = hunk.map(({ sign, text, isPrivate }) => {
    if (isPrivate) return ` ${MASKED}\n`;
    return sign + (text.endsWith('\n') ? text : `${text}\n\\ No newline at end of file\n`);
  });
  return `@@ -${range(hunk[0]!.oldLine, '+')} +${range(hunk[0]!.newLine, '-')} @@\n${lines.join('')}`;
}
