/** Finds the autosave from which a lesson, an item of homework or a lab sheet resumes. */
import { type AutosaveSummary, hasWork } from '../../../protocol/autosave.ts';
import { fieldsOf } from '../../../protocol/fields-of.ts';
import { type ActivityOf, recordIn } from './record.ts';

/** `text` is missing if the sheet could not be fetched, or if only the digest of its share link (`moment`) counts. */
export type SheetQuery = ActivityOf<'sheet'> & { text?: string; title?: string };

export type WorkQuery = ActivityOf<'lesson' | 'homework'> | SheetQuery;

/** Returns the entry with the user's latest action on it, or null if they have done nothing since they started over. */
export function findSavedWork(query: WorkQuery, stored: readonly AutosaveSummary[]): AutosaveSummary | null {
  const [latest] = stored.filter((entry) => matchesEntry(query, entry)).sort((a, b) => b.actedAt - a.actedAt);
  return latest && hasWork(latest) ? latest : null;
}

function matchesEntry(query: WorkQuery, entry: AutosaveSummary): boolean {
  const { activity } = recordIn(entry.view);
  if (query.kind === 'lesson' && activity.kind === 'lesson')
    return activity.lesson === query.lesson && (query.step === undefined || query.step === activity.step);
  if (query.kind === 'homework' && activity.kind === 'homework')
    return (
      activity.assignment === query.assignment && activity.student === query.student && activity.item === query.item
    );
  return query.kind === 'sheet' && activity.kind === 'sheet' && isSameSheet(query, activity, entry);
}

/** Without the same URL, a sheet is a version of another if it has the same title and this share of its lines. */
const MIN_SHARED_LINES = 0.75;

function isSameSheet(query: SheetQuery, saved: ActivityOf<'sheet'>, { view, title }: AutosaveSummary): boolean {
  if (query.moment !== undefined) return query.moment === saved.moment;
  if (query.address !== '' && query.address === saved.address) return true;
  // URLs that differ only after `?` are compared by title and text: that part may be a token, or may choose the file.
  const [path, savedPath] = [query, saved].map(({ address }) => address.split('?')[0]);
  if ((path && savedPath && path !== savedPath) || query.title !== title) return false;
  const lines = linesOf(query.text ?? '');
  const savedLines = linesOf(String(fieldsOf(fieldsOf(view.sheet).document).source));
  const shared = [...lines].filter((line) => savedLines.has(line)).length;
  return shared >= MIN_SHARED_LINES * Math.max(lines.size, savedLines.size, 1);
}

/** Returns the distinct lines, without empty ones and code fences. */
const linesOf = (text: string): Set<string> => new Set(text.split(/\s*\n\s*/).filter((line) => /^[^`~]/.test(line)));
