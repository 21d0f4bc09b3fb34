/**
 * Defers the default scenario when a link opens a lesson, sheet or talk, which loads its own cluster. The
 * default starts only if something needs a cluster before that, or if the link leads nowhere.
 */

import type { PageCall } from '../../protocol/worker-messages.ts';
import { useCluster } from './cluster-store.ts';
import { waitForClusterState } from './first-paint.ts';
import { requestedClients, requestedScenario } from './requested-scenario.ts';

/** Null once any cluster has been requested. */
let loadFallback: (() => void) | null = null;

export function deferFirstCluster(load: () => void): void {
  loadFallback = load;
}

export const isFirstClusterDeferred = (): boolean => loadFallback !== null;

/** Makes sure that the worker will have a cluster for this call. Returns the call to send in its place. */
export function provideClusterFor(request: PageCall): PageCall {
  // `kept` (the list of autosaves) and `is-unused` need no running cluster.
  if (!loadFallback || request.call === 'kept' || request.call === 'is-unused') return request;
  if (!loadsCluster(request)) loadFallback();
  loadFallback = null;
  return request.call === 'open'
    ? { ...request, otherwise: requestedScenario(location.search).start, clients: requestedClients(location.search) }
    : request;
}

const loadsCluster = (request: PageCall): boolean => request.call === 'load' || request.call === 'open';

/** Resolves once the page has a cluster, which is the fallback unless another has been requested. */
export function ensureCluster(): Promise<void> {
  loadFallback?.();
  loadFallback = null;
  return waitForClusterState(() => useCluster.getState().snapshot !== null);
}
