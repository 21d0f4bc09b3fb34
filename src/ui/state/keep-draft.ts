/**
 * Holds the Keep screen's draft, which is saved and deleted with the cluster's autosave. It may repeat the cluster's
 * private values, so it is stored nowhere else, and is in no link or shared file. `features/keep` validates it.
 */
import { create } from 'zustand';
import { onNewSession } from './cluster-store.ts';
import { onSession } from './worker-client.ts';

export const useKeepDraft = create<{ keepDraft: unknown }>()(() => ({ keepDraft: undefined }));

export const saveKeepDraft = (keepDraft: unknown): void => useKeepDraft.setState({ keepDraft });

onNewSession(() => saveKeepDraft(undefined));

onSession(({ kept }) => {
  if (kept?.is === 'here') saveKeepDraft(kept.view.keepDraft);
});
