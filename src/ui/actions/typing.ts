/**
 * Sends keys that are pressed outside any text field to the terminal, so that typing a command never fires shortcuts.
 * If a dialog or the terminal's editor is open, they go there instead. While their target is still loading, they are
 * buffered (`held-text.ts`) and delivered afterwards.
 */

import { t } from '@lingui/core/macro';
import { flushSync } from 'react-dom';
import { awaitsOverlay } from '../components/early-keys.ts';
import { isPresenting, useActivity } from '../state/activity/activity.ts';
import { showTerminal } from '../state/dock.ts';
import { isComparisonFrame } from '../state/is-comparison-frame.ts';
import { showsReplay } from '../state/opening.ts';
import { openPrompt, useProjectedTerminal } from '../state/projected-terminal.ts';
import { isHeldForSetup } from '../state/setup-hold.ts';
import { printNote, requestTerminalFocus, sendTyped } from '../state/terminal-sessions.ts';
import { isReplacingCluster } from '../state/worker-client.ts';
import { dialogField, dismissDialogs, isDialogOpen } from './dialog-typing.ts';
import { shownTerminal } from './effects.ts';
import { type HoldOutcome, holdText, isHoldingText, mustHoldText } from './held-text.ts';
import { beginsText, CONTINUING_KEYS, isUnmodified, waitingTextOf } from './key-text.ts';

export const TEXT_FIELDS =
  'input:not([type=range], [type=checkbox], [type=radio]), textarea, select, [contenteditable="true"]';
const KEY_CONSUMERS = `:is(${TEXT_FIELDS}):not(dialog [readonly]), [data-editor]`;
/** Buttons that change the cluster. A click leaves the focus on them, and a key must not press them again. */
const CHANGING_BUTTONS = '[data-control="faults"], [data-control="scale"]';
const EDITING_KEYS: Readonly<Record<string, string>> = {
  ArrowUp: '\x1b[A',
  ArrowDown: '\x1b[B',
  ArrowRight: '\x1b[C',
  ArrowLeft: '\x1b[D',
  Home: '\x1b[H',
  End: '\x1b[F',
  Delete: '\x1b[3~',
};
const INTERRUPT = '\x03';

/** Marks a paste as a terminal does, so that its lines wait for Enter. */
const bracketed = (text: string): string => `\x1b[200~${text.replaceAll('\x1b', '')}\x1b[201~`;

/** True if a command has begun, and the terminal, which may still be loading, has not taken the focus yet. */
let isFocusMovingToTerminal = false;
/** True while a click has left the focus on one of `CHANGING_BUTTONS`. */
let isOnChangingButton = false;

/** Returns true if the event comes from within a matching element, also in the window of the speaker notes. */
export const isIn = ({ target }: Event, selector: string): boolean =>
  Boolean((target as Partial<Element> | null)?.closest?.(selector));

/** Listens on the whole page, ahead of menus and shortcuts, until `signal` aborts. */
export function listenToTyping(signal: AbortSignal): void {
  const on = <Type extends keyof WindowEventMap>(type: Type, listener: (event: WindowEventMap[Type]) => void): void =>
    addEventListener(type, listener, { capture: true, signal });
  takeEarlyText();
  on('pointerdown', (event) => {
    isFocusMovingToTerminal = false;
    isOnChangingButton = isIn(event, CHANGING_BUTTONS);
  });
  on('focusin', (event) => {
    isFocusMovingToTerminal &&= !isIn(event, TEXT_FIELDS);
    isOnChangingButton &&= isIn(event, CHANGING_BUTTONS);
  });
  on('keydown', (event) => {
    if (event.key === 'Tab') isFocusMovingToTerminal = isOnChangingButton = false;
    if (event.isComposing || !isTyped(event.key) || awaitsOverlay()) return;
    // A key is blocked, or buffered until something has loaded, or redirected unless a field has the focus.
    if (showsReplay() && isReplacingCluster()) blockKey(event);
    else if (holdKey(event) || (!isIn(event, KEY_CONSUMERS) && redirectKey(event))) event.stopPropagation();
  });
  on('paste', (event) => {
    const text = event.clipboardData?.getData('text');
    // The terminal is still loading, so no element would take the text.
    if (text && isFocusMovingToTerminal && !isReplacingCluster()) return sendOrHold(bracketed(text));
    if (!text || !(isReplacingCluster() || isHeldForSetup()) || !isIn(event, '.xterm')) return;
    event.preventDefault();
    event.stopPropagation();
    holdText(isReplacingCluster() ? text : bracketed(text), deliverHeld);
  });
}

/** Takes what was typed into the loading frame (`app/loading-frame.ts`). */
function takeEarlyText(): void {
  const { dataset } = document.documentElement;
  if (dataset.typed && isTyped(dataset.typed[0]!)) holdText(dataset.typed, deliverHeld);
  delete dataset.typed;
}

/** In a talk, B, S and T are its own keys, and so are digits and punctuation. */
const BEGINS_COMMAND_IN_TALK = /^[ac-ru-z]$/;

/**
 * Returns true if the key would go to a terminal. Most embedded pages have none, and a comparison's frame uses that of
 * the outer page.
 */
export function isTyped(key: string): boolean {
  const { isShown, isTyping } = useProjectedTerminal.getState();
  if (isPresenting()) return isShown && (isTyping || isHoldingText() || BEGINS_COMMAND_IN_TALK.test(key));
  return isComparisonFrame() || document.getElementById('terminal') !== null;
}

