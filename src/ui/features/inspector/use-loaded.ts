/** Loads what the inspector has to ask the worker for. */
import { type DependencyList, useEffect, useState } from 'react';

/** Returns the latest result, or null before the first. An answer for earlier `inputs` is dropped. */
export function useLoaded<Value>(load: () => Promise<Value> | null, inputs: DependencyList): Value | null {
  const [value, setValue] = useState<Value | null>(null);
  useEffect(() => {
    let isCurrent = true;
    void load()?.then((loaded) => isCurrent && setValue(loaded));
    return () => {
      isCurrent = false;
    };
    // biome-ignore lint/correctness/useExhaustiveDependencies: the caller lists what `load` depends on.
  }, inputs);
  return value;
}
