/** The height of the terminal panel in the desktop layout. */

export type TerminalContent = 'folded' | 'at rest' | 'in use' | 'browser' | 'editor';

/** Below this height, the timeline and the terminal take turns. */
export const SHORT_WINDOW = 820;

const HEADER = 32;

/** Returns pixels. A height that the user has `chosen` replaces the one at rest, and is the least of the others. */
export function terminalHeight(content: TerminalContent, windowHeight: number, chosen: number | null): number {
  if (content === 'folded') return HEADER;
  const atRest = chosen ?? Math.max(92, Math.round(windowHeight * 0.2 - 20));
  const wanted = {
    'at rest': atRest,
    'in use': Math.max(214, windowHeight * 0.32),
    browser: Math.max(290, windowHeight * 0.38),
    editor: Math.max(340, windowHeight * 0.5),
  }[content];
  return Math.round(Math.min(Math.max(atRest, wanted), windowHeight * 0.65));
}
