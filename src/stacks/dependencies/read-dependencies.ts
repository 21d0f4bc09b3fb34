/** Reads the packages that a project's programs may load from its `node_modules`. */
import { toBase64 } from '@exodus/bytes/base64.js';
import { archiveHead } from '../../images/node/dependencies/archive.ts';
import { BCRYPT, isCarried, MONGODB, RUNNING_TOOLS } from '../../images/node/dependencies/carried.ts';
import { placesFor } from '../../images/node/dependencies/places.ts';
import { cached } from '../../lib/cached.ts';
import { ownValue } from '../../lib/go-template/own-value.ts';
import { type Dependencies, MAX_DEPENDENCY_BYTES, type Package } from '../../protocol/dependencies.ts';
import { type Fields, fieldsOf } from '../../protocol/fields-of.ts';
import { storedOnce } from './stored-once.ts';
import { type NodeProject, nodeProjectsIn, rangesIn, readManifest, type Texts } from './wanted-packages.ts';

/** A `node_modules`, of which only the needed parts are read. Its paths are relative to it. */
export interface PackageFolder {
  /** The names at its top. */
  names(): Promise<string[]>;
  /** Resolves to null if there is no such file. */
  file(path: string): Promise<Blob | null>;
  /** Lists the files of the package at a place, without the packages that are nested in it. */
  filesOf(place: string): Promise<PackageFile[]>;
}

export interface PackageFile {
  /** Relative to the package. */
  path: string;
  open(): Promise<Blob>;
}

/** Types, maps, documentation, tests, and hidden files such as `.npmrc`. A licence stays. */
const LEFT_OUT =
  /^(docs|tests?|examples?|benchmarks?|coverage)\/|(^|\/)\.|(?<!licen[cs]e[^/]*)\.(md|markdown)$|\.([cm]?ts|tsx|flow|map|tsbuildinfo)$/i;
const NOT_TEXT =
  /\.(node|wasm|exe|dll|so(\.\d+)*|dylib|a|o|bare|png|jpe?g|gif|ico|webp|pdf|woff2?|ttf|otf|eot|t?gz|br|zip)$/i;
/** These load compiled code from elsewhere. */
const USES_NATIVE = /^(sharp|@prisma\/client)$/;
const DRIVER = /^(pg|pg-hstore|mysql2?|mariadb)$/;
/** A range that is a path or a repository. */
const NOT_FROM_REGISTRY = /^(?!npm:).*[:/]/;

interface Found {
  place: string;
  manifest: Fields;
  isOwn: boolean;
}

interface Listed extends Found {
  /** Null for a file that is not text. */
  files: (readonly [path: string, file: Blob | null])[];
  content: Blob;
}

/** Reads each part of one `node_modules` once. */
class TreeReader {
  /** The packages that are kept, by place. */
  readonly kept = new Map<string, Listed>();
  readonly tooLarge = new Set<string>();
  readonly #folder: PackageFolder;
  readonly #manifests = new Map<string, Promise<Fields | null>>();
  readonly #listed = new Map<string, Promise<Listed>>();
  #names: Promise<Set<string>> | undefined;

  constructor(folder: PackageFolder) {
    this.#folder = folder;
  }

