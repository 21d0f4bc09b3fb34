/** Defines and validates the format in which autosaves, links and session files hold a lab sheet. All are untrusted. */
import { t } from '@lingui/core/macro';
import * as v from 'valibot';
import { READING_RULES, type ReadingRule, type SheetDocument } from '../../../course/sheets/sheet.ts';
import { MAX_PAGES } from '../../../course/sheets/tutorial-pages.ts';

export const SHEET_FORMAT = 6;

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
  swarmscopeSheet: v.picklist([1, 2, 3, 4, 5, SHEET_FORMAT]),
  address: v.union([v.literal(''), v.pipe(v.string(), v.url(), v.regex(/^https?:/))]),
  document: v.object({
    source: v.string(),
    location: v.optional(location),
    title,
    pages: v.optional(v.pipe(v.array(v.object({ location, source: v.string(), title })), v.maxLength(MAX_PAGES))),
    setup,
    begun: setup,
    skippedRules: v.optional(v.array(v.picklist(READING_RULES))),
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

/** The rules of reading that each earlier format did not have yet. */
const MISSING_RULES: Partial<Record<number, readonly ReadingRule[]>> = {
  1: ['markers', 'hosts', 'prose'],
  2: ['prose'],
};

/**
 * Gives a sheet of any release today's shape. No other code knows an earlier one. Corrections and results refer to parts
 * by position, so a sheet that has any is still read as its release did.
 */
function migrate(
  { swarmscopeSheet, address, document }: v.InferOutput<typeof schema>,
  hasResults: boolean,
): SavedSheet {
  // Formats 2 and 3 flagged the sheets that they had taken over.
  const { hasFormat1Parts, hasFormat2Parts, ...rest } = document;
  const isInUse = hasResults || Object.keys(document.corrections).length > 0;
  const dividedBy = hasFormat1Parts ? 1 : hasFormat2Parts ? 2 : isInUse ? swarmscopeSheet : SHEET_FORMAT;
  const skipped = MISSING_RULES[dividedBy] ?? rest.skippedRules;
  // These rules can give the hosts other names than they have in the saved cluster, even of an unused sheet.
  const naming: ReadingRule[] = swarmscopeSheet < 5 ? ['sections', 'groups'] : ['groups'];
  const skippedRules = swarmscopeSheet < 6 ? [...(skipped ?? []), ...naming] : skipped;
  return { swarmscopeSheet: SHEET_FORMAT, address, document: { ...rest, ...(skippedRules && { skippedRules }) } };
}

/** Strips what may be secret: the values that the user has entered, and the query of the sheet's URL. */
export function forSharing({ document, address }: SavedSheet): SavedSheet {
  return {
    swarmscopeSheet: SHEET_FORMAT,
    address: address.replace(/[?#].*/s, ''),
    document: { ...document, values: {} },
  };
}
