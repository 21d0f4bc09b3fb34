/** Gives each lesson of the course a file of its own, so that its link loads no other. It replaces `course-files.ts`. */
import { basename } from 'node:path';
import type { Plugin } from 'vite';
import { documentsIn, readDocument } from '../../content/locales/documents.ts';
import { importSource } from '../import-source.mjs';
import { LESSON_MODULE } from '../site/chunks.mjs';

/** Browsers read JSON faster than code. */
const literal = (value: unknown): string => `JSON.parse(${JSON.stringify(JSON.stringify(value))})`;

/** `translate` gives the plugin that puts messages into the language. */
export function lessonFiles(language: string, translate: () => Plugin): Plugin {
  const prepared = new Map<string, unknown>();
  const isLesson = { id: new RegExp(`^${LESSON_MODULE}`) };

  async function courseFiles(): Promise<string> {
    const { digestOf, prepareLesson } = await importSource('src/tooling/site/prepare-lesson.ts', translate());
    const digests = documentsIn('src/content/lessons/course').map((file) => {
      const [id, source] = [basename(file, '.md'), readDocument(file, language)];
      prepared.set(LESSON_MODULE + id, prepareLesson(source, id));
      return [id, digestOf(source, id)];
    });
    const loaders = digests.map(([id]) => `'${id}': () => import('${LESSON_MODULE}${id}')`);
    return `export const digests = new Map(${literal(digests)});
      const loaders = { ${loaders.join(', ')} };
      export const fetchLesson = async (id) => (await loaders[id]()).default;`;
  }

  return {
    name: 'lesson-files',
    apply: 'build',
    enforce: 'pre',
    resolveId: { filter: isLesson, handler: (id) => id },
    load: {
      filter: { id: [isLesson.id, /\/ui\/player\/store\/course-files\.ts$/] },
      handler: (id) => (prepared.has(id) ? `export default ${literal(prepared.get(id))};` : courseFiles()),
    },
  };
}
