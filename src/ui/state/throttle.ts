/**
 * Throttles calls to one per interval, always including the last. `flushThrottled` makes the pending calls at once, so
 * that a script can wait for an up-to-date page.
 */

const pendingCalls = new Set<() => void>();

/** Calls at most once per interval, with the latest value. `cancel` drops a pending call. */
export function throttled<Value>(
  call: (value: Value) => void,
  intervalMs: number,
): { (value: Value): void; cancel(): void } {
  let timer: ReturnType<typeof setTimeout> | null = null;
  let latest: Value;
  const run = (): void => {
    cancel();
    call(latest);
  };
  const cancel = (): void => {
    if (timer !== null) clearTimeout(timer);
    timer = null;
    pendingCalls.delete(run);
  };
  const schedule = (value: Value): void => {
    latest = value;
    if (timer !== null) return;
    timer = setTimeout(run, intervalMs);
    pendingCalls.add(run);
  };
  return Object.assign(schedule, { cancel });
}

/** Makes all pending calls now. */
export function flushThrottled(): void {
  for (const run of [...pendingCalls]) run();
}
