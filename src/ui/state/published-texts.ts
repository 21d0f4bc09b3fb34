/** The open lesson or lab sheet, if someone else wrote it. What it prints is no private value of this user. */

const sources: (() => unknown)[] = [];

/** Lessons and sheets are in a layer that the sharing code cannot import. `source` returns JSON. */
export function addPublishedSource(source: () => unknown): void {
  sources.push(source);
}

export const publishedTexts = (): unknown[] => sources.map((source) => source());
