/** Stores the preview of what a typed command would do, and the terminals that offer one. */
import { create } from 'zustand';
import type { Preview } from '../../protocol/preview.ts';
import { onCommandRun, onMessage } from './worker-client.ts';

interface Previews {
  preview: Preview | null;
  /** The hosts that have a destructive command at their prompt. */
  destructive: ReadonlySet<string>;
}

export const usePreview = create<Previews>()(() => ({ preview: null, destructive: new Set() }));

export function startPreviews(): void {
  onCommandRun(clearPreview);
  onMessage('preview', ({ preview }) => usePreview.setState({ preview }));
  onMessage('terminal-line', (message) => {
    const destructive = new Set(usePreview.getState().destructive);
    if (message.isDestructive) destructive.add(message.host);
    else destructive.delete(message.host);
    usePreview.setState({ destructive });
  });
}

/** Closes the preview. Returns true if there was one. */
export function clearPreview(): boolean {
  if (usePreview.getState().preview === null) return false;
  usePreview.setState({ preview: null });
  return true;
}

/** Resets the state for another cluster. */
export function forgetPreviews(): void {
  usePreview.setState({ preview: null, destructive: new Set() });
}
