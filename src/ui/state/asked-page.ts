/** Passes a URL to the simulated Browser tab, whose code may not have loaded yet. */
import { create } from 'zustand';
import { showTab } from './dock.ts';

/** The Browser loads the URL and then clears it. */
export const useAskedPage = create<{ url: string | null }>()(() => ({ url: null }));

export function openPage(url: string): void {
  showTab('browser');
  useAskedPage.setState({ url });
}

export const forgetAskedPage = (): void => useAskedPage.setState({ url: null });
