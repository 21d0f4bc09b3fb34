/** The messages between an embedded page and the slide deck around it. They are public: see `docs/scripting.md`. */
import type { ClickerDirection } from '../actions/clicker.ts';

export type DeckMessage =
  { swarmscope: 'show' | 'hide' | 'rewind' } | { swarmscope: 'step'; direction: ClickerDirection };

export type EmbedMessage = { swarmscope: 'ready' } | { swarmscope: 'stepped' | 'pass'; direction: ClickerDirection };

/** Parses a deck's message. Returns null for any other, because a page may post unrelated ones to its frames. */
function readDeckMessage(data: unknown): DeckMessage | null {
  if (typeof data !== 'object' || data === null) return null;
  const { swarmscope, direction } = data as Record<string, unknown>;
  if (swarmscope === 'show' || swarmscope === 'hide' || swarmscope === 'rewind') return { swarmscope };
  return swarmscope === 'step' && (direction === 'next' || direction === 'back') ? { swarmscope, direction } : null;
}

/** Posts to a parent of any origin, because the messages carry nothing about the cluster or the user. */
export function sendToParent(message: EmbedMessage): void {
  if (window.parent !== window) window.parent.postMessage(message, '*');
}

/** Listens to the parent window, and to no other, until `signal` aborts. */
export function onDeckMessage(listener: (message: DeckMessage) => void, signal: AbortSignal): void {
  if (window.parent === window) return;
  const receive = ({ source, data }: MessageEvent): void => {
    const message = source === window.parent ? readDeckMessage(data) : null;
    if (message) listener(message);
  };
  addEventListener('message', receive, { signal });
}
