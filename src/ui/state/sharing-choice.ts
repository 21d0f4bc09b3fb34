/** What may leave the cluster. It is saved and deleted with the cluster's autosave, and is in no link or shared file. */
import { create } from 'zustand';
import { fieldsOf } from '../../protocol/fields-of.ts';
import { onNewSession, useCluster } from './cluster-store.ts';
import { addPublishedSource } from './published-texts.ts';
import { onSession } from './worker-client.ts';

interface SharingChoice {
  /** The ids of the values that the user has included. */
  included: string[];
  /** The cluster was imported from `?stack=URL`, so its files are someone's published ones. */
  isLinkedStack: boolean;
}

const NO_CHOICE: SharingChoice = { included: [], isLinkedStack: false };

export const useSharing = create<SharingChoice>()(() => NO_CHOICE);

export const setIncluded = (included: string[]): void => useSharing.setState({ included });
export const noteLinkedStack = (): void => useSharing.setState({ isLinkedStack: true });

onNewSession(() => useSharing.setState(NO_CHOICE));

onSession(({ kept }) => {
  if (kept?.is !== 'here') return;
  const { included, isLinkedStack } = fieldsOf(kept.view.sharing);
  useSharing.setState({ included: [included ?? []].flat().map(String), isLinkedStack: isLinkedStack === true });
});

addPublishedSource(() => {
  const { files = {}, imported } = useCluster.getState().start ?? {};
  const linked = useSharing.getState().isLinkedStack ? (imported?.ownFiles ?? []) : [];
  return { files: Object.fromEntries(linked.map((path) => [path, files[path]])) };
});
