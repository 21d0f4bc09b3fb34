/** Lets an `AbortSignal` end asynchronous work between its steps. */

/** Waits for a step, and then throws the signal's reason if it has been aborted, even if the step has failed. */
export function unlessAborted<Value>(signal: AbortSignal, step: Value | Promise<Value>): Promise<Value> {
  return Promise.resolve(step).finally(() => signal.throwIfAborted());
}

/** Resolves to undefined if the signal has ended the work. Any other failure is passed on. */
export async function abortable<Value>(signal: AbortSignal, work: () => Promise<Value>): Promise<Value | undefined> {
  try {
    return await work();
  } catch (error) {
    if (signal.aborted && error === signal.reason) return undefined;
    throw error;
  }
}
