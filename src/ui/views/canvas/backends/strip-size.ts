/** In a narrow strip, the title has a line of its own. */
export const isNarrowStrip = (width: number): boolean => width < 520;

export const stripHeight = (width: number): number => (isNarrowStrip(width) ? 64 : 40);
