/** Tells from a project's files which packages its programs may load. */
import { packageOf } from '../../images/node/dependencies/places.ts';
import { parseJson } from '../../lib/parse-json.ts';
import { type Fields, fieldsOf } from '../../protocol/fields-of.ts';

export type Texts = Readonly<Record<string, string>>;

const CODE = /\.[cm]?[jt]s$/;
const FOR_DEVELOPMENT = /(^|\/)(tests?|__tests__|e2e)\/|\.(test|spec)\.\w+$|^[^/]*\.config\.\w+$|(^|\/)\./;
const QUOTED_NAME = /(?<=['"`])@?\w[\w./-]*(?=['"`])/g;
const PRELOADED_NAME = /(?<=(?:\s-r|--require|--import)[ =])@?\w[\w./-]*/g;
const BUNDLER = /\b(react-scripts|vite|vue-cli-service|ng|next|nuxt)\b/;
const FOR_BROWSER = /^(src|client|public)\/(?!.*(server|backend))/;

export const readManifest = (text: string): Fields => fieldsOf(parseJson(text.replace(/^\ufeff/, '')));

/** Returns the ranges of the packages that these fields of a `package.json` list. */
export const rangesIn = (manifest: Fields, ...fields: string[]): Texts =>
  Object.fromEntries(
    fields.flatMap((field) => Object.entries(fieldsOf(manifest[field])).map(([name, range]) => [name, String(range)])),
  );

export const listedIn = (manifest: Fields): Texts =>
  rangesIn(manifest, 'devDependencies', 'optionalDependencies', 'dependencies');

export interface NodeProject {
  /** Empty, or with a slash at its end. */
  folder: string;
  ranges: Texts;
  /** The packages that it lists, and those that its code names without that, the most needed first. */
  candidates: { name: string; isNamed: boolean; isForDevelopment: boolean }[];
}

/** Returns a project for each `package.json`. */
export function nodeProjectsIn(files: Texts): NodeProject[] {
  return Object.entries(files).flatMap(([path, text]) => {
    if (!/(^|\/)package\.json$/.test(path)) return [];
    const folder = path.slice(0, -'package.json'.length);
    const manifest = readManifest(text);
    const scripts = Object.values(fieldsOf(manifest.scripts)).join('\n');
    const isFrontEnd = BUNDLER.test(scripts);
    const sources = Object.keys(files).filter(
      (key) => key.startsWith(folder) && CODE.test(key) && !(isFrontEnd && FOR_BROWSER.test(key.slice(folder.length))),
    );
    const namedIn = (keys: string[]): Set<string> =>
      new Set(
        [...keys.flatMap((key) => files[key]!.match(QUOTED_NAME) ?? []), ...(scripts.match(PRELOADED_NAME) ?? [])].map(
          packageOf,
        ),
      );
    const named = namedIn(sources);
    const namedByProgram = namedIn(sources.filter((key) => !FOR_DEVELOPMENT.test(key.slice(folder.length))));
    const ranges = listedIn(manifest);
    // A front end lists the packages of the browser beside those of its server.
    const needed = isFrontEnd ? {} : rangesIn(manifest, 'optionalDependencies', 'dependencies');
    const candidates = [...new Set([...Object.keys(needed), ...Object.keys(ranges), ...namedByProgram])].map((name) => {
      const isForDevelopment = !Object.hasOwn(needed, name);
      return { name, isForDevelopment, isNamed: (isForDevelopment ? namedByProgram : named).has(name) };
    });
    return { folder, ranges, candidates };
  });
}
