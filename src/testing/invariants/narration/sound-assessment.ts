/** E0: the assessment, from which the page takes every count, agrees with a count made in the engine. */
import { type Observation, requireClaims } from './observation.ts';
import { isJob } from './true-state.ts';

const INVARIANT = 'E0 the assessment is true';

export function checkAssessment({ assessed, truth }: Observation): void {
  if (!assessed || !truth.manager) return;
  const { quorum, services } = assessed;
  const quorumClaims = {
    'that manager leads a majority': quorum.leader === (truth.leader?.name ?? null),
    'the managers are counted rightly': truth.isQuorum({ ...quorum, reachable: quorum.group.length }),
  };
  requireClaims(INVARIANT, 'the quorum', quorumClaims, { ...quorum, group: quorum.group.map(({ name }) => name) });
  for (const service of truth.services) {
    const counts = services.get(service.id);
    const claims = {
      'it wants that many tasks': counts?.desired === truth.desiredOf(service),
      'the managers count that many':
        isJob(service) || counts?.believed === truth.tasksOf(service).filter(truth.isCounted).length,
      'that many run': typeof counts?.running === 'number' && truth.isRunningCount(service, counts.running),
    };
    requireClaims(INVARIANT, service.spec.annotations.name, claims, counts);
  }
}
