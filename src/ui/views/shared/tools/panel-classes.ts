/** The class names that the panels floating over a view share. */

export const floatingPanel = 'absolute z-20 rounded-card bg-card text-small text-t1 shadow-overlay';

/** A bar at the bottom of the view. On a phone it covers the caption instead, because the view has no room to spare. */
export const floatingBar = `${floatingPanel} inset-x-0 bottom-2 mx-auto flex w-fit max-w-[calc(100%-16px)] items-center gap-2 px-3 py-1.5 phone:fixed phone:top-24 phone:bottom-auto`;
