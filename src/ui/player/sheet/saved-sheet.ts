/** Defines and validates the format in which autosaves, links and session files hold a lab sheet. All are untrusted. */
import { t } from '@lingui/core/macro';
import * as v from 'valibot';
import type { SheetDocument } from '../../../course/sheets/sheet.ts';
import { MAX_PAGES } from '../../../course/sheets/tutorial-pages.ts';

export const SHEET_FORMAT = 3;

export interface SavedSheet {
  swarmscopeSheet: typeof SHEET_FORMAT;
  document: SheetDocument;
  /** Where it was fetched from. Empty for a file or pasted text. */
  address: string;
}

const texts = v.record(v.string(), v.string());
const correction = v.object({
  kind: v.picklist(['command', 'file', 'output']),
  text: v.string(),
  host: v.string(),
  path: v.string(),
});
const setup = v.optional(v.object({ start: v.picklist(['hosts', 'swarm', 'laptop']), hosts: v.array(v.string()) }));
const location = v.pipe(v.string(), v.url(), v.regex(/^(https?|file):/));
const title = v.optional(v.string());
const schema = v.object({
  swarmscopeSheet: v.picklist([1, 2, SHEET_FORMAT]),
  address: v.union([v.literal(''), v.pipe(v.string(), v.url(), v.regex(/^https?:/))]),
  document: v.object({
    source: v.string(),
    location: v.optional(location),
    title,
    pages: v.optional(v.pipe(v.array(v.object({ location, source: v.string(), title })), v.maxLength(MAX_PAGES))),
    setup,
    begun: setup,
    hasFormat1Parts: v.optional(v.literal(true)),
    hasFormat2Parts: v.optional(v.literal(true)),
    corrections: v.record(v.string(), v.partial(correction)),
    values: texts,
    folder: v.optional(v.object({ name: v.string(), files: texts })),
  }),
});

/** Validates a saved sheet, and throws a message for the user if it is invalid. */
export function readSavedSheet(saved: unknown, hasResults = false): SavedSheet {
  const { success, output } = v.safeParse(schema, saved);
  if (!success) throw new Error(t`The saved lab sheet is damaged, or comes from a newer version of Swarmscope.`);
  return migrate(output, hasResults);
}

/** Corrections and results refer to parts by position, so an earlier format that has any keeps its division into parts. */
function migrate(
  { swarmscopeSheet, address, document }: v.InferOutput<typeof schema>,
  hasResults: boolean,
): SavedSheet {
  const keepsParts = swarmscopeSheet < SHEET_FORMAT && (hasResults || Object.keys(document.corrections).length > 0);
  const flag = swarmscopeSheet === 1 ? 'hasFormat1Parts' : 'hasFormat2Parts';
  return {
    swarmscopeSheet: SHEET_FORMAT,
    address,
    document: keepsParts ? { ...document, [flag]: true } : document,
  };
}

/** Strips what may be secret: the values that the user has entered, and the query of the sheet's URL. */
export function forSharing({ document, address }: SavedSheet): SavedSheet {
  return {
    swarmscopeSheet: SHEET_FORMAT,
    address: address.replace(/[?#].*/s, ''),
    document: { ...document, values: {} },
  };
}
