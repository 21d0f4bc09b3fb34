/** Gathers the failures of all experiments into problems, and applies the stack file's acceptances. */
import { t } from '@lingui/core/macro';
import type { Acceptance, Experiment, Failure, Problem } from '../../protocol/failure-test.ts';
import { PROBLEM_IDS, type ProblemId, SEVERITIES, type Severity } from '../../protocol/stack-problems.ts';
import type { Baseline } from './baseline.ts';
import type { Subject } from './subjects.ts';

export function titleOf(id: ProblemId): string {
  return {
    'not-running': t`A service does not run`,
    'needs-manager': t`The proxy does not work on a worker`,
    'dead-route': t`Requests fail`,
    'two-writers': t`Two servers use one data folder`,
    'separate-databases': t`Replicas are separate databases`,
    'data-outside-mount': t`Data ends with its task`,
    'data-left-behind': t`Data stays behind on a node`,
    'data-folder-changes': t`A new task uses another data folder`,
    'volume-differs': t`A volume differs between nodes`,
    'majority-lost': t`One failure takes a cluster's majority`,
    'not-restarted': t`A task is not restarted`,
    'needless-pin': t`A service without data is tied to one node`,
    'stale-address': t`A caller keeps an old address`,
    'long-outage': t`An outage lasts too long`,
    'update-stuck': t`An update does not finish`,
    'update-loses-requests': t`An update loses requests`,
    'broken-release': t`A broken release takes a service down`,
    unconfirmed: t`A service fails here, but may work for you`,
    'old-docker-api': t`Docker 29 refuses this version of the proxy`,
    'one-node': t`The swarm has only one node`,
    'no-quorum': t`The managers lose their quorum`,
    pinned: t`A pinned service waits for its node`,
    'members-stop-together': t`One deployment stops a cluster's members together`,
    'host-folder': t`A host folder differs between nodes`,
    'no-spare-node': t`No other node has room`,
    'runs-once': t`A service is set never to restart`,
    'slow-restart': t`A background service restarts late`,
    'no-rollback': t`A single replica stays down after a broken release`,
  }[id];
}

/** These belong to the swarm, so any service can accept them for all. */
const OF_THE_SWARM: readonly ProblemId[] = ['one-node', 'no-quorum'];

const accepts = ({ behaviour, service, cluster }: Subject, failure: Failure, all: Baseline['subjects']): boolean =>
  behaviour.accept?.[failure.problem] !== undefined &&
  (service.name === failure.service ||
    OF_THE_SWARM.includes(failure.problem) ||
    (failure.problem === 'members-stop-together' &&
      (cluster?.serviceIds ?? []).some((id) => all.get(id)?.service.name === failure.service)));

export function problemsOf(experiments: readonly Experiment[], { subjects, places }: Baseline): Problem[] {
  const accepting = [...subjects.values()].filter(({ behaviour }) => behaviour.accept);
  const open = experiments
    .flatMap(({ id, failures }) =>
      failures.map((one) => ({ ...one, name: places.nameOf(one.service), experiment: id })),
    )
    .filter((failure) => !accepting.some((subject) => accepts(subject, failure, subjects)));
  return PROBLEM_IDS.flatMap((id) => {
    const all = open.filter(({ problem }) => problem === id);
    if (all.length === 0) return [];
    const services = [...new Set(all.map(({ service }) => service))].sort();
    return {
      id,
      severity: SEVERITIES[id],
      title: titleOf(id),
      cases: services.map((name) => all.find(({ service }) => service === name)!),
      experiments: [...new Set(all.map(({ experiment }) => experiment))],
      fix: null,
      whyNoFix: '',
    };
  });
}

export function acceptancesOf(
  experiments: readonly Experiment[],
  { subjects, services, places }: Baseline,
): Acceptance[] {
  const failures = experiments.flatMap((one) => one.failures);
  return [...subjects.values()].flatMap((subject) =>
    PROBLEM_IDS.flatMap((problem) => {
      const reason = subject.behaviour.accept?.[problem];
      if (reason === undefined) return [];
      const applies = failures.some((failure) => failure.problem === problem && accepts(subject, failure, subjects));
      // Nothing is known of a service that no experiment could test.
      if (!applies && !services.includes(subject)) return [];
      const place = places.placeOf(subject.service.name, ['x-swarmscope', 'accept', problem]);
      return { problem, name: subject.name, reason, applies, place };
    }),
  );
}

/** Gives each failure the remedy that was tried, and sets aside those that do not count. */
export function withVerdict(experiment: Experiment, problems: readonly Problem[], failOn: Severity): Experiment {
  const [failures, tolerated]: [Failure[], Failure[]] = [[], []];
  for (const failure of experiment.failures) {
    const problem = problems.find(({ id }) => id === failure.problem);
    const open = problem?.cases.find(({ service }) => service === failure.service);
    const counts = open && (failOn === 'risk' || problem?.severity === 'error');
    (counts ? failures : tolerated).push({ ...failure, remedy: open?.remedy ?? '' });
  }
  return { ...experiment, passed: failures.length === 0, failures, ...(tolerated.length > 0 && { tolerated }) };
}
