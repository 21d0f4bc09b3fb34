/** Returns the user's last failed command or request. It is reported for 20 s, or until the next command or fault. */
import type { CommandsView } from '../../protocol/command-report.ts';
import type { EventId, Micros } from '../../protocol/events.ts';
import type { FailedRequest } from '../../protocol/network-view.ts';
import { SECOND } from '../facts/history/event-ref.ts';
import type { Situation } from '../facts/situation/situation.ts';

export const SHOWN_FOR = 20 * SECOND;

/** Returns true for something that the user did lately, and that no command or fault has followed. */
export const isLatestAttempt = (at: Micros, event: EventId, { history, now }: Situation): boolean =>
  now - at < SHOWN_FOR && (history.lastInput?.id ?? 0) <= event;

/** Like `isLatestAttempt`, for the moment at which a server had a request. That ends before the next one can fail. */
export const isOfLatestRequest = ({ at, event }: { at: Micros; event: EventId }, situation: Situation): boolean =>
  isLatestAttempt(at, event, situation) && (situation.snapshot.network?.failedRequest?.at ?? 0) - at < SECOND;

export function lastFailure(situation: Situation): {
  command?: CommandsView['failed'];
  request?: FailedRequest;
} {
  const { snapshot } = situation;
  const [command, request] = [snapshot.commands?.failed, snapshot.network?.failedRequest];
  const isCurrent = (at: Micros, event: EventId): boolean => isLatestAttempt(at, event, situation);
  // Only the later of the two is considered. A command's `after` is an event id, like a request's `event`.
  if (request && request.event > (command?.after ?? 0)) return isCurrent(request.at, request.event) ? { request } : {};
  return command && isCurrent(command.at, command.after) ? { command } : {};
}
