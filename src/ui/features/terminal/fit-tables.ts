/**
 * Sizes a terminal to its element, except that a table is never wrapped: the terminal becomes as wide as the table and
 * scrolls sideways. The next command, or a long line, narrows it again, so that other text wraps at the visible edge.
 */
import { FitAddon } from '@xterm/addon-fit';
import type { Terminal } from '@xterm/xterm';
import { useTerminalTextSize } from '../../state/terminal-text-size.ts';
import { onCommandRun } from '../../state/worker-client.ts';
import { TableWidth } from './table-width.ts';

const FONT_SIZE = 13;

export interface TerminalFit {
  fit(): void;
  write(data: string): void;
  stop(): void;
}

/** `element` scrolls, and contains the terminal's own element. */
export function fitTables(terminal: Terminal, element: HTMLElement, host: string): TerminalFit {
  const addon = new FitAddon();
  terminal.loadAddon(addon);
  const table = new TableWidth();
  let isVisible = true;
  const refit = (): void => {
    const inner = terminal.element?.parentElement;
    if (element.offsetParent === null || !inner) return;
    const { scrollLeft } = element;
    terminal.options.fontSize = Math.round(FONT_SIZE * useTerminalTextSize.getState().docked);
    inner.style.width = '';
    const visible = addon.proposeDimensions();
    if (!visible || Number.isNaN(visible.cols)) return;
    const isWider = table.columns > visible.cols;
    if (isWider) inner.style.width = `${Math.ceil((element.offsetWidth * table.columns) / visible.cols)}px`;
    // A scrollbar may have taken a row.
    const { rows } = addon.proposeDimensions() ?? visible;
    terminal.resize(isWider ? table.columns : visible.cols, isVisible ? rows : terminal.rows);
    element.scrollLeft = scrollLeft;
  };
  // The number of rows changes only while the terminal is visible. Until xterm notices that it is visible again, it
  // scrolls by its old height, which would hide the last rows.
  const visibility = new IntersectionObserver((entries) => {
    isVisible = entries.at(-1)!.isIntersecting;
    refit();
  });
  visibility.observe(element);
  const narrow = (): void => {
    if (table.columns === 0) return;
    table.reset();
    refit();
  };
  // Typing scrolls back to the left, and narrows the terminal once the input nears the visible edge.
  terminal.onData((data) => {
    element.scrollLeft = 0;
    const visibleColumns = (terminal.cols * element.clientWidth) / element.scrollWidth;
    if (terminal.buffer.active.cursorX + data.length >= visibleColumns - 2) narrow();
  });
  const stopNarrowing = onCommandRun((commandHost) => commandHost === host && narrow());
  return {
    fit: refit,
    write: (data) => {
      table.read(data);
      if (table.columns > terminal.cols) refit();
      terminal.write(data);
    },
    stop: () => {
      visibility.disconnect();
      stopNarrowing();
    },
  };
}
