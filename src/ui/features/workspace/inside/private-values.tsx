/** A program's variables may hold passwords, so a projector shows them only after a press. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { create } from 'zustand';
import { Button } from '../../../components/button.tsx';
import { useProjectedTerminal } from '../../../state/projected-terminal.ts';

/** `isRunning` says that a task runs the file in front. A press holds for that file, while it stays there. */
export const useValues = create(() => ({ isRunning: false, isRevealed: false }));

export const noteRunning = (isRunning: boolean): void => useValues.setState({ isRunning });
export const hideValues = (): void => useValues.setState({ isRevealed: false });

export const mayShowValues = (): boolean => !useProjectedTerminal.getState().isShown || useValues.getState().isRevealed;

export function ValuesButton(): JSX.Element | null {
  const isRunning = useValues((state) => state.isRunning);
  const isRevealed = useValues((state) => state.isRevealed);
  if (!useProjectedTerminal(({ isShown }) => isShown) || !isRunning) return null;
  return (
    <Button variant="quiet" size="small" onClick={() => useValues.setState({ isRevealed: !isRevealed })}>
      {isRevealed ? t`Hide values` : t`Show values`}
    </Button>
  );
}
