/** Resolves and reads the other pages that a lab sheet (a Markdown tutorial) links to, from its folder or by URL. */
import { t } from '@lingui/core/macro';
import { MAX_LESSON } from '../../../course/format/lesson-schema.ts';
import { isSamePage, locationInFolder, pathOf } from '../../../course/sheets/pages.ts';
import type { SheetPage } from '../../../course/sheets/sheet.ts';
import { fetchFirst, INDEX_PAGES } from '../../actions/fetch-text.ts';
import { rawAddress, repositoryRoot } from '../../actions/file-address.ts';
import type { SavedSheet } from './saved-sheet.ts';

/** The location that stands in for pasted text, which has none. */
const NO_LOCATION = locationInFolder('pasted text');
const MARKDOWN_FILE = /\.(md|mdx|markdown)$/i;

/** Thrown if a linked page did not come with the sheet, so that the user has to choose its file. */
export class PageNotIncludedError extends Error {}

/** Returns the URL of each page, by `SheetPart.page`. Pages from a local folder have `file:` URLs. */
export function pageLocationsOf({ address, document }: SavedSheet): string[] {
  // Adds a slash to a gist's `/raw` address, so that links to its other files resolve below it.
  const sheetUrl = address.replace(/^https:\/\/gist\.githubusercontent\.com\/.*\/raw$/, '$&/');
  return [document.location ?? (sheetUrl || NO_LOCATION), ...(document.pages ?? []).map(({ location }) => location)];
}

/** Resolves a link. An absolute path is relative to the repository's root. */
export function resolveLink(href: string, location: string): URL {
  const root = href.startsWith('/') ? repositoryRoot(location) : null;
  return root ? new URL(`.${href}`, root) : new URL(href, location);
}

/** Returns the location of the sheet's own page that a full URL points to, or null if it points elsewhere. */
export function sheetPageAt(link: string, saved: SavedSheet): string | null {
  const url = URL.canParse(link) ? new URL(link) : null;
  const raw = url && MARKDOWN_FILE.test(url.pathname) ? (rawAddress(url) ?? url).href : null;
  if (!url || !raw || !repositoryRoot(raw)) return null;
  // Drops the branch from the root, so that a link to another branch counts as the same repository.
  const repository = (address: string): string | undefined =>
    repositoryRoot(address)?.replace(/(\/refs\/\w+)?\/[^/]+\/$/, '');
  const locations = pageLocationsOf(saved);
  const inRepository = pathOf(`file:///${raw.slice(repositoryRoot(raw)!.length)}`);
  // Matches the pages of a local folder by path, except a README, which could be that of any repository.
  const inFolder = locations.find(
    (page) => page.startsWith('file:') && pathOf(page) === inRepository && !/^readme\./i.test(inRepository),
  );
  const pageLocation = inFolder ?? (repository(raw) === repository(locations[0]!) ? raw : null);
  return pageLocation && pageLocation + url.hash;
}

/** Reads a linked page from the sheet's folder, or fetches its Markdown. Rejects with a message for the user. */
export async function readPage(target: URL, { document }: SavedSheet, signal: AbortSignal): Promise<SheetPage> {
  if (target.protocol === 'file:') {
    const files = Object.entries(document.folder?.files ?? {});
    const file = files.find(([one]) => MARKDOWN_FILE.test(one) && isSamePage(locationInFolder(one), target.href));
    const name = pathOf(target.href);
    if (!file) throw new PageNotIncludedError(t`${name} did not come with this sheet.`);
    const [path, source] = file;
    return { location: locationInFolder(path), source };
  }
  const path = target.origin + target.pathname.replace(/\.html?$|\/$/, '');
  const indexes = INDEX_PAGES.filter((name) => MARKDOWN_FILE.test(name));
  // A site serves `_index.md` as `index.md`, and `a.md` as `a.html` or `a`.
  const paths = MARKDOWN_FILE.test(path)
    ? [path, path.replace(/\/index\.md$/, '/_index.md')]
    : [`${path}.md`, ...indexes.map((name) => `${path}/${name}`)];
  const { text, source } = await fetchFirst(
    [...new Set(paths)].map((one) => new URL(one)),
    MAX_LESSON,
    signal,
  );
  return { location: source.origin + source.pathname, source: text };
}