  #json(path: string): Promise<Fields | null> {
    return cached(this.#manifests, path, async () => {
      const file = await this.#folder.file(path);
      return file && readManifest(await file.text());
    });
  }

  /** Finds a package as the one at `from` does. */
  async find(name: string, range: string, from = ''): Promise<Found | null> {
    const names = await (this.#names ??= this.#folder.names().then((all) => new Set(all)));
    if (!/^(@\w[\w.-]*\/)?\w[\w.-]*$/.test(name)) return null;
    for (const place of placesFor(name, from).filter((one) => names.has(one.split('/')[0]!))) {
      const manifest = await this.#json(`${place}/package.json`);
      if (!manifest) continue;
      // npm notes the checksum of all that it has taken from a registry.
      const lock = await this.#json('.package-lock.json');
      const isUnlocked = lock !== null && !fieldsOf(fieldsOf(lock.packages)[`node_modules/${place}`]).integrity;
      return { place, manifest, isOwn: isUnlocked || manifest.private === true || NOT_FROM_REGISTRY.test(range) };
    }
    return null;
  }

  /** Lists a package and all that it needs, apart from those that are kept already. */
  async closureOf(root: Found): Promise<Listed[]> {
    const seen = new Set(this.kept.keys());
    const visit = async (found: Found | null): Promise<Listed[]> => {
      if (!found || seen.size === seen.add(found.place).size) return [];
      const needs = Object.entries(needsOf(found.manifest)).map(async ([name, range]) =>
        visit(await this.find(name, range, found.place)),
      );
      return (await Promise.all([cached(this.#listed, found.place, () => this.#list(found)), ...needs])).flat();
    };
    return visit(root);
  }

  async #list(found: Found): Promise<Listed> {
    const { place, manifest } = found;
    const all = isHollow(manifest) ? [] : await this.#folder.filesOf(place);
    const wanted = all.filter(({ path }) => !LEFT_OUT.test(path) && path !== 'package.json');
    const opened = await Promise.all(
      wanted.map(async ({ path, open }) => [path, NOT_TEXT.test(path) ? null : await open()] as const),
    );
    // npm 6 has added fields such as `_where`, with the paths of the user's computer.
    const published = Object.fromEntries(Object.entries(manifest).filter(([key]) => !key.startsWith('_')));
    const files = [...opened, ['package.json', new Blob([JSON.stringify(published)])] as const];
    files.sort(([a], [b]) => (a < b ? -1 : 1));
    const head = archiveHead(files.map(([path, file]) => [path, file?.size ?? null]));
    return { ...found, files, content: new Blob([head, ...files.flatMap(([, file]) => file ?? [])]) };
  }
}

/** Only the name and version matter of a package that never runs here, or is a program for one kind of computer. */
const isHollow = ({ name, cpu }: Fields): boolean =>
  cpu !== undefined || [BCRYPT, MONGODB, USES_NATIVE, /^@types\//].some((names) => names.test(String(name)));

function needsOf(manifest: Fields): Texts {
  if (isHollow(manifest)) return {};
  // The project lists an optional peer itself if it uses it.
  const peers = Object.entries(rangesIn(manifest, 'peerDependencies')).filter(
    ([name]) => fieldsOf(fieldsOf(manifest.peerDependenciesMeta)[name]).optional !== true,
  );
  return { ...Object.fromEntries(peers), ...rangesIn(manifest, 'optionalDependencies', 'dependencies') };
}

const identityOf = ({ name, version }: Fields): { name: string; version: string } => ({
  name: String(name ?? ''),
  version: String(version ?? '0.0.0'),
});

function isWanted({ isNamed, isForDevelopment }: NodeProject['candidates'][number], { manifest }: Found): boolean {
  if (isCarried(identityOf(manifest))) return false;
  // Sequelize and Knex load their driver by a name of their own.
  if (DRIVER.test(String(manifest.name))) return true;
  // A package with a command that no code names is a tool, such as `nodemon` or a bundler.
  return isNamed || RUNNING_TOOLS.includes(String(manifest.name)) || (!isForDevelopment && manifest.bin === undefined);
}

async function packed({ place, manifest, isOwn, files, content }: Listed): Promise<Package> {
  const identity = identityOf({ name: place, ...manifest });
  // One read of all files takes a browser much less time than a stream of them.
  const bytes = new Response(await content.arrayBuffer()).body!.pipeThrough(new CompressionStream('deflate-raw'));
  const commands = typeof manifest.bin === 'string' ? { [identity.name]: manifest.bin } : rangesIn(manifest, 'bin');
  const isNative = USES_NATIVE.test(identity.name) || files.some(([path]) => /^binding\.gyp$|\.node$/.test(path));
  return {
    ...identity,
    needs: Object.keys(needsOf(manifest)),
    ...(Object.keys(commands).length > 0 && { commands }),
    ...(isNative && { isNative }),
    ...(isOwn && { isOwn }),
    bytes: content.size,
    archive: toBase64(new Uint8Array(await new Response(bytes).arrayBuffer())),
  };
}

/**
 * `folders` are keyed by the folder that holds them, which is empty or ends with a slash. A package is kept with all that it
 * needs, or not at all. Resolves to undefined if none is needed, and rejects if a file cannot be read.
 */
export async function readDependencies(
  files: Texts,
  folders: ReadonlyMap<string, PackageFolder>,
  maxBytes = MAX_DEPENDENCY_BYTES,
): Promise<Dependencies | undefined> {
  const readers = new Map([...folders].map(([path, folder]) => [path, new TreeReader(folder)]));
  let room = maxBytes;
  for (const { folder, ranges, candidates } of nodeProjectsIn(files)) {
    // The packages of a workspace are in a folder above it.
    const above = [...readers].filter(([path]) => folder.startsWith(path)).sort(([a], [b]) => b.length - a.length);
    const roots = candidates.map(async (candidate) => {
      for (const [, reader] of above) {
        const found = await reader.find(candidate.name, ownValue(ranges, candidate.name) ?? '');
        if (found) return isWanted(candidate, found) ? [{ reader, found }] : [];
      }
      return [];
    });
    for (const { reader, found } of (await Promise.all(roots)).flat()) {
      const closure = await reader.closureOf(found);
      const bytes = closure.reduce((sum, { content }) => sum + content.size, 0);
      if (bytes > room) reader.tooLarge.add(found.place);
      else {
        room -= bytes;
        for (const one of closure) reader.kept.set(one.place, one);
      }
    }
  }
  const trees = [...readers.values()].map(async ({ kept, tooLarge }) => {
    const places = [...kept.keys()].sort().map(async (place) => [place, await packed(kept.get(place)!)] as const);
    return { places: await Promise.all(places), tooLarge: [...tooLarge] };
  });
  return storedOnce(await Promise.all(trees));
}
