/** The load balancer has forgotten an idle connection. The finding lasts until either end is changed. */
import { SECOND } from '../../facts/history/event-ref.ts';
import { type Rule, serviceSubject } from '../rule.ts';

export const idleTimeout: Rule<'idle-timeout'> = (situation) =>
  situation.connections.flatMap(({ key, from, to, failures }) => {
    const run = failures?.find(({ detail }) => detail?.code === 'idle-timeout');
    const service = run && situation.serviceWithId(from?.id);
    if (run?.detail?.code !== 'idle-timeout' || !service) return [];
    const { service: target, idleSeconds } = run.detail;
    const { services } = situation.history.services;
    if ([service.id, to?.id ?? ''].some((id) => (services.get(id)?.changed?.at ?? 0) > run.at)) return [];
    // Drop the finding after two idle periods without a new failure, unless a task of the caller stays ended.
    if (!service.left && situation.now - run.at > 2 * idleSeconds * SECOND) return [];
    return {
      severity: 'problem',
      subject: serviceSubject(service),
      key,
      since: run.since,
      figures: { target, idleSeconds },
    };
  });
