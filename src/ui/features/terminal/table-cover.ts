/** Lays a shortened table over a projector's terminal. The terminal keeps the whole one, for selecting and scrolling. */
import type { Terminal } from '@xterm/xterm';
import type { LastOutput } from './last-commands.ts';
import { shortenTables } from './shorten-tables.ts';

/** Returns a function that covers this output for a width of so many columns, or uncovers the terminal. */
export function coverTables(
  terminal: Terminal,
  screen: HTMLElement,
): (output: LastOutput | null, columns: number) => void {
  const cover = screen.appendChild(document.createElement('pre'));
  cover.className = 'pointer-events-none absolute inset-x-0 z-10 overflow-hidden bg-terminal';
  cover.ariaHidden = 'true';
  cover.dataset.shortenedTable = '';
  return (output, columns) => {
    const { active } = terminal.buffer;
    const { start = 0, end = 0 } = output ?? {};
    const rowAt = (index: number): string =>
      active.getLine(active.baseY + start + index)?.translateToString(true) ?? '';
    const rows = Array.from({ length: end - start }, (_, index) => rowAt(index).trimEnd());
    const rowHeight = screen.offsetHeight / terminal.rows;
    cover.textContent = shortenTables(rows, columns).join('\n');
    Object.assign(cover.style, {
      top: `${(active.baseY + start - active.viewportY) * rowHeight}px`,
      fontSize: `${terminal.options.fontSize}px`,
      lineHeight: `${rowHeight}px`,
      color: terminal.options.theme?.foreground,
    });
  };
}
