/** Every recent reply of a service is a server error. This rule reports that as a finding. */
import { targetServiceOf } from '../../assessment/requests.ts';
import { SECOND } from '../../facts/history/event-ref.ts';
import { loadBehind } from '../failure-causes.ts';
import { type Rule, serviceSubject } from '../rule.ts';

/** A load balancer goes round the tasks, so a few errors in a row may come from one of them. */
const IN_A_ROW = 10;
const RECENT = 5 * SECOND;

export const serverErrors: Rule<'server-errors'> = (situation, found) =>
  situation.connections.flatMap((connection) => {
    const { key, from, to, target, errorRun, lastSuccessAt, lastStatus } = connection;
    // Only outside clients (no `from`) count, and only while replies still arrive.
    if (from || !errorRun || errorRun.count < IN_A_ROW || situation.now - (lastSuccessAt ?? 0) >= RECENT) return [];
    const service = targetServiceOf(connection, situation.snapshot);
    if (!service || service.id !== to?.id || situation.runningCount(service) <= 0) return [];
    // Leave it to a more specific finding if the service's own requests fail, or load explains the errors.
    if (found.withCode('requests-failing').some(({ figures }) => figures.from === service.name)) return [];
    if (loadBehind(service, situation, found)) return [];
    return {
      severity: 'problem',
      subject: serviceSubject(service),
      key,
      // The port may have belonged to another service before.
      since: Math.max(errorRun.since, situation.historyOf(service)?.published?.at ?? 0),
      figures: { port: target.port, status: lastStatus },
    };
  });
