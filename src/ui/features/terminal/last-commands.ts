/** Finds the latest commands in a terminal by their prompts, so that the page can pin them and show their output. */
import type { IBuffer } from '@xterm/xterm';
import { TableWidth } from './table-width.ts';

/** Matches a shell prompt, such as `docker@node1:~$ `, and captures its host. */
const PROMPT = /^[\w-]+@([\w.-]+):[~/][^$]*\$(?: |$)/;
/** Matches a line of a display that Docker or Compose redraws in place. */
const PROGRESS = /^(overall progress|job progress|\[\+\] )/;
/** Matches a command whose output is a report of its work, of which only the end is news. */
const REPORTING = /^(sudo )?(docker (image )?(build|pull|push)|docker-machine create) /;
/** Matches the last line of a pull, such as the one with which `docker run` begins. */
const PULLED = /^Status: (Downloaded|Image is up)/;
/** Matches a command that prints a document, which is read from its top. */
const DOCUMENT = /^(sudo )?(cat|curl|docker (\S+ )?(inspect|info|version|help))( |$)| --help$/;
/** Longer output fills any screen, so its beginning does not matter. */
const MAX_LINES = 300;

/** Rows count from the top of the scrollback. */
interface Line {
  row: number;
  text: string;
  /** It reaches the right edge. */
  isFull: boolean;
}

export interface EnteredCommand {
  host: string;
  text: string;
}

/** Rows count from the top of the screen, and are negative if they have scrolled out. */
export interface LastOutput {
  /** Null if there is none, and undefined if it lies beyond the lines that were searched. */
  command: (EnteredCommand & { row: number }) | null | undefined;
  /** The first row of the output, and the row after its last. */
  start: number;
  end: number;
  /** The row after the prompt below the output. It equals `end` while the command runs. */
  promptEnd: number;
  /** The next command has been begun. */
  hasInput: boolean;
  /** A `progress` display is redrawn in place, and a `report` goes on at its end. A `document` has a beginning. */
  kind: 'progress' | 'report' | 'document' | 'other';
  /** The row from which the output is worth reading: after a pull, or the id above a progress display. */
  gist: number;
  /** The width of the widest table, or 0. */
  tableColumns: number;
}

/** Describes the output from the last `count` commands on, and `command` is the first. `known` were run lately. */
export function lastOutput(buffer: IBuffer, count: number, known: readonly string[]): LastOutput {
  const { baseY, cursorY } = buffer;
  // Includes text below the cursor, because a progress display or the editing of a long line moves the cursor up.
  let last = buffer.length - 1;
  while (last > baseY + cursorY && !buffer.getLine(last)?.translateToString(true)) last--;
  const lines = joinEditedRows(linesUpTo(buffer, last), known);
  const lastLine = lines.at(-1)!;
  const isAtPrompt = PROMPT.test(lastLine.text);
  const commands = lines.slice(0, -1).flatMap((_, index) => commandAt(lines, index) ?? []);
  const first = count > 0 ? commands.slice(-count)[0] : null;
  const start = count > 0 ? (first?.outputRow ?? lines[0]!.row) : lastLine.row;
  const output = lines.filter(({ row }) => row >= start);
  const table = new TableWidth();
  for (const { text } of output) table.read(`${text}\n`);
  const end = Math.max(start, isAtPrompt || lastLine.text === '' ? lastLine.row : last + 1);
  const progress = output.find(({ text }) => PROGRESS.test(text));
  const isLost = count > 0 && lines[0]!.row > 0;
  return {
    command: first ? { host: first.host, text: first.text, row: first.row - baseY } : isLost ? undefined : null,
    start: start - baseY,
    end: end - baseY,
    promptEnd: (isAtPrompt ? last + 1 : end) - baseY,
    hasInput: isAtPrompt && lastLine.text.replace(PROMPT, '').trim() !== '',
    kind: kindOf(first?.text ?? '', progress !== undefined),
    gist: ((progress ?? output.findLast(({ text }) => PULLED.test(text)))?.row ?? start) - baseY,
    tableColumns: table.columns,
  };
}

function kindOf(command: string, hasProgress: boolean): LastOutput['kind'] {
  if (hasProgress) return 'progress';
  if (DOCUMENT.test(command) && !/[|;&]/.test(command)) return 'document';
  return REPORTING.test(command) ? 'report' : 'other';
}

/** Returns the command that begins on this line, joined with the lines that continue it after a backslash. */
function commandAt(
  lines: readonly Line[],
  index: number,
): (EnteredCommand & { row: number; outputRow: number }) | null {
  const { row, text: line } = lines[index]!;
  const [prompt, host] = PROMPT.exec(line) ?? [];
  if (!prompt || !host) return null;
  let text = line.slice(prompt.length).trim();
  let next = index + 1;
  for (; text.endsWith('\\') && lines[next]?.text.startsWith('>') && next < lines.length - 1; next++)
    text = `${text.slice(0, -1).trimEnd()} ${lines[next]!.text.slice(1).trim()}`;
  return text === '' || text.endsWith('^C') ? null : { host, text, row, outputRow: lines[next]!.row };
}

/**
 * The shell's line editor breaks a long command itself, so xterm does not know that its rows belong together. They
 * reach the edge unless the terminal has been widened since, and by then the command is known.
 */
function joinEditedRows(lines: readonly Line[], known: readonly string[]): Line[] {
  const joined: Line[] = [];
  for (const line of lines) {
    const before = joined.at(-1);
    const typed = before && PROMPT.test(before.text) ? before.text.replace(PROMPT, '') : '';
    const isBroken = before?.isFull || (line.text !== '' && known.some((one) => one.startsWith(typed + line.text)));
    if (before && typed !== '' && !known.includes(typed) && isBroken)
      joined[joined.length - 1] = { ...line, row: before.row, text: before.text + line.text };
    else joined.push(line);
  }
  return joined;
}

/** Joins wrapped rows into lines, and returns the oldest first. */
function linesUpTo(buffer: IBuffer, last: number): Line[] {
  const lines: Line[] = [];
  let text = '';
  for (let row = last; row >= 0 && lines.length < MAX_LINES; row--) {
    const line = buffer.getLine(row)!;
    text = line.translateToString(true) + text;
    if (line.isWrapped && row > 0) continue;
    lines.push({ row, text, isFull: text.length === line.length });
    text = '';
  }
  return lines.reverse();
}
