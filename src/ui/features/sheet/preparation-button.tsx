/** Offers to run a setup step that a lab sheet has left out, after a command failed for lack of it. */
import type { JSX } from 'react';
import { type Preparation, preparationFor } from '../../../course/sheets/running/preparations.ts';
import type { Lack } from '../../../protocol/sheet-trial.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { runEffect } from '../../actions/effects.ts';
import { Button } from '../../components/button.tsx';
import { useSheet } from '../../player/sheet/sheet-store.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { WRAPPING_BUTTON } from './file-remedies.tsx';
import { useAttempt } from './use-attempt.ts';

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
  const { isBusy, error, attempt } = useAttempt();
  const findPreparation = (snapshot: Snapshot | null): Preparation | undefined =>
    snapshot ? preparationFor(lack, { sheet, command, host, snapshot }) : undefined;
  const label = useCluster(({ snapshot }) => findPreparation(snapshot)?.label);
  const prepare = (): void =>
    attempt(async (signal) => {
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
        <Button size="small" className={WRAPPING_BUTTON} aria-busy={isBusy} onClick={prepare}>
          {label}
        </Button>
      )}
      {error && (
        <p role="alert" className="order-last w-full text-danger">
          {error.message}
        </p>
      )}
    </>
  );
}
