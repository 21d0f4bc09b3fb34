/** Loads the code that explains a terminal's words once the terminal is used, so that the prompt does not wait for it. */
import type { Terminal } from '@xterm/xterm';
import { retrying } from '../../../lib/retry.ts';
import { onCommandRun } from '../../state/worker-client.ts';

/** Returns a function that stops it. */
export function explainOnDemand(terminal: Terminal, host: string): () => void {
  const waiting = new AbortController();
  let isStopped = false;
  let stopExplaining: (() => void) | undefined;
  const load = async (): Promise<void> => {
    if (waiting.signal.aborted) return;
    waiting.abort();
    const { explainTerminal } = await retrying(() => import('./explain/explain-terminal.tsx'));
    if (!isStopped) stopExplaining = explainTerminal(terminal, host);
  };
  for (const type of ['keydown', 'pointermove', 'pointerdown'])
    terminal.element?.addEventListener(type, load, { signal: waiting.signal, capture: true });
  const stopWaiting = onCommandRun(load);
  return () => {
    isStopped = true;
    waiting.abort();
    stopWaiting();
    stopExplaining?.();
  };
}
