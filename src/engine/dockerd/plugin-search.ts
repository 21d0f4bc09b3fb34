/**
 * No plugins exist. The daemon retries after 1, 3, 7 and 15 seconds before it reports that.
 * Source: `moby: pkg/plugins/plugins.go loadWithRetry`, and as recorded.
 */
import { seconds } from '../kernel/time.ts';
import type { Daemon } from './daemon.ts';
import type { Failure } from './errors.ts';
import { ApiError } from './errors.ts';
import type { Call } from './state.ts';

const SEARCH_TIME = seconds(15);

/** Rejects the call once the search has timed out. The route must include `pluginStages`. */
export function seekPlugin(daemon: Daemon, call: Call, failure: Failure): void {
  call.partial = failure;
  daemon.later(call, 'no plugin', SEARCH_TIME);
}

export const pluginStages = {
  'no plugin': (_daemon: Daemon, call: Call): never => {
    throw new ApiError(call.partial as Failure);
  },
};
