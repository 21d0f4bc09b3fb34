/** Reads the URL, the history state and web storage on a page load, to decide which activity and cluster to open. */
import { isScormPackage } from '../is-scorm-package.ts';
import { servedSession } from '../server-connection.ts';
import { type ActivityRecord, readRecord } from './record.ts';
import { NO_RECENT_WORK, type Opening, whatOpens } from './what-opens.ts';

/** Holds an autosave id: this tab's in `sessionStorage`, and that of the user's last action in `localStorage`. */
export const LAST_CLUSTER_KEY = 'swarmscope.kept';
/** Holds the autosave id of the free-play cluster in which the user last acted. */
export const HOME_CLUSTER_KEY = 'swarmscope.home';
/** Carries the activity across the page load that changes the language. */
const HANDOVER_KEY = 'swarmscope.handover';

/** Returns false if the page must not use the browser's history: for a served cluster, and in a SCORM package. */
export const usesBrowserHistory = (): boolean => servedSession() === null && !isScormPackage();

/** Returns false also for an embedded page. SCORM packages save nothing because students may share a browser. */
export const isAutosaved = (): boolean => usesBrowserHistory() && !new URLSearchParams(location.search).has('embed');

export const recordInHistory = (): ActivityRecord | null => readRecord(history.state?.record);

/** Lets the next page of this tab continue the activity. Without storage, it follows its address. */
export function handOver(record: ActivityRecord): void {
  try {
    sessionStorage.setItem(HANDOVER_KEY, JSON.stringify(record));
  } catch (error) {
    console.warn('The activity could not be handed over:', error);
  }
}

/** Gathers the inputs of `whatOpens`. Its `known` record comes from before a change of language or a reload. */
export function initialOpening(): Opening {
  const address = { search: location.search, hash: servedSession() === null ? location.hash : '' };
  if (!isAutosaved()) return whatOpens({ ...address, known: null }, NO_RECENT_WORK);
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const isReload = navigation !== undefined && navigation.type !== 'navigate';
  try {
    const handedOver = readRecord(JSON.parse(sessionStorage.getItem(HANDOVER_KEY) ?? 'null'));
    sessionStorage.removeItem(HANDOVER_KEY);
    // Otherwise a reload before the page has written its record would restore the previous cluster.
    if (!isReload) sessionStorage.removeItem(LAST_CLUSTER_KEY);
    return whatOpens(
      { ...address, known: handedOver ?? (isReload ? recordInHistory() : null) },
      {
        own: sessionStorage.getItem(LAST_CLUSTER_KEY),
        last: localStorage.getItem(LAST_CLUSTER_KEY),
        home: localStorage.getItem(HOME_CLUSTER_KEY),
      },
    );
  } catch {
    // If storage is blocked, nothing was saved.
    return whatOpens({ ...address, known: null }, NO_RECENT_WORK);
  }
}
