// Groups code into chunks. For a lesson, the bundler would make about eighty, and each request costs a
// slow computer's main thread several milliseconds.
import { resolve } from 'node:path';
import { normalizePath } from 'vite';

/** @typedef {{ getModuleInfo(id: string): { importedIds: string[], dynamicallyImportedIds: string[] } | null }} Graph */
/** @typedef {{ debugName: string, name(id: string, graph: Graph): string | null }} Group */

/**
 * Returns these files and everything that they import statically.
 * @type {(graph: Graph, ...files: string[]) => Set<string>}
 */
function importsOf(graph, ...files) {
  const found = new Set(files.map((file) => normalizePath(resolve(import.meta.dirname, '../../..', file))));
  for (const one of found) if (!graph.getModuleInfo(one)) throw new Error(`the build has no module ${one}`);
  for (const one of found) for (const needed of graph.getModuleInfo(one)?.importedIds ?? []) found.add(needed);
  return found;
}

/** @type {(name: string, find: (graph: Graph) => Iterable<string>) => Group} */
function group(name, find) {
  /** @type {Set<string> | undefined} */
  let members;
  return {
    debugName: name,
    name(id, graph) {
      members ??= new Set(find(graph));
      return members.has(id) ? name : null;
    },
  };
}

/**
 * A chunk of source files and their static imports.
 * @type {(name: string, ...files: string[]) => Group}
 */
export const chunkOf = (name, ...files) => group(name, (graph) => importsOf(graph, ...files));

export const PAGE = 'src/ui/app/main.tsx';

const UPPER_LAYERS = /\/src\/ui\/(app|features|player|views)\/|\.css$/;

/** @type {(name: string, isMember: (id: string) => boolean) => Group} */
const partOfPage = (name, isMember) => group(name, (graph) => [...importsOf(graph, PAGE)].filter(isMember));

/**
 * The code for the first picture. `boot.ts` runs at once. The browser compiles a file only when all of it has arrived,
 * so the rest is three chunks, of which the first two are compiled while the last is still on its way.
 */
export const initialChunks = [
  chunkOf('first', 'src/ui/app/boot.ts'),
  partOfPage('libraries', (id) => id.includes('/node_modules/')),
  partOfPage('lower-layers', (id) => !UPPER_LAYERS.test(id)),
  { name: 'page', tags: ['$initial'] },
];

export const LESSON = ['src/ui/player/play/lesson-activity.ts', 'src/ui/app/lesson-column.tsx'];
/** Followed by its id, this names the module of a course's lesson. */
export const LESSON_MODULE = 'course:lessons/';
export const TERMINAL = ['src/ui/features/terminal/terminal-body.tsx', 'src/ui/features/terminal/xterm-view.ts'];
export const TALK = ['src/ui/features/presenting/presenter.tsx', 'src/ui/features/presenting/scene-band.tsx'];
const SHEET = ['src/ui/player/sheet/sheet-activity.ts', 'src/ui/app/sheet-column.tsx'];
/** Every visit loads these right after its first paint. */
const AFTER_PAINT = [
  'src/ui/actions/perform.ts',
  'src/ui/app/open/page-drops.ts',
  'src/ui/app/silent-worker.tsx',
  'src/ui/features/caption/story-parts.ts',
  'src/ui/features/sharing/asciicast/record-cast.ts',
  'src/ui/state/heartbeats.ts',
];
/** The same holds for this, but it has its own chunk, and its own notice if that fails. */
const OVERLAYS = 'src/ui/views/shared/tools/view-overlays.tsx';
const PLAYER = /\/src\/ui\/player\/(?!controls|search)/;

/**
 * Returns the code that the page can load without the lesson player.
 * @type {(graph: Graph) => Set<string>}
 */
function freePlay(graph) {
  const found = importsOf(graph, PAGE);
  for (const one of found)
    for (const lazy of graph.getModuleInfo(one)?.dynamicallyImportedIds ?? []) {
      const part = [...importsOf(graph, lazy)];
      if (!part.some((id) => PLAYER.test(id))) for (const id of part) found.add(id);
    }
  return found;
}

/** @type {(some: Set<string>, others: Set<string>) => string[]} */
const inBoth = (some, others) => [...some].filter((id) => others.has(id));

/** A module goes into the first chunk that names it, so that free play, talks and lab sheets load none of the course. */
export const activityChunks = [
  group('basics', (graph) =>
    inBoth(importsOf(graph, ...LESSON, ...TALK), importsOf(graph, ...AFTER_PAINT, OVERLAYS, ...TERMINAL)),
  ),
  chunkOf('after-paint', ...AFTER_PAINT),
  group('common', (graph) => inBoth(importsOf(graph, ...LESSON, ...TALK), freePlay(graph))),
  group('player', (graph) => inBoth(importsOf(graph, ...LESSON), importsOf(graph, ...TALK))),
  group('reader', (graph) => inBoth(importsOf(graph, ...LESSON, ...TALK), importsOf(graph, ...SHEET))),
  chunkOf('lesson-activity', ...LESSON),
  chunkOf('presenter', ...TALK),
];
