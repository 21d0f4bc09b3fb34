/** What may leave the cluster. It is saved and deleted with the cluster's autosave, and is in no link or shared file. */
import { create } from 'zustand';
import { fieldsOf } from '../../protocol/fields-of.ts';
import type { SharedItem } from '../../protocol/own-text.ts';
import { onNewSession, useCluster } from './cluster-store.ts';
import { addPublishedSource } from './published-texts.ts';
import { onSession } from './worker-client.ts';

/** Each has its own choice, because each has other recipients. */
export type Exit = 'share' | 'keep' | 'hand-in' | 'what-if' | 'what-if-download';

interface SharingChoice {
  /** For each text that the user has decided on, by its id: true if it leaves. */
  choices: Partial<Record<Exit, Readonly<Record<string, boolean>>>>;
  /** The cluster was imported from `?stack=URL`, so its files are someone's published ones. */
  isLinkedStack: boolean;
}

const NO_CHOICE: SharingChoice = { choices: {}, isLinkedStack: false };

export const useSharing = create<SharingChoice>()(() => NO_CHOICE);

export const noteLinkedStack = (): void => useSharing.setState({ isLinkedStack: true });

const choiceOf = (exit: Exit): Readonly<Record<string, unknown>> => fieldsOf(useSharing.getState().choices[exit]);

export function rememberChoice(exit: Exit, items: readonly SharedItem[], ticks: readonly string[]): void {
  const choice = Object.fromEntries(items.map(({ id }) => [id, ticks.includes(id)]));
  useSharing.setState(({ choices }) => ({ choices: { ...choices, [exit]: choice } }));
}

/** Returns the ids of the texts that the user has let leave by this exit. */
export const chosenTexts = (exit: Exit): string[] =>
  Object.keys(choiceOf(exit)).filter((id) => choiceOf(exit)[id] === true);

/** Returns true if the user has decided on each of these texts, as it is now. */
export const hasChosen = (exit: Exit, items: readonly SharedItem[]): boolean =>
  items.every(({ id }) => id in choiceOf(exit));

export const firstTicks = (exit: Exit, items: readonly SharedItem[]): string[] =>
  items.flatMap(({ id, beginsTicked }) => ((choiceOf(exit)[id] ?? beginsTicked) === true ? id : []));

onNewSession(() => useSharing.setState(NO_CHOICE));

onSession(({ kept }) => {
  if (kept?.is !== 'here') return;
  const { choices, isLinkedStack } = fieldsOf(kept.view.sharing);
  useSharing.setState({ choices: fieldsOf(choices), isLinkedStack: isLinkedStack === true });
});

addPublishedSource(() => {
  const { files = {}, imported } = useCluster.getState().start ?? {};
  const linked = useSharing.getState().isLinkedStack ? (imported?.ownFiles ?? []) : [];
  return { files: Object.fromEntries(linked.map((path) => [path, files[path]])) };
});
