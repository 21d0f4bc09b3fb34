/** Passes a URL to the simulated Browser tab, whose code may not have loaded yet. */
import { create } from 'zustand';
import { showTab } from './dock.ts';

/** The Browser loads the URL and then clears it. */
export const useRequestedPage = create<{ url: string | null }>()(() => ({ url: null }));

export function openPage(url: string): void {
  showTab('browser');
  useRequestedPage.setState({ url });
}

export const clearRequestedPage = (): void => useRequestedPage.setState({ url: null });
