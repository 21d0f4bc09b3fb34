/** The layers and controls that a lesson's step hides. `look/hidden-parts.css` hides the elements that are marked with them. */
import { create } from 'zustand';
import type { PagePart } from '../../course/format/page-parts.ts';
import '../look/hidden-parts.css';

export const useHiddenParts = create<{ hidden: readonly PagePart[] }>()(() => ({ hidden: [] }));

useHiddenParts.subscribe(({ hidden }) => {
  document.documentElement.dataset.hidden = hidden.join(' ');
});
