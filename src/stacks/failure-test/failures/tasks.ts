/**
 * The failures in which a service lacks tasks. A `Subject` is a service as it was before the experiments, and a
 * `Standing` holds its live and wanted tasks now. `plan` is the experiment; with `isBaseline`, it injects no fault.
 */

import { t } from '@lingui/core/macro';
import { assess } from '../../../diagnosis/assessment/assess.ts';
import { sentences } from '../../../diagnosis/words/findings/words.ts';
import { shortList } from '../../../diagnosis/words/wording.ts';
import type { Failure } from '../../../protocol/failure-test.ts';
import type { Finding, FindingCode } from '../../../protocol/finding.ts';
import type { ProblemId } from '../../../protocol/stack-problems.ts';
import { SECOND } from '../../../sandbox/copy/trial.ts';
import type { Standing } from '../../../sandbox/observer/standing.ts';
import type { Baseline } from '../baseline.ts';
import { type Evidence, type Explanation, explainFinding, failure, findingAbout } from '../evidence.ts';
import { TASK_PATIENCE } from '../plan-watch.ts';
import { isReached } from '../routes.ts';
import { keepsMajority, PIN, type Subject, withCallers } from '../subjects.ts';
import { explainExit } from './exits.ts';
import { guessedHardware, guessedLabels, guessedSettings, guessedSize, hasGuessedConfiguration } from './premises.ts';

/**
 * Returns a failure for each service that stayed short of tasks, except one that only suffers from another, and a
 * member of a replicated store that still has its majority.
 */
export function shortages(evidence: Evidence): Failure[] {
  const { short, plan, baseline, snapshot } = evidence;
  const all = short.map((standing) => shortage(standing, evidence));
  const needsFailedService = (one: Failure): boolean =>
    all.some((other) => other.callers.includes(one.service) && !one.callers.includes(other.service));
  // A program that keeps exiting, or has used up its restarts, is not to blame while a service that it needs is away.
  const isEffect = (one: Failure): boolean =>
    needsFailedService(one)
      ? one.problem === 'not-running' ||
        (one.problem === 'not-restarted' && one.service !== plan.subject && plan.kind !== 'restart')
      : one.problem === 'not-running' && all.some(({ problem }) => problem !== 'not-running');
  const hasSurvived = ({ service }: Standing): boolean =>
    !plan.isBaseline && !plan.isUpdate && keepsMajority(baseline.subjects.get(service.id)!, snapshot);
  const rootFailures = all.every(isEffect) ? all : all.filter((one) => !isEffect(one));
  return all.flatMap((entry, at) => {
    if (!rootFailures.includes(entry) || hasSurvived(short[at]!)) return [];
    return plan.isBaseline && isInDoubt(entry, short[at]!, evidence) ? { ...entry, problem: 'unconfirmed' } : entry;
  });
}

/** Returns true if the program may have exited only because the simulator lacks files that the real one has. */
function isInDoubt({ finding, cause }: Failure, { service }: Standing, { baseline }: Evidence): boolean {
  const subject = baseline.subjects.get(service.id)!;
  const { Command = [], Args = [] } = subject.spec.TaskTemplate.ContainerSpec ?? {};
  // The command is a shell script, as in `sh -c` or `bash -ec`, and has not found a file.
  const missesFile = /sh -\w*c /.test([...Command, ...Args].join(' ')) && /No such file/.test(cause);
  return (
    (finding === 'crash-loop' || finding === 'not-restarted') &&
    (missesFile || hasGuessedConfiguration(subject, baseline))
  );
}

/** Returns true if nothing is known to call the service: it has no port, no route and no caller, and is no store. */
function isBackground({ id, service, store }: Subject, { routes, snapshot }: Baseline): boolean {
  const isRouted = Object.keys(service.labels ?? {}).some((key) => /^(traefik\..*rule$|caddy)/.test(key));
  return (
    !store && !isRouted && service.ports.length === 0 && !isReached(id, routes) && withCallers(id, snapshot).size === 1
  );
}

/** The findings that can explain missing tasks, the most informative first. */
const SHORTAGES: readonly FindingCode[] = [
  'unschedulable',
  'unallocated',
  'task-rejected',
  'not-restarted',
  'task-paused',
  'unhealthy',
  'crash-loop',
  'no-eligible-node',
  'update-paused',
  'quorum-lost',
  'no-manager',
  'task-failed',
  'update-running',
];

