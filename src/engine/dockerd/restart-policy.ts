/**
 * Decides what the daemon does when a standalone container exits: remove it (`--rm`) or restart it by its policy.
 * `moby: daemon/monitor.go`, `restartmanager/restartmanager.go`
 */
import type { Micros } from '../../protocol/events.ts';
import { milliseconds, seconds } from '../kernel/time.ts';
import type { Container } from '../runtime/container.ts';

const FIRST_BACKOFF: Micros = milliseconds(100);
const MOST_BACKOFF: Micros = seconds(60);
/** Running for this long resets the backoff. */
const STEADY_AFTER: Micros = seconds(10);

/** Returns the delay before the restart, or null if the container is not restarted. */
export function restartDelay(container: Container): Micros | null {
  const { config, exitCode, stoppedByUser, restarts, startedAt, finishedAt } = container;
  if (stoppedByUser) return null;
  const tries = config.restartTries ?? 0;
  const wanted =
    config.restart === 'always' ||
    config.restart === 'unless-stopped' ||
    (config.restart === 'on-failure' && exitCode !== 0 && (tries === 0 || restarts < tries));
  if (!wanted) return null;
  const ran = (finishedAt ?? 0) - (startedAt ?? 0);
  return ran >= STEADY_AFTER ? FIRST_BACKOFF : Math.min(FIRST_BACKOFF * 2 ** Math.min(restarts, 12), MOST_BACKOFF);
}

/** Returns true if the container is started when the daemon starts. */
export function startsWithDaemon({ config, stoppedByUser, taskId, state }: Container): boolean {
  if (taskId !== null || state === 'running' || state === 'created') return false;
  return config.restart === 'always' || (config.restart === 'unless-stopped' && !stoppedByUser);
}
