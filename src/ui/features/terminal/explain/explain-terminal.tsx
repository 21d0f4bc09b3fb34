/** Lays the explanations over a terminal. They add nothing to its text, which stays what the commands have printed. */
import type { Terminal } from '@xterm/xterm';
import { createRoot } from 'react-dom/client';
import { RepairOffer } from './repair-offer.tsx';
import { screenOf } from './screen-lines.ts';
import { WordMeanings } from './word-meanings.tsx';

/** Returns a function that removes them. */
export function explainTerminal(terminal: Terminal, host: string): () => void {
  const layer = screenOf(terminal).appendChild(document.createElement('div'));
  layer.className = 'pointer-events-none absolute inset-0 z-10 overflow-clip';
  const root = createRoot(layer);
  root.render(
    <>
      <RepairOffer terminal={terminal} host={host} />
      <WordMeanings terminal={terminal} host={host} />
    </>,
  );
  // A terminal is disposed of while the page's own root renders, and React unmounts no other root during that.
  return () => queueMicrotask(() => root.unmount());
}