/** Opens a projector's prompt at once, because behind a slide its terminal cannot take the focus. */
export function prepareForTyping(): void {
  if (useProjectedTerminal.getState().isShown) flushSync(openPrompt);
}

/** Buffers the key if its terminal or dialog is still loading. Returns true if it did. */
function holdKey(event: KeyboardEvent): boolean {
  if (!mustHoldText() || (isIn(event, KEY_CONSUMERS) && !isIn(event, '.xterm, dialog'))) return false;
  const text = waitingTextOf(event, isHoldingText());
  if (text === undefined) return false;
  event.preventDefault();
  holdText(text, deliverHeld);
  return true;
}

/** Blocks a key while saved work replaces the cluster. The browser's own keys and the Cancel button still work. */
function blockKey(event: KeyboardEvent): void {
  event.stopPropagation();
  const isPress = event.key === 'Enter' || event.key === ' ';
  if (isPress && isIn(event, '[data-opening]')) return;
  if (!holdKey(event) && isPress) event.preventDefault();
}

/** Prints text that was typed during a change of cluster as a note. At a prompt, the next Enter would run it. */
function reportDiscardedText(text: string): void {
  const keys = [...text].reduce(
    (kept, key) => (key === CONTINUING_KEYS.Backspace ? kept.slice(0, -1) : kept + key),
    '',
  );
  const typed = keys.replaceAll(/\p{Cc}+/gu, ' ').trim();
  if (typed === '') return;
  showTerminal();
  printNote(shownTerminal(), t`Not run, because saved work was opening: ${typed}`);
}

/** Types the buffered text once loading has ended: into an open dialog's field, or else into the terminal. */
function deliverHeld(text: string, outcome: HoldOutcome): void {
  if (outcome === 'replayed') return reportDiscardedText(text);
  // The command was meant for another cluster, so it is not run, and the dialog stays to say why.
  if (outcome === 'failed') return sendTyped(shownTerminal(), text.replaceAll('\r', ' '));
  const field = dialogField();
  if (!field) {
    dismissDialogs();
    return forwardToTerminal(text);
  }
  field.focus();
  for (const key of text)
    if (key === CONTINUING_KEYS.Backspace) document.execCommand('delete');
    else if (key !== CONTINUING_KEYS.Enter) document.execCommand('insertText', false, key);
}

/** Sends the key to the terminal, the editor or a dialog's text field. Returns false if it is meant for none. */
function redirectKey(event: KeyboardEvent): boolean {
  const { key, ctrlKey, metaKey, shiftKey, altKey } = event;
  // The space bar pauses time, as it does when nothing has the focus.
  if (isOnChangingButton && key === ' ') blur();
  const isPaste = (ctrlKey || metaKey) && !altKey && key.toLowerCase() === 'v';
  const isInterrupt = ctrlKey && !shiftKey && !altKey && key === 'c' && !getSelection()?.toString();
  const typedText = isUnmodified(event) ? textOf(key) : undefined;
  const text = isInterrupt ? INTERRUPT : typedText;
  if (text === undefined && !isPaste) return false;
  // The browser delivers a character or a paste to the element that has the focus after this handler.
  if (isDialogOpen()) {
    const field = isInterrupt ? undefined : dialogField();
    field?.focus();
    if (field) return true;
    if (isInterrupt || isPaste || !dismissDialogs()) return false;
  }
  const editor = document.querySelector<HTMLElement>(':is(#terminal, [data-program]) .cm-content');
  if (editor?.checkVisibility()) {
    editor.focus();
    // vi must see the key itself, which may be a command and not text.
    if (!editor.dispatchEvent(new KeyboardEvent('keydown', event))) event.preventDefault();
    return true;
  }
  closeOverlay();
  if (isComparisonFrame()) {
    event.preventDefault();
    window.parent.focus();
    window.parent.document.body.dispatchEvent(new KeyboardEvent('keydown', event));
    return true;
  }
  if (text !== undefined) event.preventDefault();
  forwardToTerminal(text);
  return true;
}

function forwardToTerminal(text: string | undefined): void {
  isFocusMovingToTerminal = true;
  blur();
  prepareForTyping();
  showTerminal();
  requestTerminalFocus();
  // A menu holds the focus until it has closed.
  setTimeout(() => isFocusMovingToTerminal && requestTerminalFocus());
  if (text !== undefined) sendOrHold(text);
}

function sendOrHold(text: string): void {
  if (useActivity.getState().hidesCluster || isHeldForSetup()) holdText(text, deliverHeld);
  else sendTyped(shownTerminal(), text);
}

/** Returns what the key sends to the terminal, or undefined if the key stays with the page. */
function textOf(key: string): string | undefined {
  if (beginsText(key)) return key;
  if (isFocusMovingToTerminal) return CONTINUING_KEYS[key] ?? EDITING_KEYS[key];
  return isOnChangingButton && key === 'Enter' ? CONTINUING_KEYS[key] : undefined;
}

function closeOverlay(): void {
  const overlay = document.querySelector('[role="menu"]') ?? document.querySelector('[data-overlay]');
  overlay?.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', bubbles: true, cancelable: true }));
}

function blur(): void {
  if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
}
