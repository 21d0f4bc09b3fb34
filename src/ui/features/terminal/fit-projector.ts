/**
 * Sizes a terminal in Presentation mode. The xterm keeps its full height, because programs lay out their progress for
 * it, and its element shows only the latest commands. A class cannot scroll, so the font shrinks until a table fits.
 */
import { FitAddon } from '@xterm/addon-fit';
import type { Terminal } from '@xterm/xterm';
import { useDock } from '../../state/dock.ts';
import { noteProjectedHeight, projectedFontSize, useProjectedTerminal } from '../../state/projected-terminal.ts';
import { useTerminalTextSize } from '../../state/terminal-text-size.ts';
import { throttled } from '../../state/throttle.ts';
import { onCommandRun } from '../../state/worker-client.ts';
import type { TerminalFit } from './fit-tables.ts';
import { lastCommandRows, type RowRange } from './last-commands.ts';

const MAX_WINDOW_SHARE = 0.42;
/** The font shrinks to this share of the chosen size at most. A table that still does not fit scrolls. */
const MIN_FONT_SCALE = 0.65;
const REFIT_MS = 60;
/** A terminal that has been lowered shows this many of its last rows. */
const LOWERED_ROWS = 2;

export function fitProjector(terminal: Terminal, element: HTMLElement, host: string): TerminalFit {
  const addon = new FitAddon();
  terminal.loadAddon(addon);
  const xtermBox = terminal.element!.parentElement!;
  const screen = xtermBox.querySelector<HTMLElement>('.xterm-screen')!;
  Object.assign(element.style, { overflowY: 'auto', scrollbarWidth: 'none', maxHeight: '100%', height: '0' });

  // `lowerings` counts how often the terminal's panel was lowered. If it differs from this, that has happened since
  // the last command.
  let loweringsAtLastCommand = useDock.getState().lowerings;
  const stopCounting = onCommandRun(() => {
    loweringsAtLastCommand = useDock.getState().lowerings;
  });

  // Returns the rows to show: the commands of a talk's current step on this host, or else the last command.
  const visibleRows = (): RowRange => {
    const { isTyping, stepHosts } = useProjectedTerminal.getState();
    const count = stepHosts?.filter((stepHost) => stepHost === host).length ?? 1;
    const { active } = terminal.buffer;
    if (active.type === 'alternate') return { start: 0, end: terminal.rows, tableColumns: 0 };
    const allRows = lastCommandRows(active, count, isTyping);
    // A talk's step refers to its output, so that stays visible.
    const isLowered = stepHosts === null && loweringsAtLastCommand !== useDock.getState().lowerings;
    return isLowered ? { ...allRows, start: Math.max(allRows.start, allRows.end - LOWERED_ROWS) } : allRows;
  };

  /** Trying sizes is slow, so it is repeated only when one of its inputs has changed. */
  let lastInputs = '';
  const fitFontSize = ({ start, end, tableColumns }: RowRange): void => {
    const preferredSize = Math.round(projectedFontSize() * useTerminalTextSize.getState().projected);
    // The prompt takes a row even where it is not shown.
    const tableRows = tableColumns && Math.max(end, terminal.buffer.active.cursorY + 1) - start;
    const inputs = [preferredSize, tableColumns, tableRows, element.offsetWidth, innerHeight].join();
    if (inputs === lastInputs) return;
    Object.assign(xtermBox.style, { width: '', height: `${Math.round(innerHeight * MAX_WINDOW_SHARE)}px` });
    // The font shrinks by a pixel at a time. At the smallest size, the terminal is widened to the table instead.
    for (let size = preferredSize; ; size--) {
      terminal.options.fontSize = size;
      const available = addon.proposeDimensions();
      if (!available || Number.isNaN(available.cols)) return;
      const isWider = tableColumns > available.cols;
      // Wrapped rows are counted again after the resize.
      const isTaller = tableColumns <= terminal.cols && tableRows > available.rows;
      if ((isWider || isTaller) && size - 1 >= preferredSize * MIN_FONT_SCALE) continue;
      if (isWider) xtermBox.style.width = `${Math.ceil((element.offsetWidth * tableColumns) / available.cols)}px`;
      terminal.resize(Math.max(tableColumns, available.cols), available.rows);
      lastInputs = inputs;
      return;
    }
  };

  const fit = (): void => {
    if (element.offsetParent === null) return;
    fitFontSize(visibleRows());
    const { start, end } = visibleRows();
    const rowHeight = screen.offsetHeight / terminal.rows;
    const top = Math.max(0, start);
    const height = Math.round(Math.max(0, end - top) * rowHeight);
    element.style.height = `${height}px`;
    element.scrollTop = top * rowHeight;
    noteProjectedHeight(height);
  };

  const fitSoon = throttled<unknown>(fit, REFIT_MS);
  terminal.onWriteParsed(fitSoon);
  terminal.onResize(fitSoon);
  // xterm postpones a resize while it is hidden.
  const resizes = new ResizeObserver(fitSoon);
  resizes.observe(screen);
  addEventListener('resize', fitSoon);
  const subscriptions = [useProjectedTerminal.subscribe(fitSoon), useDock.subscribe(fitSoon), stopCounting];
  return {
    fit,
    write: (data) => terminal.write(data),
    stop: () => {
      for (const unsubscribe of subscriptions) unsubscribe();
      resizes.disconnect();
      removeEventListener('resize', fitSoon);
      fitSoon.cancel();
    },
  };
}