function shortage({ service, live, wanted }: Standing, evidence: Evidence): Failure {
  const { plan, baseline, snapshot } = evidence;
  const subject = baseline.subjects.get(service.id)!;
  const { name } = subject;
  const running = live.length;
  const desired = Math.max(running + 1, wanted);
  const isUpdate = plan.isUpdate === true && plan.serviceId === service.id;
  const affectedIds = running === 0 ? withCallers(service.id, snapshot) : new Set();
  const callers = snapshot.services.flatMap((one) =>
    one.id !== service.id && affectedIds.has(one.id) ? one.name : [],
  );
  const names = shortList(callers.map(baseline.places.nameOf));
  const minutes = TASK_PATIENCE / SECOND / 60;
  const finding = findingAbout(service.id, SHORTAGES, evidence);
  if (isUpdate && finding?.code === 'update-running' && finding.severity === 'progress')
    return failure(subject, evidence, {
      is: 'tasks-missing',
      problem: 'update-stuck',
      symptom: t`The update of ${name} has made no progress for ${minutes} minutes.`,
      cause: t`It is still under way, but the test does not wait longer.`,
      remedy: t`Check its update delay and its health check.`,
      finding: finding.code,
      setting: ['deploy', 'update_config'],
    });
  const explanation = explainFinding(finding, evidence, isUpdate) ?? {
    cause: t`It has gained no task for ${minutes} minutes.`,
    remedy: t`Check its restart delay and its health check.`,
    finding: null,
    setting: ['deploy'],
  };
  const shortfall = plan.isBaseline
    ? t`${name} has ${running} of ${desired} tasks running.`
    : evidence.isCutOff
      ? t`${name} is not back after ${minutes} minutes: ${running} of ${desired} tasks run.`
      : t`${name} does not recover: ${running} of ${desired} tasks run.`;
  const symptom = isUpdate ? t`The update of ${name} does not finish.` : shortfall;
  const problemAfterFault = (): ProblemId =>
    isUpdate && finding?.code !== 'crash-loop' ? 'update-stuck' : problemOf(subject, finding, evidence);
  const problem = plan.isBaseline ? 'not-running' : problemAfterFault();
  return failure(subject, evidence, {
    is: 'tasks-missing',
    problem,
    symptom: sentences(symptom, names && t`Calls from ${names} fail as a result.`),
    callers,
    ...explanation,
    ...problemSpecificAdvice(problem, subject, evidence),
    ...(problem === 'not-running' && readOnlyAdvice(subject, explanation, baseline)),
    ...(/^(not-running|not-restarted|update-stuck)$/.test(problem) && explainExit(subject, evidence, true)),
  });
}

function readOnlyAdvice(
  { spec, service }: Subject,
  { cause }: Explanation,
  { places }: Baseline,
): Partial<Explanation> {
  if (!spec.TaskTemplate.ContainerSpec?.ReadOnly || !/read-only file system/i.test(cause)) return {};
  const isDropped = places.written(service.name, 'tmpfs') !== undefined;
  return {
    cause: sentences(cause, isDropped && t`\`docker stack deploy\` ignores the key \`tmpfs\`.`),
    remedy: t`Mount each folder that it writes to under \`volumes\`, with \`type: tmpfs\` if the files need not last.`,
    setting: [isDropped ? 'tmpfs' : 'read_only'],
  };
}

/** Classifies why a service did not recover. The first rule that applies wins. */
function problemOf(subject: Subject, finding: Finding | undefined, { plan, baseline, snapshot }: Evidence): ProblemId {
  const { id, service, store, cluster, spec } = subject;
  const isUsed = isReached(id, baseline.routes);
  if (plan.lostNodes && baseline.nodes.length === 1) return 'one-node';
  if (assess(snapshot).quorum.leader === null) return 'no-quorum';
  // A stand-in stays up even if the real program is a migration that ends.
  if (finding?.code === 'not-restarted')
    return service.restarts === 'never' && isBackground(subject, baseline) ? 'runs-once' : 'not-restarted';
  // If placement is not the obstacle, a long restart delay (in nanoseconds) may be.
  if (finding?.code !== 'unschedulable' && finding?.code !== 'no-eligible-node')
    return (spec.TaskTemplate.RestartPolicy?.Delay ?? 0) / 1000 >= TASK_PATIENCE / 2
      ? slowRecoveryProblem(subject, baseline)
      : 'not-running';
  // From here on, no node can take the task. A twin is another member of its store with the same constraints. Without
  // one, the members may share a node only because the import guessed the node labels.
  const hasTwin = baseline.services.some(
    (one) =>
      one !== subject && one.cluster === cluster && String(one.service.constraints) === String(service.constraints),
  );
  const isByChoice = hasTwin || guessedLabels(subject, baseline).length === 0;
  if (cluster && cluster.size >= 3 && baseline.nodes.length >= 3 && isByChoice) return 'majority-lost';
  const filters = finding.code === 'unschedulable' ? finding.figures.filters : [];
  if (!service.isConstrained || filters.some((one) => one !== 'constraints' && one !== 'ready')) return 'no-spare-node';
  const needsItsNode =
    store || service.mounts || service.ports.some(({ mode }) => mode === 'host') || service.mode === 'global';
  return isUsed && !needsItsNode && service.constraints?.some((one) => PIN.test(one)) ? 'needless-pin' : 'pinned';
}

/**
 * Returns the cause and remedy that replace the diagnosis's own for this problem. The diagnosis advises to let the
 * tasks move, for example, which would part a service from its data.
 */
