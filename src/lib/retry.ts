/** Fetches a part of the program again when the network was gone for a moment: a page that changes networks loses what is on its way. */

/** Both the page and the worker have it, but this folder is compiled without their libraries. */
declare function setTimeout(callback: (value?: unknown) => void, ms: number): unknown;

/** Between one try and the next, in milliseconds. */
const PAUSES = [250, 1000, 3000];

/** Rejects as the last try did. */
export async function retrying<Part>(fetch: () => Promise<Part>): Promise<Part> {
  for (const pause of PAUSES)
    try {
      return await fetch();
    } catch {
      // The last try has the say.
      await new Promise((resolve) => void setTimeout(resolve, pause));
    }
  return fetch();
}
