/** A database refuses a client's password, user or database name. */
import type { Workload } from '../../../protocol/connection-view.ts';
import type { FindingCode, Subject } from '../../../protocol/finding.ts';
import type { RefusedLogin } from '../../../protocol/mismatch.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { isLatestAttempt, SHOWN_FOR } from '../last-failure.ts';
import { type FindingSet, machineSubject, type Rule, serviceSubject } from '../rule.ts';

const EFFECTS: Record<RefusedLogin['by'], readonly FindingCode[]> = {
  user: [],
  program: ['crash-loop', 'task-failed', 'not-restarted', 'unhealthy', 'server-errors'],
  check: ['unhealthy'],
};

export const loginRefused: Rule<'login-refused'> = (situation, found) =>
  (situation.snapshot.network?.refusedLogins ?? []).flatMap((login) => {
    const { mismatch, server, by, since, at, event } = login;
    const subject = subjectOf(login, situation);
    if (!subject) return [];
    const explains = effectsOf(login, subject, found);
    const isRecent = by === 'program' && situation.now - at < SHOWN_FOR;
    const holds =
      by === 'user'
        ? isLatestAttempt(at, event, situation)
        : (isRecent || explains.length > 0) &&
          [login.client, server].every((one) => isUnchanged(one, event, situation));
    const key = `${by}:${login.client?.id}:${server.id}`;
    const figures = { mismatch, by, server: server.kind, explains };
    return holds ? { severity: 'note', subject, key, since, event, figures } : [];
  });

function subjectOf({ client, machine }: RefusedLogin, situation: Situation): Subject | undefined {
  const [service, host] = [situation.serviceWithId(client?.id), situation.machineNamed(machine)];
  return service ? serviceSubject(service) : host && machineSubject(host);
}

/** Returns true if the service or the container still exists, with the settings that it had at this event. */
function isUnchanged(workload: Workload | null, event: number, situation: Situation): boolean {
  if (workload?.kind !== 'service')
    return situation.snapshot.machines.some(({ containers }) => containers.some(({ id }) => id === workload?.id));
  const service = situation.serviceWithId(workload.id);
  return service !== undefined && (situation.historyOf(service)?.specChanged?.id ?? 0) < event;
}

/** Returns the ids of the client's failures, and that of the user's request if the client answered it with an error. */
function effectsOf({ client, by }: RefusedLogin, subject: Subject, found: FindingSet): string[] {
  const own =
    subject.kind === 'service' ? found.about(subject.id).filter(({ code }) => EFFECTS[by].includes(code)) : [];
  const request = by === 'program' ? found.ofCluster('request-failed') : undefined;
  const end = request?.figures.end;
  const isByClient = end?.is === 'answered' && end.status >= 500 && `${end.server}.`.startsWith(`${client?.name}.`);
  return [...own, ...(request && isByClient ? [request] : [])].map(({ id }) => id);
}
