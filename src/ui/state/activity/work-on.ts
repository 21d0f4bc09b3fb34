/** Finds the autosave from which a lesson, an item of homework or a lab sheet resumes. */
import { type AutosaveSummary, hasWork } from '../../../protocol/autosave.ts';
import { fieldsOf } from '../../../protocol/untrusted.ts';
import { type ActivityOf, recordIn } from './record.ts';

/** `text` is missing if the sheet could not be fetched, or if only the digest of its share link (`moment`) counts. */
export type NamedSheet = ActivityOf<'sheet'> & { text?: string; title?: string };

export type Named = ActivityOf<'lesson' | 'homework'> | NamedSheet;

/** Returns the entry with the user's latest action on it, or null if they have done nothing since they started over. */
export function workOn(named: Named, stored: readonly AutosaveSummary[]): AutosaveSummary | null {
  const [latest] = stored.filter((entry) => isOn(named, entry)).sort((a, b) => b.actedAt - a.actedAt);
  return latest && hasWork(latest) ? latest : null;
}

function isOn(named: Named, entry: AutosaveSummary): boolean {
  const { activity } = recordIn(entry.view);
  if (named.kind === 'lesson' && activity.kind === 'lesson')
    return activity.lesson === named.lesson && (named.step === undefined || named.step === activity.step);
  if (named.kind === 'homework' && activity.kind === 'homework')
    return (
      activity.assignment === named.assignment && activity.student === named.student && activity.item === named.item
    );
  return named.kind === 'sheet' && activity.kind === 'sheet' && isSameSheet(named, activity, entry);
}

/** A file has no address. It is a new version of a sheet if it has the same title and this share of its lines. */
const SHARED_LINES = 0.75;

function isSameSheet(named: NamedSheet, saved: ActivityOf<'sheet'>, { view, title }: AutosaveSummary): boolean {
  if (named.moment !== undefined) return named.moment === saved.moment;
  if (named.address !== '' && named.address === saved.address) return true;
  // A query can hold a token that changes, but it can also choose the file.
  const [path, savedPath] = [named, saved].map(({ address }) => address.split('?')[0]);
  if ((path && savedPath && path !== savedPath) || named.title !== title) return false;
  const lines = linesOf(named.text ?? '');
  const savedLines = linesOf(String(fieldsOf(fieldsOf(view.sheet).document).source));
  const shared = [...lines].filter((line) => savedLines.has(line)).length;
  return shared >= SHARED_LINES * Math.max(lines.size, savedLines.size, 1);
}

const linesOf = (text: string): Set<string> => new Set(text.split(/\s*\n\s*/).filter((line) => /^[^`~]/.test(line)));
