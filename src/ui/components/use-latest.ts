/** Runs asynchronous work whenever its key changes, and holds the latest result. */
import { useEffect, useEffectEvent, useState } from 'react';

export interface Latest<Value> {
  /** Until the work for the current key has ended, this is the result of the one before. */
  value: Value | undefined;
  failure: string | undefined;
  isCurrent: boolean;
}

/** A null key starts no work. `signal` is aborted when the result is no longer wanted. */
export function useLatest<Value>(key: string | null, work: (signal: AbortSignal) => Promise<Value>): Latest<Value> {
  const [result, setResult] = useState<{ key: string; value?: Value; failure?: string }>();
  const start = useEffectEvent(work);
  useEffect(() => {
    if (key === null) return;
    const wanted = new AbortController();
    void start(wanted.signal)
      .then(
        (value) => ({ value }),
        ({ message }: Error) => ({ failure: message }),
      )
      .then((outcome) => wanted.signal.aborted || setResult({ key, ...outcome }));
    return () => wanted.abort();
  }, [key]);
  return { value: result?.value, failure: result?.failure, isCurrent: result !== undefined && result.key === key };
}
