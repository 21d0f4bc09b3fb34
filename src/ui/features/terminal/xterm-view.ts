/**
 * Wraps xterm.js. Each host gets one instance when its terminal is first shown, and keeps it. The library is 86 KB, so
 * it loads after the first paint.
 */

import { t } from '@lingui/core/macro';
import { Terminal } from '@xterm/xterm';
import { terminalThemeOf } from '../../look/terminal-theme.ts';
import '@xterm/xterm/css/xterm.css';
import type { ObjectRef } from '../../../protocol/events.ts';
import { isPageKeyInTerminal } from '../../actions/keyboard.ts';
import { fontMono } from '../../look/palette.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { lowerTerminal, useDock } from '../../state/dock.ts';
import { loadFonts } from '../../state/fonts.ts';
import { clearPreview } from '../../state/preview-state.ts';
import { stopTyping, useProjectedTerminal } from '../../state/projected-terminal.ts';
import { attachSink, PREVIEW_KEY, resizeTerminal, sendInput, sendTyped } from '../../state/terminal-sessions.ts';
import { useTerminalTextSize } from '../../state/terminal-text-size.ts';
import { acceptDroppedFiles } from './drop-files.ts';
import { explainOnDemand } from './explain-on-demand.ts';
import { fitProjector } from './fit-projector.ts';
import { fitTables } from './fit-tables.ts';
import { followOutput } from './follow-output.ts';
import { refInRow, startMarking } from './marks.ts';
import { linkNames } from './name-links.ts';
import { reportOutputRows } from './output-rows.ts';
import { pinCommand } from './pinned-command.tsx';
import { startScreenReaderMode } from './screen-reader-mode.ts';
import { pinWhenScrolledOut } from './watch-commands.ts';

export interface TerminalView {
  element: HTMLElement;
  fit(): void;
  focus(): void;
  /** Screen reader support is slow, so it is off until the user asks for it. */
  setScreenReaderMode(on: boolean): void;
  dispose(): void;
}

/** Creates a host's terminal in `parent`. It waits for the font, because xterm measures its cells only once. */
export async function createTerminalView(host: string, parent: HTMLElement): Promise<TerminalView> {
  await fontLoaded();
  const isProjected = useProjectedTerminal.getState().isShown;
  const element = document.createElement('div');
  element.className =
    'absolute inset-y-0 right-0 left-4 overflow-x-auto overflow-y-hidden phone:left-2 data-dropping:outline-2 data-dropping:-outline-offset-4 data-dropping:outline-t1';
  parent.append(element);
  const terminal = new Terminal({
    fontFamily: fontMono,
    fontSize: 13,
    lineHeight: 1,
    letterSpacing: 0,
    fontWeight: 400,
    fontWeightBold: 700,
    cursorBlink: false,
    cursorInactiveStyle: 'outline',
    scrollback: 2000,
    theme: terminalThemeOf('dark'),
    minimumContrastRatio: isProjected ? 7 : 4.5,
    // Needed for the decorations that mark the selected object's rows.
    allowProposedApi: true,
  });
  const inner = element.appendChild(document.createElement('div'));
  inner.className = 'h-full';
  terminal.open(inner);
  terminal.textarea?.setAttribute('aria-label', t`Terminal of ${host}. Shift+Escape leaves it.`);
  terminal.attachCustomKeyEventHandler((event) => handlePreviewKey(event, host) && handleTerminalKey(event, terminal));
  terminal.onData((data) => sendTyped(host, data));
  terminal.onResize(({ cols, rows }) => resizeTerminal(host, cols, rows));
  linkNames(terminal, host, watchHover(terminal, element));
  const stops = [...startMarking(terminal, host), explainOnDemand(terminal, host)];
  acceptDroppedFiles(element, host);
  const rows = isProjected ? null : reportOutputRows(terminal, host);
  const sizing = (isProjected ? fitProjector : fitTables)(terminal, element, host);
  stops.push(sizing.stop, useTerminalTextSize.subscribe(sizing.fit));
  if (!isProjected) stops.push(followOutput(terminal, element, host), pinWhenScrolledOut(terminal, host));
  sizing.fit();
  const detach = attachSink(host, { write: sizing.write, markCommand: rows?.markCommand });
  let stopReaderMode: (() => void) | null = null;
  return {
    element,
    fit: sizing.fit,
    focus: () => terminal.focus(),
    setScreenReaderMode: (on) => {
      if (on === (stopReaderMode !== null)) return;
      stopReaderMode?.();
      stopReaderMode = on ? startScreenReaderMode(terminal) : null;
    },
    dispose: () => {
      detach();
      stopReaderMode?.();
      rows?.stop();
      for (const stop of stops) stop();
      pinCommand(host, null);
      // The listeners on the terminal and on its element end with them.
      terminal.dispose();
      element.remove();
    },
  };
}

