/** Stopping and removing containers of a project. Source: `compose: pkg/compose/down.go` (`stopContainer`, `stopAndRemoveContainer`). */
import type { ContainerSummary } from '../../../docker/engine-api.ts';
import { ApiError, isNotFound } from '../client.ts';
import { lineOf } from './containers.ts';
import type { Operation } from './operation.ts';

type StopContext = Pick<Operation, 'api' | 'progress'>;

/** `seconds` is the delay before the kill, or null for the container's own stop timeout. */
export async function stopContainer(
  { api, progress }: StopContext,
  container: ContainerSummary,
  seconds: number | null,
): Promise<void> {
  const id = lineOf(container);
  progress.event({ id, status: 'working', statusText: 'Stopping' });
  try {
    await api.post(`/containers/${container.Id}/stop`, {
      query: { t: seconds === null ? undefined : String(seconds) },
    });
  } catch (error) {
    progress.event({ id, status: 'error', statusText: 'Error while Stopping' });
    throw error;
  }
  progress.event({ id, status: 'done', statusText: 'Stopped' });
}

/** With `volumes`, also removes its anonymous volumes. */
export async function stopAndRemove(
  operation: StopContext,
  container: ContainerSummary,
  { seconds = null, volumes = false }: { seconds?: number | null; volumes?: boolean } = {},
): Promise<void> {
  const { api, progress } = operation;
  const id = lineOf(container);
  try {
    await stopContainer(operation, container, seconds);
  } catch (error) {
    if (!isNotFound(error)) throw error;
    progress.event({ id, status: 'done', statusText: 'Removed' });
    return;
  }
  progress.event({ id, status: 'working', statusText: 'Removing' });
  try {
    await api.delete(`/containers/${container.Id}`, { force: '1', v: volumes });
  } catch (error) {
    // The container is already gone or being removed.
    if (!(error instanceof ApiError) || (error.status !== 404 && error.status !== 409)) {
      progress.event({ id, status: 'error', statusText: 'Error while Removing' });
      throw error;
    }
  }
  progress.event({ id, status: 'done', statusText: 'Removed' });
}

/** Waits for all promises to settle, then throws the first failure. */
export async function allOf<T>(promises: readonly Promise<T>[]): Promise<T[]> {
  const results = await Promise.allSettled(promises);
  return results.map((result) => {
    if (result.status === 'rejected') throw result.reason;
    return result.value;
  });
}
