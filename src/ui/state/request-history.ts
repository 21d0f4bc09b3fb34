/**
 * Stores the request counts over time on the shown branch. In `useCluster`, each update would run all its selectors.
 */
import { create } from 'zustand';
import { NO_REQUESTS, type RequestHistory } from '../../protocol/request-history.ts';

export const useRequestHistory = create<RequestHistory>()(() => NO_REQUESTS);

export const clearRequests = (): void => useRequestHistory.setState(NO_REQUESTS);

/** Replaces the groups that follow the first `keep`. */
export function replaceRequests(keep: number, { interval, groups: later }: RequestHistory): void {
  useRequestHistory.setState(({ groups }) => ({ interval, groups: groups.slice(0, keep).concat(later) }));
}
