/** Stores the layers and controls that a lesson's step hides. `look/hidden-parts.css` hides their elements. */
import { create } from 'zustand';
import type { PagePart } from '../../course/format/page-parts.ts';

interface HiddenParts {
  hidden: readonly PagePart[];
  /** No step of the lesson has anything for the sidebar. */
  isSidebarSpare: boolean;
}

export const useHiddenParts = create<HiddenParts>()(() => ({ hidden: [], isSidebarSpare: false }));

export const hidePageParts = (hidden: readonly PagePart[]): void => useHiddenParts.setState({ hidden });
export const setSidebarSpare = (isSidebarSpare: boolean): void => useHiddenParts.setState({ isSidebarSpare });

useHiddenParts.subscribe(({ hidden }) => {
  document.documentElement.dataset.hidden = hidden.join(' ');
});
