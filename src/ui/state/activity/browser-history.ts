/** Mirrors the current activity in the browser's history and URL. In an iframe, it adds no history entries. */
import { recordOf, useActivity } from './activity.ts';
import { urlWithActivity } from './address.ts';
import { isAutosaved, usesBrowserHistory } from './first-record.ts';
import type { ActivityRecord } from './record.ts';

/**
 * `push` adds an entry, and `replace` overwrites the current one. `revisit` overwrites it, but keeps the cluster's URL.
 */
export type HistoryMode = 'push' | 'replace' | 'revisit';

/** The signal of the activity that the current entry belongs to. */
let owner: AbortSignal | null = null;
/** The browser has moved to an entry that no activity has taken yet. */
let isEntryUnclaimed = false;
let lastWritten = '';

/** Gives the current activity a history entry, which is updated whenever the activity changes. */
export function enterHistory(move: HistoryMode): void {
  // A pasted link replaces instead of pushing, because the browser has already made an entry for it.
  const isPasted = move === 'push' && isEntryUnclaimed;
  owner = useActivity.getState().signal;
  isEntryUnclaimed = false;
  lastWritten = '';
  write(recordOf(useActivity.getState()), isPasted ? 'replace' : move);
}

/** The browser has moved to another entry. A link's new entry gets `record` until its cluster has opened. */
export function leaveHistoryEntry(record?: ActivityRecord): void {
  owner = null;
  isEntryUnclaimed = true;
  if (record && usesBrowserHistory()) history.replaceState({ record }, '');
}

export const ownsHistoryEntry = (): boolean => owner !== null;

function write(record: ActivityRecord, move: HistoryMode): void {
  const text = JSON.stringify(record);
  if (text === lastWritten || !usesBrowserHistory()) return;
  lastWritten = text;
  // Without autosave, the URL keeps the cluster's parameters, because nothing else can bring the cluster back.
  const address = urlWithActivity(record.activity, location.href, move !== 'revisit' && isAutosaved());
  const isPushed = move === 'push' && isAutosaved() && window.parent === window;
  try {
    history[isPushed ? 'pushState' : 'replaceState']({ record }, '', address);
  } catch (error) {
    // Safari limits how often a page may do this. The next change writes the whole record again.
    lastWritten = '';
    console.warn('The browser has refused to update its history:', error);
  }
}

useActivity.subscribe((state) => {
  if (state.signal === owner) write(recordOf(state), 'revisit');
});
