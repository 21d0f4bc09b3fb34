/** Reads from a container what explains its failure: the end of its log, and its health check's output. It changes nothing. */
import { endOfLog, mostRelevantLine } from '../../lib/error-line.ts';
import { checkMismatchIn } from '../../protocol/check-mismatch.ts';
import type { EventPayloads } from '../../protocol/event-payloads.ts';
import type { ContainerView } from '../../protocol/snapshot.ts';
import type { Container } from './container.ts';

const LAST_LINES = 12;
const LINE_LENGTH = 300;

export function failedCheckOf({
  health: { failingSince, failingStreak, log },
}: Container): ContainerView['failedCheck'] {
  if (failingStreak === 0 || failingSince === undefined) return undefined;
  const lines = (log?.at(-1)?.output ?? '').trim().split('\n');
  const line = lines.find(checkMismatchIn) ?? (mostRelevantLine(lines) || (lines.at(-1) ?? ''));
  return { since: failingSince, output: line.slice(0, LINE_LENGTH) };
}

/** Returns the optional fields of `container.exited`, which only the containers of services have. */
export function exitEvidence(container: Container): Partial<EventPayloads['container.exited']> {
  const serviceId = container.config.labels['com.docker.swarm.service.id'];
  if (container.taskId === null || !serviceId) return {};
  const log = endOfLog(container.logs, LAST_LINES).map(({ text }) => text.slice(0, LINE_LENGTH));
  const isUnhealthy = container.health.status === 'unhealthy';
  return { serviceId, log, ...(isUnhealthy && { failedCheck: failedCheckOf(container)?.output }) };
}
