/** Decides when to prefetch code, so that it delays neither the first prompt nor the first command. */
import { engineRuns } from '../state/cluster-shown.ts';
import { onTerminalOutput } from '../state/worker-client.ts';

const QUIET_MS = 1000;
const LONGEST_WAIT_MS = 5000;

/** Resolves once the engine runs and the terminals have been quiet for a moment. */
export const prefetchTime: Promise<void> = (async () => {
  await engineRuns;
  let stopListening = (): void => {};
  await new Promise((resolve) => {
    setTimeout(resolve, LONGEST_WAIT_MS);
    let quiet = setTimeout(resolve, QUIET_MS);
    stopListening = onTerminalOutput(() => {
      clearTimeout(quiet);
      quiet = setTimeout(resolve, QUIET_MS);
    });
  });
  stopListening();
})();
