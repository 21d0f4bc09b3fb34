/** The requests of the branch that is shown. In `useCluster`, each request would run all of that store's selectors. */
import { create } from 'zustand';
import { NO_REQUESTS, type RequestHistory } from '../../protocol/request-history.ts';

export const useRequestHistory = create<RequestHistory>()(() => NO_REQUESTS);

export const clearRequests = (): void => useRequestHistory.setState(NO_REQUESTS);

/** Replaces the groups that follow the first `keep`. */
export function replaceRequests(keep: number, { interval, groups: later }: RequestHistory): void {
  useRequestHistory.setState(({ groups }) => ({ interval, groups: groups.slice(0, keep).concat(later) }));
}
