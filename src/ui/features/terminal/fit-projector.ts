/**
 * Sizes a terminal in Presentation mode. The xterm is taller than its element, which shows only the latest output
 * (`shown-rows.ts`). A class cannot scroll, so the font shrinks until a table fits, and a still wider one is shortened.
 */
import { FitAddon } from '@xterm/addon-fit';
import type { Terminal } from '@xterm/xterm';
import { useDock } from '../../state/dock.ts';
import { useLayers } from '../../state/layers.ts';
import { noteProjectedRows, projectedFontSize, useProjectedTerminal } from '../../state/projected-terminal.ts';
import { useTerminalTextSize } from '../../state/terminal-text-size.ts';
import { throttled } from '../../state/throttle.ts';
import { onCommandRun } from '../../state/worker-client.ts';
import type { TerminalFit } from './fit-tables.ts';
import type { LastOutput } from './last-commands.ts';
import { RESTING_ROWS, shownRows } from './shown-rows.ts';
import { heightForTerminal } from './spare-height.ts';
import { coverTables } from './table-cover.ts';
import { pinLastCommand } from './watch-commands.ts';

/** The xterm's own height. For the top of a longer listing, it is scrolled. */
const SCREEN_ROWS = 48;
/** The font shrinks to these shares of the chosen size at most. A scene marks rows, so its tables are never shortened. */
const MIN_FONT_SCALE = { usual: 0.8, wideInScene: 0.65 } as const;
const REFIT_MS = 60;

export function fitProjector(terminal: Terminal, element: HTMLElement, host: string): TerminalFit {
  const addon = new FitAddon();
  terminal.loadAddon(addon);
  const xtermBox = terminal.element!.parentElement!;
  const screen = xtermBox.querySelector<HTMLElement>('.xterm-screen')!;
  Object.assign(element.style, { overflowY: 'auto', scrollbarWidth: 'none', height: '0' });

  // `lowerings` counts how often the terminal's panel was lowered. If it differs from this, that has happened since
  // the last command.
  let loweringsAtLastCommand = useDock.getState().lowerings;
  const cover = coverTables(terminal, screen);
  /** The speaker has clicked or scrolled the latest output, and so wants its tables whole. */
  let wantsWhole = false;
  let visibleColumns = terminal.cols;
  const stopCounting = onCommandRun(() => {
    wantsWhole = false;
    loweringsAtLastCommand = useDock.getState().lowerings;
  });

  // Returns the output of a talk's current step on this host, or else that of the last command.
  const readOutput = (): LastOutput => {
    const count = useProjectedTerminal.getState().stepHosts?.filter((stepHost) => stepHost === host).length ?? 1;
    const output = pinLastCommand(terminal, host, Number.POSITIVE_INFINITY, count);
    const { active } = terminal.buffer;
    if (active.type === 'normal') return output;
    // A program that has the whole screen, such as `watch`, is shown from its top like a table.
    let end = terminal.rows;
    while (end > 1 && !active.getLine(end - 1)?.translateToString(true)) end--;
    return { command: null, start: 0, gist: 0, end, promptEnd: end, hasInput: false, kind: 'other', tableColumns: 1 };
  };

  /** Trying sizes is slow, so it is repeated only when one of its inputs has changed. */
  let lastInputs = '';
  const fitFontSize = ({ start, promptEnd, tableColumns }: LastOutput, height: number, isScene: boolean): void => {
    const preferredSize = Math.round(projectedFontSize() * useTerminalTextSize.getState().projected);
    const tableRows = tableColumns && promptEnd - start;
    const inputs = [
      preferredSize,
      isScene,
      tableColumns,
      tableRows,
      element.offsetWidth,
      Math.round(height / preferredSize),
    ].join();
    if (inputs === lastInputs) return;
    Object.assign(xtermBox.style, { width: '', height: `${Math.round(height)}px` });
    // The font shrinks by a pixel at a time. At the smallest size, the terminal is widened to the table instead.
    for (let size = preferredSize; ; size--) {
      terminal.options.fontSize = size;
      const available = addon.proposeDimensions();
      if (!available || Number.isNaN(available.cols)) return;
      const isWider = tableColumns > available.cols;
      // Wrapped rows are counted again after the resize.
      const isTaller = tableColumns <= terminal.cols && tableRows > available.rows;
      const scale = (size - 1) / preferredSize;
      const minScale = isWider && isScene ? MIN_FONT_SCALE.wideInScene : MIN_FONT_SCALE.usual;
      if ((isWider || isTaller) && scale >= minScale) continue;
      visibleColumns = available.cols;
      if (isWider) xtermBox.style.width = `${Math.ceil((element.offsetWidth * tableColumns) / available.cols)}px`;
      terminal.resize(Math.max(tableColumns, available.cols), SCREEN_ROWS);
      lastInputs = inputs;
      return;
    }
  };

  const fit = (): void => {
    if (element.offsetParent === null) return;
    const { isTyping, stepHosts } = useProjectedTerminal.getState();
    const output = readOutput();
    // A table is worth more than wires and the tasks' names, and so is what a scene refers to. The page that `curl` prints is not.
    const height = heightForTerminal(element.parentElement!, output.tableColumns === 0 && stepHosts === null);
    fitFontSize(output, height, stepHosts !== null);
    const rowHeight = screen.offsetHeight / terminal.rows;
    const resized = readOutput();
    const { first, count, earlier, more } = shownRows(resized, {
      most: Math.max(stepHosts === null ? RESTING_ROWS : 2, Math.floor(height / rowHeight)),
      isLowered: loweringsAtLastCommand !== useDock.getState().lowerings,
      isScripted: stepHosts !== null && !isTyping,
    });
    element.style.height = `${Math.round(count * rowHeight)}px`;
    element.style.marginTop = earlier > 0 ? `${Math.round(rowHeight)}px` : '';
    terminal.scrollToLine(terminal.buffer.active.baseY + Math.min(0, first));
    element.scrollTop = Math.max(0, first) * rowHeight;
    const isShortened = resized.tableColumns > visibleColumns && stepHosts === null && !wantsWhole;
    cover(isShortened ? resized : null, visibleColumns);
    noteProjectedRows({ height: Math.round((count + Math.sign(earlier + more)) * rowHeight), earlier, more });
  };

  const fitSoon = throttled<unknown>(fit, REFIT_MS);
  const showWhole = (event: Event): void => {
    wantsWhole = true;
    fitSoon(event);
  };
  for (const type of ['pointerdown', 'wheel']) screen.addEventListener(type, showWhole, { passive: true });
  terminal.onWriteParsed(fitSoon);
  terminal.onResize(fitSoon);
  // xterm postpones a resize while it is hidden.
  const resizes = new ResizeObserver(fitSoon);
  resizes.observe(screen);
  addEventListener('resize', fitSoon);
  const subscriptions = [
    ...[useProjectedTerminal, useDock, useLayers].map((store) => store.subscribe(fitSoon)),
    stopCounting,
  ];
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
