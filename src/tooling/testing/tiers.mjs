// A test's tag names its tier, and the tier decides which command runs it (see docs/testing.md).

/** A fast test has no tag. Of two tags, the later one in this list counts. */
export const TAGS = [
  { name: 'medium', description: 'Runs in `npm test`, but not in `npm run test:fast`.' },
  { name: 'slow', description: 'Runs in `npm run test:rest`.' },
  { name: 'long', description: 'Runs in `npm run test:long`.', timeout: 600_000 },
];

/** In Vitest, these tags go on whole files only, so that the other commands need not import such a file. */
export const FILE_TAGS = ['medium', 'slow'];

/** The arguments that select tests by their tags. A browser test is never fast, and is slow if it has no tag. */
export const FILTERS = {
  upToMedium: { unit: ['--tagsFilter=!slow', '--tagsFilter=!long'], browser: ['--grep=@medium'] },
  slow: { unit: ['--tagsFilter=slow', '--tagsFilter=!long'], browser: ['--grep-invert=@medium|@long'] },
  long: { unit: ['--tagsFilter=long'], browser: ['--grep=@long'] },
};

/**
 * Returns the tags of a whole file of unit tests.
 * @type {(source: string) => string[]}
 */
export const fileTagsOf = (source) => source.match(/(?<=^\/\/ @module-tag )\w+/gm) ?? [];

/**
 * Returns false if the file's tags show that none of its tests passes one of Vitest's `--tagsFilter` arguments.
 * Vitest itself would import the file to find that out.
 * @type {(fileTags: readonly string[], filter: string) => boolean}
 */
export function mayPass(fileTags, filter) {
  if (FILE_TAGS.includes(filter)) return fileTags.includes(filter);
  return !fileTags.some((tag) => filter === `!${tag}`);
}