function problemSpecificAdvice(
  problem: ProblemId,
  subject: Subject,
  { baseline, plan }: Evidence,
): Partial<Explanation & Failure> {
  const { id, store, cluster, live } = subject;
  const hasLocalData = baseline.markers.some(({ serviceId, isShared }) => serviceId === id && !isShared);
  switch (problem) {
    case 'not-running':
      return { restsOn: guessedSettings(subject, baseline) };
    case 'long-outage':
    case 'slow-restart':
      return {
        cause: t`Its new task waits for the restart \`delay\`.`,
        setting: ['deploy', 'restart_policy', 'delay'],
      };
    case 'one-node':
      return {
        cause: t`No other node can take over, whatever the file says.`,
        remedy: t`To survive the loss of a node, run three managers.`,
        setting: null,
      };
    case 'no-quorum':
      return {
        cause: t`Without a majority of the managers, Swarm replaces no task.`,
        ...(plan.kind === 'zone' && {
          remedy: t`Spread the managers over three zones.`,
          restsOn: guessedLabels(subject, baseline),
        }),
      };
    case 'majority-lost':
      return {
        cause: t`Too many members of the cluster are tied to the same node.`,
        remedy: t`Give each member a node of its own.`,
      };
    case 'pinned':
      return {
        cause: t`No other node meets the constraints.`,
        restsOn: hasLocalData ? [] : guessedLabels(subject, baseline),
        ...(hasLocalData && {
          remedy: sentences(
            t`Keep the constraint, because it protects the data.`,
            !cluster &&
              live.length === 1 &&
              t`To do without it, the data has to be replicated, or on shared storage that only one task uses at a time.`,
          ),
        }),
      };
    case 'no-spare-node':
      return {
        cause: t`Every other node lacks the resources or the port, or has as many tasks as the service allows.`,
        restsOn: [
          ...guessedLabels(subject, baseline),
          ...guessedHardware(subject, baseline),
          ...guessedSize(baseline, () => 'MANAGERS+WORKERS'),
        ],
        ...((store || hasLocalData) && { remedy: t`Keep the limit, because it keeps the tasks and their data apart.` }),
      };
    default:
      return {};
  }
}

/** Reports failed jobs as unconfirmed: a job's script often needs more of the real programs than the simulator has. */
export function failedJobs(evidence: Evidence): Failure[] {
  const { snapshot, baseline } = evidence;
  return snapshot.services.flatMap((service) => {
    if (!service.mode.endsWith('-job') || service.completed) return [];
    const ended = snapshot.tasks.findLast(({ serviceId, err }) => serviceId === service.id && err !== '');
    const name = baseline.places.nameOf(service.name);
    return ended
      ? failure({ service }, evidence, {
          is: 'tasks-missing',
          problem: 'unconfirmed',
          symptom: t`The job ${name} does not complete.`,
          cause: `“${ended.err}”`,
          setting: ['command'],
        })
      : [];
  });
}

/** Reports a deployment that Swarm has paused or taken back, after which the files say one thing and the tasks another. */
export function failedDeployments(evidence: Evidence): Failure[] {
  return evidence.baseline.services.flatMap((subject) => {
    const { name, service } = subject;
    const { state = '', message = '' } = service.updateStatus ?? {};
    if (!/paused|rollback/.test(state)) return [];
    const error = evidence.snapshot.tasks.findLast(({ serviceId, err }) => serviceId === service.id && err)?.err;
    return failure(subject, evidence, {
      is: 'tasks-missing',
      // After a pause the service may well answer, if only partly in its new version.
      problem: state === 'rollback_completed' ? 'not-running' : 'update-stuck',
      symptom:
        state === 'rollback_completed'
          ? t`The new version of ${name} was rolled back.`
          : t`The update of ${name} has paused.`,
      cause: `“${error ?? message}”`,
      setting: ['image'],
      ...explainExit(subject, evidence),
    });
  });
}

const slowRecoveryProblem = (subject: Subject, baseline: Baseline): ProblemId =>
  isBackground(subject, baseline) ? 'slow-restart' : 'long-outage';

export function longOutages(evidence: Evidence): Failure[] {
  const { stopped, baseline, plan } = evidence;
  const { maxOutage, subjects } = baseline;
  return [...stopped].flatMap(([id, span]) => {
    const subject = subjects.get(id)!;
    const [name, seconds] = [subject.name, Math.ceil(span / SECOND)];
    if (seconds <= maxOutage || (subject.cluster && plan.kind !== 'restart')) return [];
    return failure(subject, evidence, {
      is: 'long-outage',
      problem: slowRecoveryProblem(subject, baseline),
      symptom: t`${name} has no running task for ${seconds} s, and ${maxOutage} s are allowed.`,
      cause: t`Its new task starts late, or takes long to become healthy.`,
      remedy: t`Check its restart delay and its health check.`,
      setting: ['deploy', 'restart_policy'],
    });
  });
}
