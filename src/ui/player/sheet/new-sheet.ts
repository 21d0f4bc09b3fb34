/** Builds a lab sheet (a runnable tutorial) from a Markdown page, a folder of them, or Killercoda's `index.json`. */
import { MAX_LESSON } from '../../../course/format/lesson-schema.ts';
import { locationInFolder, pathOf } from '../../../course/sheets/pages.ts';
import type { SheetDocument, SheetPage } from '../../../course/sheets/sheet.ts';
import { readScenarioIndex, scenarioPages } from '../../../course/sheets/tutorial-pages.ts';
import { fetchText } from '../../actions/fetch-text.ts';
import { type SavedSheet, SHEET_FORMAT } from './saved-sheet.ts';

export interface SheetOrigin {
  /** Where the text was fetched from. */
  address?: string | undefined;
  /** The path of the sheet's file, relative to `folder` if there is one. */
  path?: string;
  folder?: SheetDocument['folder'];
  /** The paths of the folder's further pages. */
  pages?: readonly string[] | undefined;
}

/** Rejects with a message for the user. */
export async function newSheet(text: string, origin: SheetOrigin, signal: AbortSignal): Promise<SavedSheet> {
  const { address = '', path = '', folder } = origin;
  const location = address || locationInFolder(path);
  const index = readScenarioIndex(text);
  const read = async (page: string): Promise<string | undefined> =>
    address ? (await fetchText(new URL(page), MAX_LESSON, signal)).text : folder?.files[pathOf(page)];
  const inFolder = (page: string): SheetPage => ({ location: locationInFolder(page), source: folder!.files[page]! });
  const [first, ...pages] = index
    ? await scenarioPages(index, location, read)
    : [{ source: text, ...(!address && path && { location }) }, ...(origin.pages ?? []).map(inFolder)];
  const document = { ...first!, ...(pages.length > 0 && { pages: pages as SheetPage[] }), ...(folder && { folder }) };
  return { swarmscopeSheet: SHEET_FORMAT, address, document: { ...document, corrections: {}, values: {} } };
}
