/** Sends text that is typed outside any text field to the terminal, so that a command never acts as a row of shortcuts. */
import { showTerminal } from '../state/dock.ts';
import { isComparisonFrame } from '../state/is-comparison-frame.ts';
import { requestTerminalFocus, sendTyped } from '../state/terminal-sessions.ts';
import { shownTerminal } from './effects.ts';

/** These continue a command, but do not begin one. */
const CONTINUING_KEYS: Readonly<Record<string, string>> = { ' ': ' ', Enter: '\r', Backspace: '\x7f' };

/** A command has begun, and the terminal, which may still be loading, has not taken the focus yet. */
let isHandingOver = false;

/** Presentation mode and most embedded pages have no terminal. A comparison's frame uses that of the outer page. */
export const hasTerminal = (): boolean => isComparisonFrame() || document.getElementById('terminal') !== null;

/** Returns true if the key was text. */
export function typeIntoTerminal(event: KeyboardEvent): boolean {
  const { key } = event;
  const text = key.length === 1 && key !== ' ' ? key : isHandingOver ? CONTINUING_KEYS[key] : undefined;
  if (text === undefined) return false;
  const editor = document.querySelector<HTMLElement>('#terminal .cm-content');
  if (editor?.checkVisibility()) {
    // The browser delivers the character to the element that has the focus by then.
    editor.focus();
    return true;
  }
  event.preventDefault();
  if (isComparisonFrame()) {
    window.parent.focus();
    window.parent.document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
    return true;
  }
  if (!isHandingOver) handOver();
  sendTyped(shownTerminal(), text);
  return true;
}

function handOver(): void {
  isHandingOver = true;
  const listening = new AbortController();
  const end = (): void => {
    isHandingOver = false;
    listening.abort();
  };
  if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
  for (const type of ['focusin', 'pointerdown'])
    addEventListener(type, end, { capture: true, signal: listening.signal });
  showTerminal();
  requestTerminalFocus();
}
