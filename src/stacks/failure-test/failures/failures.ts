/** Says why an experiment has failed. The run gives the symptoms, and the diagnosis their causes. */
import type { Failure } from '../../../protocol/failure-test.ts';
import type { Evidence } from '../evidence.ts';
import { looseFiles, lostData, splitDatabases, twoWriters, unloggedWrites } from './data.ts';
import { guessExcuse, registryExcuse } from './excuses.ts';
import { oldClients } from './old-clients.ts';
import { brokenRoute, failedAttempts } from './requests.ts';
import { jointStops, outdatedMounts } from './store-settings.ts';
import { failedDeployments, failedJobs, longOutages, shortages } from './tasks.ts';

export function failuresOf(evidence: Evidence): Failure[] {
  const own = evidence.plan.judge?.(evidence);
  // Whether a rollback overtakes the task that is still stopping is a matter of chance, which no setting changes.
  const pairs = evidence.plan.kind === 'broken-release' ? [] : evidence.writerPairs;
  const failures = [
    ...(own ? [own] : outages(evidence).map((one) => withExcuse(one, evidence))),
    ...pairs.map((pair) => twoWriters(pair, evidence)),
    ...lostData(evidence),
    ...(evidence.plan.isBaseline
      ? [
          ...splitDatabases(evidence),
          ...failedJobs(evidence),
          ...outdatedMounts(evidence),
          ...jointStops(evidence),
          ...oldClients(evidence),
          ...(evidence.baseline.isChecklist
            ? [
                ...looseFiles(evidence),
                ...unloggedWrites(evidence),
                ...failedDeployments(evidence),
                ...failedAttempts(evidence),
              ]
            : []),
        ]
      : []),
  ];
  const keyOf = ({ problem, service }: Failure): string => `${problem} ${service}`;
  return failures.filter((one, index) => failures.findIndex((other) => keyOf(other) === keyOf(one)) === index);
}

function withExcuse(failure: Failure, { plan, baseline, snapshot, excuseFor }: Evidence): Failure {
  const subject = [...baseline.subjects.values()].find(({ service }) => service.name === failure.service);
  if (!subject || !baseline.isChecklist) return failure;
  return {
    ...failure,
    ...(plan.isBaseline
      ? { ...guessExcuse(failure, baseline), ...excuseFor(subject) }
      : registryExcuse(subject, failure, snapshot)),
  };
}

function outages(evidence: Evidence): Failure[] {
  // While a service is missing, the requests that fail are its effect.
  if (evidence.short.length > 0) return shortages(evidence);
  return [...evidence.failing.map((route) => brokenRoute(route, evidence)), ...longOutages(evidence)];
}
