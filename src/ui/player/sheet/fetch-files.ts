/**
 * Fetches a file that a command of a lab sheet (a Markdown tutorial) needs but the host does not have. It looks next to
 * the sheet's URL, and in the repository or at the URL from which the sheet clones or downloads it.
 */

import { t } from '@lingui/core/macro';
import { MAX_FILE_BYTES } from '../../../course/opening/project-folder.ts';
import { normalizeCommand } from '../../../course/sheets/command-shapes.ts';
import { splitCommands } from '../../../course/sheets/commands.ts';
import { COMPOSE_NAMES } from '../../../course/sheets/file-shapes.ts';
import type { Files } from '../../../course/sheets/running/file-offers.ts';
import { downloadOf } from '../../../course/sheets/running/missing-dependencies.ts';
import type { SheetPart } from '../../../course/sheets/sheet.ts';
import { filesUsedBy, filesUsedIn, pathsWithin, resolvePath } from '../../../course/sheets/wanted-files.ts';
import { readClone } from '../../../protocol/repositories.ts';
import type { Lack } from '../../../protocol/sheet-trial.ts';
import { fetchFile, fetchText, NotFound, RateLimited } from '../../actions/fetch-text.ts';
import { rawAddress, repositoryRoot } from '../../actions/file-address.ts';
import { MAX_TOTAL_BYTES } from '../../components/read-files.ts';
import { pageLocationsOf } from './linked-pages.ts';
import type { ParsedSheet } from './sheet-store.ts';

const MAX_REQUESTS = 150;

export interface FetchedFiles {
  files: Files;
  /** One sentence for each file that exists and was left out, the latest first. */
  skipped: string[];
}

export interface FileSource {
  host: string;
  /** The files are expected in the sheet's own folder. */
  isBeside: boolean;
  /** Rejects with a message for the user. */
  fetch(signal: AbortSignal): Promise<FetchedFiles>;
}

/** Returns where to fetch a missing file, download or repository, or null. `directory` is the shell's current one. */
export function findFileSource(
  dependency: Lack,
  part: SheetPart,
  directory: string,
  { saved, sheet }: ParsedSheet,
): FileSource | null {
  const partIndex = sheet.parts.findIndex(({ id }) => id === part.id);
  const commands = (parts: readonly SheetPart[]): string[] =>
    parts.flatMap(({ kind, text }) => (kind === 'command' ? splitCommands(text) : []));
  const fileSource = (
    address: string,
    isBeside: boolean,
    get: (crawler: FileCrawler) => Promise<unknown>,
  ): FileSource => ({
    host: new URL(address).host,
    isBeside,
    async fetch(signal) {
      const crawler = new FileCrawler(signal);
      await get(crawler);
      return crawler;
    },
  });
  // A download comes from the URL in the failed command.
  if (dependency.kind === 'download') {
    const url = URL.canParse(dependency.name) && dependency.name.startsWith('https:') ? new URL(dependency.name) : null;
    const download = commands([part])
      .map(downloadOf)
      .find((one) => one?.url === dependency.name);
    if (!url || url.username || !download) return null;
    return fileSource(url.href, false, (crawler) => crawler.download(rawAddress(url) ?? url, download.path));
  }
  // A repository comes from the sheet's latest `git clone` up to this part.
  const clone = commands([...sheet.parts.slice(0, Math.max(0, partIndex)), part])
    .map((command) => readClone(/^git (clone [^;&|]+)/.exec(normalizeCommand(command))?.[1]?.trim().split(' ') ?? []))
    .findLast((one) => one && (dependency.kind === 'file' || one.url === dependency.name));
  const cloneRoot = clone && rootOfClone(clone.url);
  if (dependency.kind === 'repository') {
    if (!cloneRoot) return null;
    const paths = pathsWithin(clone.directory, filesUsedBy(sheet.parts.slice(partIndex)));
    return fileSource(cloneRoot, false, async (crawler) => {
      await crawler.add(cloneRoot, ['README.md', ...paths]);
      if (Object.keys(crawler.files).length === 0)
        throw new Error(crawler.skipped[0] ?? t`None of the repository's files was found. It may be private, or gone.`);
    });
  }
  // A single file may be in any of several places, which are searched in this order.
  const location = pageLocationsOf(saved)[part.page]!;
  const sheetFolder = location.startsWith('http') ? new URL('.', location).href : null;
  // Killercoda keeps a scenario's files beside its index.
  const assets = /\/index\.json(\?|$)/.test(saved.address) ? new URL('assets/', saved.address).href : null;
  const roots = [
    ...new Set(
      [assets, sheetFolder, repositoryRoot(location), cloneRoot].filter((root): root is string => Boolean(root)),
    ),
  ];
  if (roots.length === 0) return null;
  const savedBySheet = new Set(sheet.parts.map(({ path }) => path));
  const alsoWanted = filesUsedBy(sheet.parts.filter(({ page }) => page === part.page)).filter(
    (path) => !savedBySheet.has(path),
  );
  return fileSource(roots[0]!, sheetFolder !== null, async (crawler) => {
    const isFound = await crawler.search(roots, dependency.name, directory, alsoWanted);
    const { name } = dependency;
    if (!isFound)
      throw new Error(crawler.skipped[0] ?? t`${name} was not found there. If you have it, choose it instead.`);
  });
}

