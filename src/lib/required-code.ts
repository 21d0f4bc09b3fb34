/**
 * Loads code that the simulation cannot go on without. A failed download must not become the result of a command, because a script
 * would act on it. So in a browser the caller waits until the code arrives.
 */

/** The worker has it, but this folder is compiled without its library. */
declare function setTimeout(callback: (value?: unknown) => void, ms: number): unknown;

declare class XMLHttpRequest {
  status: number;
  responseText: string;
  open(method: string, url: string, isAsync: boolean): void;
  send(): void;
}

const FIRST_PAUSE_MS = 250;
const LONGEST_PAUSE_MS = 3000;
/** A browser aborts requests in flight when it changes networks, which is not worth a notice. */
const QUIET_FAILURES = 2;

let report: ((isWaiting: boolean) => void) | null = null;
let waiting = 0;

/** With a listener, failed downloads are repeated without end. It learns when such a wait begins, and when the last has ended. */
export function waitForRequiredCode(listener: typeof report): void {
  report = listener;
}

/** The failures of one download. */
class Attempts {
  private failures = 0;

  /** Returns the pause before the next attempt, or throws if there is none. */
  failed(error: unknown): number {
    if (!report) throw error;
    if (this.failures++ === QUIET_FAILURES && waiting++ === 0) report(true);
    return Math.min(FIRST_PAUSE_MS * 2 ** (this.failures - 1), LONGEST_PAUSE_MS);
  }

  end(): void {
    if (this.failures > QUIET_FAILURES && --waiting === 0) report?.(false);
  }
}

export async function requiredCode<Code>(load: () => Promise<Code>): Promise<Code> {
  const attempts = new Attempts();
  try {
    for (;;)
      try {
        return await load();
      } catch (error) {
        const pause = attempts.failed(error);
        await new Promise((resolve) => void setTimeout(resolve, pause));
      }
  } finally {
    attempts.end();
  }
}

/** Downloads and runs one of the page's own CommonJS scripts, while the worker stands still. See `tooling/plugins/on-demand.ts`. */
export function requiredScript(url: string): unknown {
  const attempts = new Attempts();
  let script: ((exports: object) => void) | null = null;
  while (!script)
    try {
      const request = new XMLHttpRequest();
      request.open('GET', url, false);
      request.send();
      if (request.status !== 200) throw new Error(`${url}: status ${request.status}`);
      script = new Function('exports', request.responseText) as (exports: object) => void;
    } catch (error) {
      // A worker has no other way to wait without returning to its event loop.
      const until = Date.now() + attempts.failed(error);
      while (Date.now() < until);
    }
  attempts.end();
  const exports = {};
  script(exports);
  return exports;
}
