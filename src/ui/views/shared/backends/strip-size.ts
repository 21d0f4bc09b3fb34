/** Returns true if a `BackendStrip` of this width in pixels needs a separate line for its title. */
export const isNarrowStrip = (width: number): boolean => width < 520;

export const stripHeight = (width: number): number => (isNarrowStrip(width) ? 64 : 40);
