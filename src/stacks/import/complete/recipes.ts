/** Finds the ways to build an image from a folder: its Dockerfiles, and drafts for the Node.js programs without one. */
import { nameOf } from '../../../shell/os/paths.ts';
import { copiedSources, hasSource } from '../deploy/copied-sources.ts';
import { filesBelow, firstDockerfile, knownPorts, manifestOf } from '../deploy/first-files.ts';
import type { Files } from '../project-files.ts';
import { isDockerfile, isDockerfileName, isManifest } from '../project-marks.ts';

export interface Recipe {
  dockerfile: string;
  /** The build's context, as the beginning of its files' keys: empty, or with a slash at the end. */
  prefix: string;
  /** The Dockerfile's text, if the folder lacks it. */
  draft?: string;
  /** The name in its `package.json`, or empty. */
  packageName: string;
  ports: number[];
}

const MOST_RECIPES = 100;

export const prefixOfKey = (key: string): string => key.replace(/[^/]*$/, '');

/** The likeliest come first: a plain `Dockerfile` or one for production, near the top. */
export function recipesIn(files: Files): Recipe[] {
  const keys = [...files.keys()];
  const recipe = (dockerfile: string, prefix: string, draft?: string): Recipe => {
    const own = filesBelow(files, prefix);
    const ports = knownPorts(draft ?? files.get(dockerfile)!, own);
    return { dockerfile, prefix, ...(draft && { draft }), packageName: String(manifestOf(own).name ?? ''), ports };
  };
  const written = keys
    .filter((key) => isDockerfile(key, files.get(key)!))
    .sort((a, b) => rank(a) - rank(b))
    .slice(0, MOST_RECIPES)
    .map((key) => recipe(key, contextFor(key, files)));
  const drafted = [...new Set(['', ...keys.filter(isManifest).map(prefixOfKey)])]
    .filter((prefix) => !files.has(`${prefix}Dockerfile`) && !written.some((one) => one.prefix === prefix))
    .slice(0, MOST_RECIPES)
    .flatMap((prefix) => {
      const draft = firstDockerfile(filesBelow(files, prefix));
      return draft ? recipe(`${prefix}Dockerfile`, prefix, draft) : [];
    });
  return [...written, ...drafted];
}

function rank(key: string): number {
  const name = nameOf(key).toLowerCase();
  const variant = /prod/.test(name) ? 0 : name === 'dockerfile' ? 1 : /dev|test|debug|local|\d/.test(name) ? 3 : 2;
  return variant * 100 + key.split('/').length;
}

/** Returns the folder that has most of what the Dockerfile copies: its own, one above it, or else any other. */
function contextFor(dockerfile: string, files: Files): string {
  const sources = copiedSources(files.get(dockerfile)!).filter((source) => source !== '');
  const parts = prefixOfKey(dockerfile).match(/[^/]+\//g) ?? [];
  const above = [...parts.map((_, at) => parts.slice(0, parts.length - at).join('')), ''];
  const count = (prefix: string): number => sources.filter((source) => hasSource(files, prefix + source)).length;
  // `COPY . .` fits anywhere, but a folder that holds only Dockerfiles is not meant.
  const hasOthers = (prefix: string): boolean =>
    [...filesBelow(files, prefix).keys()].some((key) => !isDockerfileName(key));
  const best = (prefixes: string[]): string => prefixes.reduce((a, b) => (count(b) > count(a) ? b : a));
  const nearest = best([...above.filter(hasOthers), '']);
  if (sources.length === 0 || count(nearest) > 0) return nearest;
  // `backend.Dockerfile` may be meant for the folder `backend`.
  const words = nameOf(dockerfile).toLowerCase().split(/[._-]/);
  const namesakes = [...new Set([...files.keys()].map(prefixOfKey))].filter((prefix) =>
    words.includes(nameOf(prefix.slice(0, -1)).toLowerCase()),
  );
  return best([nearest, ...namesakes]);
}
