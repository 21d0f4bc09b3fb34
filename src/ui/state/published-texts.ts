/** The open lesson or lab sheet, if someone else wrote it. What it prints is no private value of this user. */

const sources: (() => unknown)[] = [];

/** Lessons and sheets are in a layer that the sharing code cannot import. */
export function addPublishedSource(source: () => unknown): void {
  sources.push(source);
}

/** As JSON, because an incident has functions, which cannot be sent to the worker. */
export const publishedTexts = (): unknown[] => JSON.parse(JSON.stringify(sources.map((source) => source())));
