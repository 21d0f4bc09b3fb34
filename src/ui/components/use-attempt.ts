/** A hook that runs an asynchronous action, and tracks whether it is busy or has failed. */
import { useState } from 'react';

interface Attempt {
  isBusy: boolean;
  /** The message of the last attempt's error, or an empty text. */
  failure: string;
  /** Does nothing while an earlier attempt is busy. */
  attempt(work: () => Promise<unknown>): void;
}

export function useAttempt(): Attempt {
  const [isBusy, setBusy] = useState(false);
  const [failure, setFailure] = useState('');
  const attempt: Attempt['attempt'] = (work) => {
    if (isBusy) return;
    setBusy(true);
    setFailure('');
    work()
      .catch((error: unknown) => setFailure(error instanceof Error ? error.message : String(error)))
      .finally(() => setBusy(false));
  };
  return { isBusy, failure, attempt };
}
