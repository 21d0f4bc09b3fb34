/** What a command that stands at a prompt would do, while it is being looked at; and at which prompts there is such a command. */
import { create } from 'zustand';
import type { Preview } from '../../protocol/preview.ts';
import { onCommandRun, onPreview } from './worker-client.ts';

interface Previews {
  preview: Preview | null;
  /** Hosts at whose prompt a line stands that takes something away. */
  destructive: ReadonlySet<string>;
}

export const usePreview = create<Previews>()(() => ({ preview: null, destructive: new Set() }));

/** Starts to listen; called once. */
export function startPreviews(): void {
  onCommandRun(clearPreview);
  onPreview((message) => {
    if (message.type === 'preview') return usePreview.setState({ preview: message.preview });
    const destructive = new Set(usePreview.getState().destructive);
    if (message.isDestructive) destructive.add(message.host);
    else destructive.delete(message.host);
    usePreview.setState({ destructive });
  });
}

/** Says whether there was one. */
export function clearPreview(): boolean {
  if (usePreview.getState().preview === null) return false;
  usePreview.setState({ preview: null });
  return true;
}

/** Another world. */
export function forgetPreviews(): void {
  usePreview.setState({ preview: null, destructive: new Set() });
}
