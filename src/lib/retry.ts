/**
 * Retries loading a code chunk after a brief network failure. A browser aborts requests in flight when it changes
 * networks.
 */

/** Both the page and the worker have it, but this folder is compiled without their libraries. */
declare function setTimeout(callback: (value?: unknown) => void, ms: number): unknown;

/** Delays between attempts, in milliseconds. */
const PAUSES = [250, 1000, 3000];

/** Rejects with the last attempt's error. */
export async function retrying<Part>(fetch: () => Promise<Part>): Promise<Part> {
  for (const pause of PAUSES)
    try {
      return await fetch();
    } catch {
      // Only the last attempt's error is reported.
      await new Promise((resolve) => void setTimeout(resolve, pause));
    }
  return fetch();
}
