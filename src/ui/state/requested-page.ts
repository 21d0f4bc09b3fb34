/** Opens the simulated Browser, and passes it a URL, although its code may not have loaded yet. */
import { create } from 'zustand';
import { useActivity } from './activity/activity.ts';
import { closeTab, showTab, useDock } from './dock.ts';
import { setBrowserInColumn, useWorkspace } from './workspace.ts';

/** The Browser loads the URL and then clears it. */
export const useRequestedPage = create<{ url: string | null }>()(() => ({ url: null }));

export function openPage(url: string): void {
  showBrowser();
  useRequestedPage.setState({ url });
}

export const clearRequestedPage = (): void => useRequestedPage.setState({ url: null });

/** The Browser takes the workspace's column if no guide shares it, and otherwise the dock. */
export function showBrowser(): void {
  const { isOpen, hasColumn } = useWorkspace.getState();
  if (isOpen && hasColumn && useActivity.getState().activity.kind === 'free') showBrowserInColumn();
  else showTab('browser');
}

export function showBrowserInColumn(): void {
  if (useDock.getState().tab === 'browser') closeTab();
  setBrowserInColumn(true);
}

// A page that was shown twice would also make its calls twice.
useDock.subscribe(({ tab }, before) => tab === 'browser' && before.tab !== tab && setBrowserInColumn(false));