/**
 * Returns true if xterm should handle the key. Tab completes, so Shift+Escape is the keyboard's way out. Ctrl+V is left
 * to the browser, and so is Ctrl+C while text is selected; without a selection it interrupts.
 */
function handleTerminalKey(event: KeyboardEvent, terminal: Terminal): boolean {
  if (event.type !== 'keydown') return true;
  if (isPageKeyInTerminal(event)) return false;
  if (event.key === 'Escape' && event.shiftKey) {
    document.getElementById('terminal-tabs')?.querySelector('button')?.focus();
    return false;
  }
  if (event.key === 'Escape' && useProjectedTerminal.getState().isTyping) {
    lowerTerminal();
    stopTyping();
    return false;
  }
  if (event.key === 'Escape' && useDock.getState().isRaised) {
    lowerTerminal();
    return false;
  }
  if (!event.ctrlKey || event.altKey || event.metaKey) return true;
  if (event.key.toLowerCase() === 'v') return false;
  if (event.key.toLowerCase() !== 'c' || !terminal.hasSelection()) return true;
  // Clears the selection after the browser has copied it, so that the next Ctrl+C interrupts.
  setTimeout(() => terminal.clearSelection());
  return false;
}

/**
 * Handles the keys of the command preview, and returns true if xterm should get the key. Any key closes a preview;
 * Escape does only that. On a Mac, Option-P types a letter and has to be translated.
 */
function handlePreviewKey(event: KeyboardEvent, host: string): boolean {
  if (event.type !== 'keydown' || ['Alt', 'Control', 'Meta', 'Shift'].includes(event.key)) return true;
  if (event.altKey && event.code === 'KeyP') {
    event.preventDefault();
    sendInput(host, PREVIEW_KEY);
    return false;
  }
  const hasClosedPreview = clearPreview();
  return !(hasClosedPreview && event.key === 'Escape');
}

/** Waits for the mono font, but not for long: a terminal in another font is better than none. */
async function fontLoaded(): Promise<void> {
  await Promise.race([loadFonts(), new Promise<void>((resolve) => setTimeout(resolve, 1500))]);
}

const NO_ROW = -1;

/** Highlights in the view the object whose name is under the pointer, or else the one that the row names. */
function watchHover(terminal: Terminal, element: HTMLElement): (hoveredName: ObjectRef | null) => void {
  let row = NO_ROW;
  let hoveredName: ObjectRef | null = null;
  let reported: ObjectRef | null = null;
  const updateHover = () => {
    const ref = hoveredName ?? (row < 0 ? null : refInRow(terminal, row));
    // Mouse events follow pointer events, so the view may already have set a hover of its own.
    const { hover, setHover } = useCluster.getState();
    if (ref !== null || hover === reported) setHover(ref);
    reported = ref;
  };
  const onMove = (event: MouseEvent) => {
    const screen = element.querySelector('.xterm-screen')?.getBoundingClientRect();
    if (!screen) return;
    const next = Math.floor(((event.clientY - screen.top) / screen.height) * terminal.rows);
    if (next === row) return;
    row = next;
    updateHover();
  };
  const onLeave = () => {
    row = NO_ROW;
    hoveredName = null;
    updateHover();
  };
  element.addEventListener('mousemove', onMove);
  element.addEventListener('pointerleave', onLeave);
  return (ref) => {
    hoveredName = ref;
    updateHover();
  };
}
