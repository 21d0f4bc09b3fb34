/** Builds the label of a request while it travels and when it has ended. `task` names the task that received it. */
import { t } from '@lingui/core/macro';
import { duration } from '../../../../diagnosis/words/wording.ts';
import type { Micros } from '../../../../protocol/events.ts';
import type { CallFailure } from '../../../../protocol/network-call.ts';
import type { RequestView } from '../../../../protocol/network-view.ts';

export function requestText({ origin, title, target }: RequestView, task: string | undefined): string {
  const requested = origin.kind === 'container' || !title ? addressOf(target) : shortened(title);
  return task === undefined ? requested : `${requested} → ${task}`;
}

export function outcomeText(
  { failure, status, isBadAnswer, slowAfter, overloaded, isReused }: RequestView,
  task: string | undefined,
): string {
  if (overloaded && task) return t`${task} is overloaded`;
  if (failure) return failureText(failure);
  if (task === undefined) return '';
  const answer = withDelay(isBadAnswer ? t`wrong page from ${task}` : answerText(status, task), slowAfter);
  return isReused ? t`${answer}, same connection` : answer;
}

function answerText(status: number, task: string): string {
  if (status === 0) return t`${task} answered`;
  const answer = status === 200 ? '200 OK' : `HTTP ${status}`;
  return t`${answer} from ${task}`;
}

function failureText(failure: CallFailure): string {
  const texts: Record<CallFailure, string> = {
    'timed out': t`timed out`,
    'connection refused': t`refused`,
    'connection reset': t`connection reset`,
    'name not found': t`name not found`,
    'host unreachable': t`unreachable`,
    'network unreachable': t`unreachable`,
  };
  return texts[failure];
}

function withDelay(answer: string, took: Micros | undefined): string {
  if (took === undefined) return answer;
  const delay = duration(Math.round(took / 1e5) / 10);
  return t`${answer} after ${delay}`;
}

function addressOf({ host, port, protocol }: RequestView['target']): string {
  return shortened(protocol === 'icmp' ? `ping ${host}` : `${host}:${port}`);
}

function shortened(text: string): string {
  return text.length > 24 ? `${text.slice(0, 23)}…` : text;
}
