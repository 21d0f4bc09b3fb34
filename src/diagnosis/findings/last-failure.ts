/** Returns the user's last failed command or request. It is reported for 20 s, or until the next command or fault. */
import type { CommandsView } from '../../protocol/command-report.ts';
import type { EventId, Micros } from '../../protocol/events.ts';
import type { FailedRequest } from '../../protocol/network-view.ts';
import { SECOND } from '../facts/history/event-ref.ts';
import type { Situation } from '../facts/situation/situation.ts';

export const SHOWN_FOR = 20 * SECOND;

export function lastFailure({ snapshot, history, now }: Situation): {
  command?: CommandsView['failed'];
  request?: FailedRequest;
} {
  const [command, request] = [snapshot.commands?.failed, snapshot.network?.failedRequest];
  const isCurrent = (at: Micros, event: EventId): boolean =>
    now - at < SHOWN_FOR && (history.lastInput?.id ?? 0) <= event;
  // Only the later of the two is considered. A command's `after` is an event id, like a request's `event`.
  if (request && request.event > (command?.after ?? 0)) return isCurrent(request.at, request.event) ? { request } : {};
  return command && isCurrent(command.at, command.after) ? { command } : {};
}
