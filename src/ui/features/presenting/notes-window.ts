/** Opens and closes the second window, into which the speaker notes are rendered. */
import { t } from '@lingui/core/macro';
import { create } from 'zustand';
import { onClickerKey } from '../../actions/clicker.ts';
import { onPresenterKey } from './presenter-state.ts';

export const useNotesWindow = create<{ notes: Window | null }>()(() => ({ notes: null }));

/** Returns false if the browser has blocked the window. */
export function openNotes(): boolean {
  const notes = window.open('', 'swarmscope-notes', 'width=560,height=640');
  if (notes) prepareWindow(notes);
  useNotesWindow.setState({ notes });
  return notes !== null;
}

export function closeNotes(): void {
  useNotesWindow.getState().notes?.close();
  useNotesWindow.setState({ notes: null });
}

/** Gives the notes window the page's styles, theme and keys. */
function prepareWindow(notesWindow: Window): void {
  const { document: notesDocument } = notesWindow;
  notesDocument.title = t`Swarmscope: speaker notes`;
  notesDocument.head.replaceChildren(
    ...[...document.querySelectorAll('link[rel="stylesheet"], style')].map((style) => {
      const copy = notesDocument.importNode(style, true);
      if (style instanceof HTMLLinkElement) (copy as HTMLLinkElement).href = style.href;
      return copy;
    }),
  );
  notesDocument.documentElement.dataset.theme = document.documentElement.dataset.theme;
  notesDocument.body.replaceChildren();
  notesWindow.addEventListener('keydown', onClickerKey, true);
  notesWindow.addEventListener('keydown', onPresenterKey, true);
  notesWindow.addEventListener('pagehide', () => useNotesWindow.setState({ notes: null }));
}