/** Returns the URL below which a repository's raw files lie, for any form of `git clone` address, or null. */
function rootOfClone(url: string): string | null {
  // `git@host:a/b`, `ssh://git@host/a/b` and `git://host/a/b` all become `https://host/a/b`.
  const address = url.replace(/^(?:(?:ssh|git|https?):\/\/)?(?:[^@/]+@)?([^/:]+)[:/]/, 'https://$1/');
  return URL.canParse(address) ? (rawAddress(new URL(address))?.href ?? null) : null;
}

/** Collects files by name, with the files that they refer to, up to the limits of a folder. */
class FileCrawler implements FetchedFiles {
  readonly files: Record<string, string> = {};
  readonly skipped: string[] = [];
  readonly #signal: AbortSignal;
  readonly #responses = new Map<string, string | null>();
  #bytes = 0;
  #isRateLimited = false;

  constructor(signal: AbortSignal) {
    this.#signal = signal;
  }

  async download(url: URL, path: string): Promise<void> {
    this.files[path] = (await fetchFile(url, MAX_FILE_BYTES, this.#signal)).text;
  }

  /** Fetches files and stores each as `prefix` + path. They load in turn, so that a rate limit stops the rest. */
  async add(root: string, paths: readonly string[], prefix = ''): Promise<void> {
    for (const path of paths) {
      const text = await this.#get(root + path);
      if (text === null || Object.hasOwn(this.files, prefix + path)) continue;
      this.files[prefix + path] = text;
      await this.add(root, filesUsedIn(path, text), prefix);
    }
  }

  /**
   * Looks for a missing path below each root, and returns true if it is found. It tries every suffix of the working
   * directory and of the path, because either may overlap the root. `alsoWanted` are fetched along with it. For example,
   * `app/stack.yml` in `~/lab` is tried as `lab/app/stack.yml`, `app/stack.yml` and `stack.yml`.
   */
  async search(
    roots: readonly string[],
    missing: string,
    directory: string,
    alsoWanted: readonly string[],
  ): Promise<boolean> {
    const suffixes = (path: string): string[] => path.split('/').map((_, cut, all) => all.slice(cut).join('/'));
    const directorySuffixes = suffixes(directory.replace(/^\/home\/docker\/?/, ''))
      .filter(Boolean)
      .map((tail) => `${tail}/`);
    const placesOf = (name: string): [base: string, path: string][] => [
      ...directorySuffixes.map((base): [string, string] => [base, name]),
      ...suffixes(name).map((tail): [string, string] => ['', tail]),
    ];
    for (const name of missing === COMPOSE_NAMES[0] ? COMPOSE_NAMES : [missing])
      for (const root of roots)
        for (const [base, path] of placesOf(name)) {
          // If the name is a directory, fetches the files in it that the sheet uses.
          const inside = pathsWithin(name, alsoWanted);
          const wanted = inside.length > 0 ? inside.map((one) => `${path}/${one}`) : [path];
          // Only normalised paths are tried.
          if (resolvePath('', path) !== path) continue;
          await this.add(root + base, wanted, name.slice(0, -path.length));
          if (Object.keys(this.files).length === 0) continue;
          await this.add(roots[0]!, alsoWanted);
          return true;
        }
    const inside = pathsWithin(missing, alsoWanted);
    // The directory may be the root itself, under the repository's name.
    for (const root of roots.toReversed()) await this.add(root, inside, `${missing}/`);
    return Object.keys(this.files).length > 0;
  }

  /** Resolves to null for a file that is missing or left out. */
  async #get(address: string): Promise<string | null> {
    if (this.#isRateLimited) return null;
    if (!this.#responses.has(address)) {
      if (this.#responses.size >= MAX_REQUESTS)
        return this.#skip(t`The sheet names too many files. Choose its folder instead.`);
      this.#responses.set(address, await this.#fetch(new URL(address)));
    }
    return this.#responses.get(address) ?? null;
  }

  async #fetch(url: URL): Promise<string | null> {
    try {
      // Accepts HTML only if the name suggests it, because some hosts answer any missing file with a page of their own.
      const download = /\.(html?|php)$/.test(url.pathname) ? fetchFile : fetchText;
      const { text } = await download(url, MAX_FILE_BYTES, this.#signal);
      this.#bytes += text.length;
      return this.#bytes > MAX_TOTAL_BYTES ? this.#skip(t`Files beyond 5 MB were left out.`) : text;
    } catch (error) {
      this.#signal.throwIfAborted();
      this.#isRateLimited = error instanceof RateLimited;
      return error instanceof NotFound ? null : this.#skip((error as Error).message);
    }
  }

  #skip(reason: string): null {
    if (!this.skipped.includes(reason)) this.skipped.unshift(reason);
    return null;
  }
}
