/** Decides how much of the picture's width the sidebar takes. Its content has no say, so that it never moves a node. */

export interface SidebarWidth {
  /** Includes the margin. */
  width: number;
  margin: number;
}

export function sidebarWidth(pictureWidth: number): SidebarWidth {
  if (pictureWidth >= 1700) return { width: 264, margin: 20 };
  return pictureWidth >= 1200 ? { width: 228, margin: 20 } : { width: 208, margin: 8 };
}
