/**
 * Decides whether the simulated Browser may start a page's scripts without a press. It may if all code in the cluster
 * is built in or the user's own. A link, a session file, a lesson or a lab sheet can bring anybody's, and an autosave
 * does not say where its code came from.
 */
import { create } from 'zustand';
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { useActivity } from './activity/activity.ts';
import { onNewSession } from './cluster-store.ts';

export const usePageScripts = create<{ areAllowed: boolean }>()(() => ({ areAllowed: false }));

/** This lasts until another cluster is loaded, or a lesson or lab sheet begins. */
export const allowPageScripts = (): void => usePageScripts.setState({ areAllowed: true });

export function watchScriptSources(): void {
  const isFreePlay = (): boolean => useActivity.getState().activity.kind === 'free';
  onNewSession(({ start, isOpened }) => {
    const isBuiltIn = start !== null && JSON.stringify(start) === JSON.stringify(scenarioNamed(start.name));
    usePageScripts.setState({ areAllowed: isBuiltIn && !isOpened && isFreePlay() });
  });
  useActivity.subscribe(({ signal, activity }, before) => {
    const hasBegun = signal !== before.signal || activity.kind !== before.activity.kind;
    if (hasBegun && !isFreePlay()) usePageScripts.setState({ areAllowed: false });
  });
}
