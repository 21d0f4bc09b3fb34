/** Gives the stored head of an autosave entry today's shape. Its run is migrated as a session. */
import { NO_WORK, type WorkTimes } from '../../protocol/autosave.ts';
import { listSavedFiles } from '../../sandbox/saved/saved-files.ts';
import { type AutosaveHead, readSavedShells } from './autosave-entry.ts';
import { migrateView } from './migrate-view.ts';

export interface StoredHead extends Omit<AutosaveHead, keyof WorkTimes>, Partial<WorkTimes> {
  /** How many of the inputs are the user's work. It stands in for the `WorkTimes` in some earlier releases. */
  userInputs?: number;
}

/** Without `WorkTimes`, anything that the entry's scenario would not make again counts as work. */
export function migrateHead({ userInputs, changedAt, actedAt, ...stored }: StoredHead): AutosaveHead {
  const head = { ...stored, view: migrateView(stored.view) };
  if (typeof changedAt === 'number' && typeof actedAt === 'number') return { ...head, changedAt, actedAt };
  const { inputs, view, shells } = head;
  const hasWork =
    (userInputs ?? inputs) !== 0 ||
    view.marks?.length ||
    view.step ||
    view.sheet ||
    listSavedFiles(readSavedShells(shells).files).length;
  const savedAt = Number(head.savedAt) || 1;
  return { ...head, ...(hasWork ? { changedAt: savedAt, actedAt: savedAt } : NO_WORK) };
}
