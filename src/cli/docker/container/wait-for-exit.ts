/**
 * Waits for a container to exit. The daemon sends the response head at once and the exit code later, so `run` cannot
 * miss a command that exits right after it starts.
 * Source: `moby: client/container_wait.go`.
 */
import type { DockerClient } from '../client.ts';

/** `next-exit` is for a container that has not started yet. */
export type WaitCondition = 'not-running' | 'next-exit' | 'removed';

/** Resolves once the daemon is waiting. `exit` then gives the exit code, or null if it can no longer be known. */
export async function waitForExit(
  api: DockerClient,
  container: string,
  condition: WaitCondition,
): Promise<{ exit: Promise<number | null>; cancel(): void }> {
  let code: number | null = null;
  const stream = await api.stream(
    'POST',
    `/containers/${container}/wait`,
    { query: { condition: condition === 'not-running' ? undefined : condition } },
    (chunk) => {
      if ('json' in chunk) code = (chunk.json as { StatusCode: number }).StatusCode;
    },
  );
  return { exit: stream.done.then(() => code), cancel: stream.cancel };
}
