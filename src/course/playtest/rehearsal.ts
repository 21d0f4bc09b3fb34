/** Finds out whether a step's actions would complete it from here, by playing them on a copy of the cluster. */
import { t } from '@lingui/core/macro';
import * as v from 'valibot';
import { CallError } from '../../protocol/call-error.ts';
import { copySandbox, type Sandbox } from '../../sandbox/copy/sandbox.ts';
import { checkSchema } from '../format/lesson-schema.ts';
import { isMove, parseMove } from '../format/move.ts';
import { StepPlayer } from './step-player.ts';

/** Virtual seconds that the goals may take after the last action. */
const TIMEOUT_SECONDS = 90;

/** Resolves to true if all checks hold at some moment. The copy is taken before this returns. Throws `CallError`. */
export async function rehearse(actions: readonly string[], checks: unknown, original: Sandbox): Promise<boolean> {
  if (!actions.every(isMove) || !v.is(v.array(checkSchema), checks))
    throw new CallError(t`These are not the actions and checks of a lesson.`);
  const player = new StepPlayer(copySandbox(original, { keepsShells: true }));
  const goals = checks.map((check) => ({ say: '', check }));
  player.wasDone = player.watch({ title: '', text: [], goals, solution: actions }).done;
  for (const text of actions) if (!player.wasDone) await player.playIfPossible(parseMove(text));
  for (let left = TIMEOUT_SECONDS; left > 0 && !player.wasDone; left--) await player.pass(1);
  return player.wasDone;
}
