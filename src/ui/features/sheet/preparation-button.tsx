/** Offers to run a setup step that a lab sheet has left out, after a command failed for lack of it. */
import type { JSX } from 'react';
import { type Preparation, preparationFor } from '../../../course/sheets/running/preparations.ts';
import type { Lack } from '../../../protocol/sheet-trial.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { runEffect } from '../../actions/effects.ts';
import { useAttempt } from '../../components/use-attempt.ts';
import { useSheet } from '../../player/sheet/sheet-store.ts';
import { useActivity } from '../../state/activity/activity.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { RemedyButton, RemedyFailure } from './remedy-parts.tsx';

/** The most virtual time that is skipped while waiting for one command. */
const MAX_STEP_SECONDS = 120;

interface Props {
  lack: Lack;
  command: string;
  host: string;
  onPrepared?(): void;
}

export function PreparationButton({ lack, command, host, onPrepared }: Props): JSX.Element | null {
  const sheet = useSheet(({ open }) => open!.sheet);
  const { isBusy, failure, attempt } = useAttempt();
  const findPreparation = (snapshot: Snapshot | null): Preparation | undefined =>
    snapshot ? preparationFor(lack, { sheet, command, host, snapshot }) : undefined;
  const label = useCluster(({ snapshot }) => findPreparation(snapshot)?.label);
  const prepare = (): void =>
    attempt(async () => {
      const { signal } = useActivity.getState();
      for (const [index, step] of (findPreparation(useCluster.getState().snapshot)?.steps ?? []).entries()) {
        const joinsUndoStep = index > 0;
        const { exit, output } = await runEffect(
          { type: 'command', ...step, skipsSeconds: MAX_STEP_SECONDS },
          joinsUndoStep,
        );
        if (exit !== 0) throw new Error(output);
        if (signal.aborted) return;
      }
      onPrepared?.();
    });
  return (
    <>
      {label && (
        <RemedyButton aria-busy={isBusy} onClick={prepare}>
          {label}
        </RemedyButton>
      )}
      <RemedyFailure message={failure} />
    </>
  );
}
