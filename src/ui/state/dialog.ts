/** The dialog that is open. There is at most one. */
import { create } from 'zustand';

export type DialogId =
  | 'help'
  | 'starts'
  | 'import'
  | 'palette'
  | 'share'
  | 'cast'
  | 'lessons'
  | 'puzzles'
  | 'teach'
  | 'assignment-link'
  | 'glossary'
  | 'review'
  | 'homework'
  | 'class-results'
  | 'compare'
  | 'assumptions';

export const useDialog = create<{ dialog: DialogId | null }>()(() => ({ dialog: null }));

export const openDialog = (dialog: DialogId): void => useDialog.setState({ dialog });

export const closeDialog = (): void => useDialog.setState({ dialog: null });
