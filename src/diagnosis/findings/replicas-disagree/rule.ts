/** Two tasks of your own program answer the same request differently, because each keeps its own state. */
import { isOfLatestRequest } from '../last-failure.ts';
import { containerAt } from '../program-failing/cause.ts';
import { type Rule, serviceSubject } from '../rule.ts';

export const replicasDisagree: Rule<'replicas-disagree'> = (situation, found) => {
  const { network } = situation.snapshot;
  const disagreement = network?.programs?.disagreement;
  const service = situation.serviceWithId(disagreement?.server.workload.id);
  if (!disagreement || !service || !isOfLatestRequest(disagreement, situation)) return [];
  const { server, other, about, request, status, isTyped, at } = disagreement;
  const failed = found.ofCluster('request-failed');
  const isSameRequest = failed?.figures.result === status;
  const isReplaced = !network?.endpoints.some(({ container }) => container === other.id);
  return [
    {
      severity: 'note',
      subject: serviceSubject(service),
      since: at,
      figures: {
        ...{ about, request, status, isTyped, isReplaced },
        task: containerAt(server),
        other: containerAt(other),
        explains: isSameRequest ? [failed.id] : [],
      },
    },
  ];
};
