/** Chooses the sidebar's width from the view's width alone, so that its content never moves a node. */

export interface SidebarWidth {
  /** Includes the margin. */
  width: number;
  margin: number;
}

export function sidebarWidth(viewWidth: number): SidebarWidth {
  if (viewWidth >= 1700) return { width: 264, margin: 20 };
  return viewWidth >= 1200 ? { width: 228, margin: 20 } : { width: 208, margin: 8 };
}
