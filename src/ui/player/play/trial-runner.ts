/** Runs trials: the goal checks that the worker has to try on a copy of the cluster. */
import { t } from '@lingui/core/macro';
import type { TrialCheck } from '../../../course/format/check.ts';
import type { StepWatch } from '../../../course/goals/step-watch.ts';
import type { Verdict } from '../../../protocol/verdict.ts';
import { call } from '../../state/worker-client.ts';

/** After a round of trials, the next waits this many times as long, so that the simulation gets time to run. */
const COOLDOWN_FACTOR = 2;
const COOLDOWN_MS = { min: 200, max: 2000 };

async function tryOnCopy(check: TrialCheck): Promise<Verdict> {
  try {
    return (await call({ call: 'try', check })).verdict;
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    return { holds: false, saw: t`This could not be checked: ${message}`, isUnknown: true };
  }
}

/** `note` asks for up-to-date feedback texts too, and not only for verdicts. */
export async function runTrials(watch: StepWatch): Promise<void> {
  await watch.runTrials(tryOnCopy, 'note');
}

let isBusy = false;

/** Starts the due trials, unless some are running. Calls `onChange` after them, and again after the cooldown. */
export function startTrials(watch: StepWatch, onChange: () => void): void {
  if (isBusy || !watch.hasDueTrial('note')) return;
  isBusy = true;
  const began = performance.now();
  void runTrials(watch).finally(() => {
    onChange();
    const cooldownMs = Math.min(
      COOLDOWN_MS.max,
      Math.max(COOLDOWN_MS.min, COOLDOWN_FACTOR * (performance.now() - began)),
    );
    setTimeout(() => {
      isBusy = false;
      onChange();
    }, cooldownMs);
  });
}
