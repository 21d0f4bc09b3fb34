/** Finds the rows of the latest commands in a terminal by their prompts, so that a projector can show only those. */
import type { IBuffer } from '@xterm/xterm';
import { TableWidth } from './table-width.ts';

/** Matches a shell prompt, such as `docker@node1:~$ `. */
const PROMPT = /^[\w-]+@[\w.-]+:[~/][^$]*\$( |$)/;

export interface RowRange {
  /** The first row, counted from the top of the screen. It is negative if it has scrolled out. */
  start: number;
  /** The row after the last. */
  end: number;
  /** The width of the widest table, or 0. */
  tableColumns: number;
}

/** Returns the rows of the last `count` commands and their output. `withPrompt` adds the prompt below them. */
export function lastCommandRows(buffer: IBuffer, count: number, withPrompt: boolean): RowRange {
  const { baseY, cursorY } = buffer;
  const [cursorLine, ...earlierLines] = linesUpFrom(buffer, baseY + cursorY);
  // The cursor's line belongs to a command that is still printing, unless it is empty or a prompt.
  const isOutput = count > 0 && cursorLine!.text !== '' && !PROMPT.test(cursorLine!.text);
  let end = withPrompt || isOutput ? baseY + cursorY + 1 : cursorLine!.row;
  // Includes text below the cursor, because a progress display or the editing of a long line moves the cursor up.
  if (withPrompt || isOutput)
    for (let row = end; row < buffer.length; row++) if (buffer.getLine(row)?.translateToString(true)) end = row + 1;
  const promptLines = earlierLines.filter(({ text }) => PROMPT.test(text));
  // The output is so long that its prompt was not found, so everything is shown.
  const hasLostPrompt = count > 0 && promptLines.length === 0 && baseY > 0;
  const start = hasLostPrompt ? 0 : (promptLines.slice(0, count).at(-1) ?? cursorLine!).row;
  const table = new TableWidth();
  for (const { row, text } of earlierLines.toReversed()) if (row >= start) table.read(`${text}\n`);
  return { start: start - baseY, end: end - baseY, tableColumns: table.columns };
}

/** Longer output fills any screen, so its beginning does not matter. */
const MAX_LINES = 200;

/** Joins wrapped rows into lines, and returns the newest first. */
function linesUpFrom(buffer: IBuffer, last: number): { row: number; text: string }[] {
  const lines = [];
  let text = '';
  for (let row = last; row >= 0 && lines.length < MAX_LINES; row--) {
    const line = buffer.getLine(row)!;
    text = line.translateToString(true) + text;
    if (line.isWrapped && row > 0) continue;
    lines.push({ row, text });
    text = '';
  }
  return lines;
}
