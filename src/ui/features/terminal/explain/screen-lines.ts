/** Reads a terminal's rows as whole lines, and finds the cells that a part of such a line occupies. */
import type { IBuffer, IBufferLine, Terminal } from '@xterm/xterm';
import type { CSSProperties } from 'react';
import type { TextRange } from '../../../../protocol/line-repair.ts';
import { promptPattern } from '../names-in-line.ts';

export interface ScreenLine {
  /** Of a command, what was typed. */
  text: string;
  isCommand: boolean;
  /** For each of its rows, the offset in `text` of the row's first cell. It is negative where that cell is in a prompt. */
  rows: { row: number; offset: number }[];
}

/** Cells of one row. The row counts from the top of the scrollback. */
export interface Cells {
  row: number;
  column: number;
  width: number;
}

const CONTINUATION_PROMPT = '> ';

export const screenOf = (terminal: Terminal): HTMLElement => terminal.element!.querySelector('.xterm-screen')!;

/** Returns the lines from row `first` on. A command that was continued after a backslash is one line. */
export function screenLines(buffer: IBuffer, first = 0): ScreenLine[] {
  const lines: ScreenLine[] = [];
  let isAfterFullRow = false;
  for (let row = Math.max(0, first); row < buffer.length; row++) {
    const cells = buffer.getLine(row)!;
    const text = cells.translateToString(true);
    const last = lines.at(-1);
    // The shell's line editor breaks a long command itself, so xterm does not know that its rows belong together.
    if (last && (cells.isWrapped || (last.isCommand && isAfterFullRow))) {
      last.rows.push({ row, offset: last.text.length });
      last.text += text;
    } else if (last?.isCommand && last.text.endsWith('\\') && text.startsWith(CONTINUATION_PROMPT)) {
      last.rows.push({ row, offset: last.text.length + 1 - CONTINUATION_PROMPT.length });
      last.text += `\n${text.slice(CONTINUATION_PROMPT.length)}`;
    } else {
      const skipped = promptPattern.exec(text)?.[0].length ?? 0;
      lines.push({ text: text.slice(skipped), isCommand: skipped > 0, rows: [{ row, offset: -skipped }] });
    }
    isAfterFullRow = cells.getCell(cells.length - 1)?.getChars() !== '';
  }
  return lines;
}

export function cellsOf(buffer: IBuffer, { rows }: ScreenLine, { from, to }: TextRange): Cells[] {
  return rows.flatMap(({ row, offset }) => {
    const cells = buffer.getLine(row);
    if (!cells) return [];
    const length = cells.translateToString(true).length;
    const [column, end] = [from, to].map((at) => columnAt(cells, Math.min(at - offset, length))) as [number, number];
    return end > column ? { row, column, width: end - column } : [];
  });
}

/** A wide character takes two cells. */
function columnAt(cells: IBufferLine, offset: number): number {
  let column = 0;
  for (let passed = 0; passed < offset;) {
    const cell = cells.getCell(column)!;
    passed += cell.getChars().length || 1;
    column += cell.getWidth() || 1;
  }
  return column;
}

/** Places an element of the explanations' layer over these cells. */
export function placeOver({ cols, rows, buffer }: Terminal, { row, column, width }: Cells): CSSProperties {
  const share = (part: number, whole: number): string => `${(100 * part) / whole}%`;
  return {
    position: 'absolute',
    top: share(row - buffer.active.viewportY, rows),
    height: share(1, rows),
    left: share(column, cols),
    width: share(width, cols),
  };
}
