/** The requests of the branch that is shown. In `useCluster`, each request would run all of that store's selectors. */
import { create } from 'zustand';
import { NO_REQUESTS, type RequestHistory } from '../../protocol/request-history.ts';

export const useRequestHistory = create<RequestHistory>()(() => NO_REQUESTS);
