/**
 * Finds the text that is new on a terminal's screen, for screen readers. It compares screens, not output, so a program
 * may redraw its lines in any way and as often as it likes.
 */
import type { IBuffer, IMarker, Terminal } from '@xterm/xterm';

/** Progress bars and spinners, which are not read out. */
const PROGRESS_GRAPHICS = /\[=*> *\]|[\u2800-\u28ff]/g;

/** Text that changes merely because time passes. It is read with its line, but does not make the line new. */
const CLOCKS = [
  // The title of `watch`.
  /(?<=^Every \d.*) \d\d:\d\d:\d\d/,
  // The timer at the end of Compose's lines.
  / \d+\.\ds$/,
  // Ages in Docker's tables.
  /\b(?:less than a|about an?|\d+) \w+(?= ago\b)/gi,
  /(?<=\bUp )(?:Less than a|About an?|\d+) \w+/,
];

const spoken = (line: string): string => line.replace(PROGRESS_GRAPHICS, '').replace(/\s+/g, ' ').trim();
const withoutClocks = (line: string): string => CLOCKS.reduce((text, clock) => text.replace(clock, ''), spoken(line));

interface Screen {
  /** A wrapped line counts as one, so that resizing changes nothing. */
  lines: string[];
  cursorLine?: number;
}

export class ScreenChanges {
  readonly #terminal: Terminal;
  #normal: Screen = { lines: [] };
  /** The lines of a full-screen program, such as `watch`. */
  #alternate: string[] = [];
  /** Follows the first known line into the scrollback. xterm disposes of it when that line is cleared or dropped. */
  #topMarker: IMarker | undefined;

  constructor(terminal: Terminal) {
    this.#terminal = terminal;
    this.take();
  }

  /** Returns the lines that are new since the last call, without the echo of the keys `typed`. */
  take(typed = ''): string[] {
    const { normal, active } = this.#terminal.buffer;
    if (this.#topMarker?.isDisposed) {
      this.#topMarker = undefined;
      this.#normal = { lines: [] };
    }
    const screen = readScreen(normal, this.#topMarker?.line ?? normal.baseY);
    const alternate = active.type === 'alternate' ? readScreen(active, 0).lines : [];
    const changes = [...newText(this.#normal, screen.lines, typed), ...newText({ lines: this.#alternate }, alternate)];
    this.#alternate = alternate;
    // The next comparison starts at the line that is now at the top of the screen.
    if (active.type === 'normal') {
      this.#topMarker?.dispose();
      this.#topMarker = this.#terminal.registerMarker(
        startOfLine(normal, normal.baseY) - normal.baseY - normal.cursorY,
      );
    }
    this.#normal = readScreen(normal, this.#topMarker?.line ?? normal.baseY);
    return changes;
  }

  dispose(): void {
    this.#topMarker?.dispose();
  }
}

/** Returns the lines that `before` lacks. A line that has only moved is not new, but a further copy of it is. */
function newText(before: Screen, lines: readonly string[], typed = ''): string[] {
  const unmatched = before.lines.filter((_, index) => index !== before.cursorLine).map(withoutClocks);
  const changes = lines.map((line, index) => {
    const unfinished = index === before.cursorLine && before.lines[index];
    if (unfinished) return changedPart(unfinished, line, typed);
    const match = unmatched.indexOf(withoutClocks(line));
    if (match < 0) return line;
    unmatched.splice(match, 1);
    return '';
  });
  return changes.map(spoken).filter((text) => text !== '');
}

/** Returns the cursor's line from its first changed word, or nothing if the user has only typed or deleted. */
function changedPart(before: string, line: string, typed: string): string {
  let commonLength = 0;
  while (commonLength < line.length && line[commonLength] === before[commonLength]) commonLength++;
  const changedEnd = line.slice(commonLength);
  const isTyped = typed.includes(changedEnd.trim()) || changedEnd === typed + before.slice(commonLength);
  if (isTyped || before.slice(commonLength).endsWith(changedEnd)) return '';
  return line.slice(line.lastIndexOf(' ', commonLength) + 1);
}

function startOfLine(buffer: IBuffer, row: number): number {
  let start = row;
  while (start > 0 && buffer.getLine(start)?.isWrapped) start--;
  return start;
}

function readScreen(buffer: IBuffer, firstRow: number): Screen {
  const lines: string[] = [];
  let cursorLine = 0;
  for (let y = startOfLine(buffer, firstRow); y < buffer.length; y++) {
    const row = buffer.getLine(y)!;
    const beginning = row.isWrapped ? (lines.pop() ?? '') : '';
    lines.push(beginning + row.translateToString(true));
    if (y === buffer.baseY + buffer.cursorY) cursorLine = lines.length - 1;
  }
  return { lines, cursorLine };
}
