/** Lets a request of the user's own break the checklist's first promise, since the test asks only for pages. */
import { t } from '@lingui/core/macro';
import type { Checklist } from '../../protocol/checklist.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';

/** Connections to a task that has just been replaced may fail for this long. */
const SETTLING = 15_000_000;

/** Returns true if the stack's tasks have all run undisturbed for a while before this time. */
export function isCalm({ services, tasks, machines, commands }: Snapshot, at: number): boolean {
  const own = services.filter(({ stack }) => stack === commands?.file?.stack);
  const current = tasks.filter(
    ({ serviceId, desiredState }) => desiredState !== 'shutdown' && own.some(({ id }) => id === serviceId),
  );
  return (
    at - (commands?.file?.at ?? 0) > SETTLING &&
    current.every(
      ({ state, since, machine }) =>
        state === 'complete' ||
        (state === 'running' &&
          at - since > SETTLING &&
          machines.some(({ name, power, cable }) => name === machine && power && cable)),
    )
  );
}

export interface FailedRequest {
  service: string;
  status: number;
}

/** Returns the user's latest request, if the stack has answered it with an error of its own. */
export function failedRequest(snapshot: Snapshot): FailedRequest | null {
  const { typedRequest: request, services, commands, links = [] } = snapshot;
  if (!request || request.status < 500 || links.length > 0 || !isCalm(snapshot, request.flow.openedAt)) return null;
  const service = services.find(
    ({ stack, ports }) =>
      stack === commands?.file?.stack && ports.some(({ published }) => published === request.flow.target.port),
  );
  return service ? { service: service.name, status: request.status } : null;
}

export function withFailedRequest(checklist: Checklist, request: FailedRequest | null): Checklist {
  const [answers, ...others] = checklist.verdicts;
  if (!request || answers!.breach) return checklist;
  const { service, status } = request;
  const name = service.slice(checklist.stack.length + 1);
  const lead = t`${name} answered your request with HTTP ${status}.`;
  const cause = t`The deployed version failed while every task was running.`;
  const rest = t`That counts until you deploy again.`;
  const breach = {
    problem: 'dead-route',
    service,
    experiment: 'start:',
    lead,
    rest,
    cause,
    advice: '',
    place: null,
  } as const;
  return { ...checklist, verdicts: [{ ...answers!, state: 'broken', note: lead, breach }, ...others] };
}
