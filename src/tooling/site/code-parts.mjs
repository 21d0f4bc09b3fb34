// Finds the built files of the parts that `ui/app/early-downloads.ts` downloads ahead of their use.
import { LESSON, LESSON_MODULE, PAGE, TALK, TERMINAL } from './chunks.mjs';

/** @typedef {import('rolldown').OutputBundle} Bundle */
/** @typedef {Record<string, string[]>} Parts */

/** Each part consists of these sources and their static imports. The others build on the first. */
const PAGE_PARTS = {
  page: [PAGE],
  lesson: LESSON,
  talk: [...TALK, 'src/ui/app/presentation.tsx'],
  terminal: TERMINAL,
};
const WORKER_PARTS = {
  engine: ['src/worker/worker-session.ts'],
  programs: ['src/images/further-programs.ts'],
  commands: ['src/worker/commands.ts'],
};

/** @type {(bundle: Bundle, sources: string[]) => string[]} */
function filesOf(bundle, sources) {
  const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
  const found = new Set(
    sources.map((source) => {
      const chunk = chunks.find(({ moduleIds }) => moduleIds.some((id) => id.endsWith(`/${source}`)));
      if (!chunk) throw new Error(`the build has no chunk with ${source}`);
      return chunk;
    }),
  );
  for (const { imports } of found) for (const chunk of chunks) if (imports.includes(chunk.fileName)) found.add(chunk);
  // The large files keep the line busy while the small ones wait for their round trips.
  return [...found].sort((a, b) => b.code.length - a.code.length).map(({ fileName }) => `./${fileName}`);
}

/** @type {(bundle: Bundle, parts: Parts) => Parts} */
function locate(bundle, parts) {
  /** @type {Parts} */
  const located = {};
  for (const [name, sources] of Object.entries(parts)) {
    const [first = []] = Object.values(located);
    located[name] = filesOf(bundle, sources).filter((file) => !first.includes(file));
  }
  return located;
}

/**
 * Returns the file of each lesson, by id.
 * @type {(bundle: Bundle) => Record<string, string>}
 */
const lessonsIn = (bundle) =>
  Object.fromEntries(
    Object.values(bundle).flatMap((file) =>
      file.type === 'chunk' && file.facadeModuleId?.startsWith(LESSON_MODULE)
        ? [[file.facadeModuleId.slice(LESSON_MODULE.length), `./${file.fileName}`]]
        : [],
    ),
  );

/**
 * The worker is bundled separately, and `collect` is a plugin for that build. `of` takes the page's bundle.
 * @returns {{ collect: import('vite').Plugin, of(bundle: Bundle): object }}
 */
export function createCodeParts() {
  /** @type {Parts} */
  let ofWorker = {};
  return {
    collect: {
      name: 'code-parts',
      generateBundle(_, bundle) {
        ofWorker = locate(bundle, WORKER_PARTS);
      },
    },
    of: (bundle) => ({ ...locate(bundle, PAGE_PARTS), ...ofWorker, lessons: lessonsIn(bundle) }),
  };
}
