/** A hook that runs an asynchronous action of a lab sheet, and tracks whether it is busy or has failed. */
import { useState } from 'react';
import { useActivity } from '../../state/activity/activity.ts';

interface Attempt {
  isBusy: boolean;
  error: Error | null;
  /** Does nothing while an earlier attempt is busy. The signal aborts when the sheet is closed. */
  attempt(work: (signal: AbortSignal) => Promise<unknown>): void;
}

export function useAttempt(): Attempt {
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState<Error | null>(null);
  const attempt: Attempt['attempt'] = (work) => {
    if (isBusy) return;
    setBusy(true);
    setError(null);
    work(useActivity.getState().signal)
      .catch(setError)
      .finally(() => setBusy(false));
  };
  return { isBusy, error, attempt };
}
