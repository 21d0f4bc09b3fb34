/** A hook that starts something after the first render, and not again when React repeats its effects. */
import { useEffect, useRef } from 'react';

export function useOnce(start: () => unknown): void {
  const hasStarted = useRef(false);
  useEffect(() => {
    if (!hasStarted.current) start();
    hasStarted.current = true;
  });
}
