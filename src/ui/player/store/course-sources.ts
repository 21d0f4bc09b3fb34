/** The Markdown of the course, which the build translates (`content/locales/plugin.ts`). */

const sources = import.meta.glob<string>('../../../content/lessons/course/en/*.md', {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** By id. */
export const lessonSources: ReadonlyMap<string, string> = new Map(
  Object.entries(sources).map(([path, text]) => [path.slice(path.lastIndexOf('/') + 1, -'.md'.length), text]),
);
