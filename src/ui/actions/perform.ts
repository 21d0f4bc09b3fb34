/** Applies an action to an object, and to the objects that are selected with it. */
import type { ObjectRef } from '../../protocol/events.ts';
import { useCluster } from '../state/cluster-store.ts';
import { type Action, actionForKey, actionsFor, opensForm, subjectOf } from './actions.ts';
import { runEffects } from './effects.ts';

/** Skips objects for which the action is disabled or means the opposite, such as Start for Kill. */
export function performAction(action: Action, ref: ObjectRef): void {
  const { snapshot, picked } = useCluster.getState();
  const subject = subjectOf(snapshot, ref);
  if (!subject) return;
  const label = action.label(subject);
  const isForAll = picked.includes(ref) && !action.isDebug && !opensForm(action, subject);
  const effects = (isForAll ? picked : [ref]).flatMap((target) => {
    const other = subjectOf(snapshot, target);
    if (!other || !actionsFor(other).includes(action)) return [];
    return action.disabledReason(other) === null && action.label(other) === label ? action.effects(other) : [];
  });
  runEffects(effects);
}

/** Performs the action that has this key. Returns false if the object has none. */
export function performKey(key: string, ref: ObjectRef): boolean {
  const action = actionForKey(subjectOf(useCluster.getState().snapshot, ref), key);
  if (action) performAction(action, ref);
  return action !== undefined;
}
