/** Turns keys into a terminal's text. The HTML inlines this, so it imports nothing. */

/** These keys continue a command, but do not begin one. */
export const CONTINUING_KEYS: Readonly<Record<string, string>> = { ' ': ' ', Enter: '\r', Backspace: '\x7f' };

export const beginsText = (key: string): boolean => key.length === 1 && key !== ' ';

/**
 * Returns true if no modifier is held, or only AltGr, which Windows reports as Ctrl+Alt. Firefox on a Mac reports
 * Option as AltGr too, but without Ctrl, and there it is the Alt of the shortcuts.
 */
export const isUnmodified = (event: KeyboardEvent): boolean =>
  (event.ctrlKey && event.getModifierState('AltGraph')) || !(event.ctrlKey || event.metaKey || event.altKey);

/** Returns what a key adds to text that waits for its terminal, or undefined if it is no part of a command. */
export function waitingTextOf(event: KeyboardEvent, hasBegun: boolean): string | undefined {
  if (!isUnmodified(event)) return undefined;
  if (beginsText(event.key)) return event.key;
  return hasBegun ? CONTINUING_KEYS[event.key] : undefined;
}
