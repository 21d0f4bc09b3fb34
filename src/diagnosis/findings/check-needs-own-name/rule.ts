/** A health check looks up its own service, which enters DNS only once it is healthy. This rule reports it. */
import { isNamed } from '../../assessment/requests.ts';
import { SECOND } from '../../facts/history/event-ref.ts';
import { serviceRule } from '../rule.ts';

/** A check ends at most this long after its lookup has failed. */
const CHECK_TIME = 30 * SECOND;

export const checkNeedsOwnName = serviceRule<'check-needs-own-name'>((service, situation, found) => {
  const unhealthy = found.get(service.id, 'unhealthy');
  if (!unhealthy || situation.countsOf(service).believed > 0 || !service.networks) return null;
  // The program may look up its own name as well, so the check has to mention it. Of an image's check, only the output
  // is known.
  const check = `${service.healthCheck ?? ''} ${unhealthy.figures.output}`;
  // Reduce each word to a possible host name: `curl http://web:80/health` gives `curl`, `http` and `web`.
  const hosts = check.split(/:\/\/|[\s'"@=]/).map((word) => word.split(/[:/;]/)[0]);
  const lookup = situation.connections.find(
    ({ from, target, lastFailure }) =>
      from?.id === service.id &&
      lastFailure?.reason === 'name not found' &&
      lastFailure.at >= unhealthy.since.at - CHECK_TIME &&
      isNamed(service, target.host.replace(/^tasks\./, '')) &&
      hosts.includes(target.host),
  );
  return lookup ? { severity: 'note', since: unhealthy.since, figures: { name: lookup.target.host } } : null;
});
