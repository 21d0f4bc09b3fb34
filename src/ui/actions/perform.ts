/** Carries out an action's effects: commands through a terminal, faults through their own door; both print themselves. */
import { t } from '@lingui/core/macro';
import type { ObjectRef } from '../../protocol/events.ts';
import { usePanels } from '../state/panels.ts';
import { printNote, typeCommand } from '../state/terminal-sessions.ts';
import { useTools } from '../state/tools.ts';
import { causeFault } from '../state/worker-client.ts';
import { useWorld } from '../state/world.ts';
import { type Action, actionForKey, actionsFor, commandHost, type Effect, subjectOf } from './actions.ts';
import { faultCommand } from './fault-command.ts';

/** Does it to the thing, if it can be done; to all things that are selected with it and for which it means the same. */
export function performAction(action: Action, ref: ObjectRef): void {
  const { snapshot, picked } = useWorld.getState();
  const subject = subjectOf(snapshot, ref);
  if (!subject) return;
  const words = action.label(subject);
  for (const one of picked.includes(ref) ? picked : [ref]) {
    const other = subjectOf(snapshot, one);
    if (!other || !actionsFor(other).includes(action)) continue;
    if (action.disabled(other) !== null || action.label(other) !== words) continue;
    carryOut(action.effects(other));
  }
}

/** Does what a key stands for on a thing, if it stands for something there. */
export function performKey(key: string, ref: ObjectRef): void {
  const action = actionForKey(subjectOf(useWorld.getState().snapshot, ref), key);
  if (action) performAction(action, ref);
}

/** Carries out effects, one after the other. */
export function carryOut(effects: readonly Effect[]): void {
  for (const effect of effects) carryOutOne(effect);
}

function carryOutOne(effect: Effect): void {
  const { snapshot } = useWorld.getState();
  const panels = usePanels.getState();
  if (!snapshot) return;
  if (effect.type === 'links') {
    useTools.getState().set({ link: { from: effect.machine, to: null } });
    return;
  }
  if (effect.type === 'command') {
    const host = effect.host ?? commandHost(snapshot, panels.terminalHost);
    if (!host) {
      note(t`no manager answers: a docker command would need one`);
      return;
    }
    panels.set({ terminalHost: host });
    typeCommand(host, effect.command);
    return;
  }
  const command = faultCommand(effect.fault, snapshot);
  if (effect.note) note(command ? t`${effect.note}, as by ${command}` : effect.note);
  void causeFault(effect.fault).then((result) => {
    if (!result.ok) note(result.error.message);
  });
}

/** Prints a line in the terminal that is on screen. */
function note(text: string): void {
  const host = usePanels.getState().terminalHost ?? useWorld.getState().snapshot?.machines[0]?.name;
  if (host) printNote(host, text);
}
