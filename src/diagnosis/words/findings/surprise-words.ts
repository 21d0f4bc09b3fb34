/** The words for refused and hanging commands, and for the ways in which Swarm differs from `docker run` and `docker compose`. */
import { plural, t } from '@lingui/core/macro';
import type { Finding, FindingCode, Obstacle, Refusal } from '../../../protocol/finding.ts';
import { shortContainerName } from '../docker-terms.ts';
import { duration, listOf } from '../wording.ts';
import {
  anyAddressCause,
  anyAddressRemedy,
  dotEnvRemedy,
  explainRefusal,
  leaderCause,
  quorumRemedy,
  startOrderRemedy,
} from './refusal-words.ts';
import { servicePs } from './service-words.ts';
import { type FindingWords, sentences, type WordsTable } from './words.ts';

type Code =
  | 'command-refused'
  | 'command-waiting'
  | 'check-needs-own-name'
  | 'env-not-read'
  | 'port-open-to-all'
  | 'depends-on-ignored'
  | 'image-rebuilt'
  | 'stop-waiting'
  | 'update-drops-requests';

/** The swarm that got the command lacks an object, which the one on the page may have. */
const MISSING_FROM_SWARM: ReadonlySet<Refusal> = new Set([
  'no-service',
  'no-node',
  'no-stack',
  'no-network',
  'external-network',
  'no-secret',
  'no-config',
]);

export const surpriseWords: WordsTable<Code> = {
  'command-refused': ({ subject: { name: node }, figures }) => {
    const { command } = figures;
    const words = explainRefusal(figures, node);
    const isOtherSwarm = figures.isElsewhere && MISSING_FROM_SWARM.has(figures.reason);
    return {
      symptom: t`${command} failed on ${node}.`,
      ...words,
      cause: sentences(
        isOtherSwarm && t`${node} is in a separate swarm, which the page does not show.`,
        words.cause,
        figures.isPartial && t`At least one of its changes was accepted.`,
      ),
      ...(isOtherSwarm && { remedy: t`To reach the swarm on the page, run the command on one of its managers.` }),
    };
  },
  'command-waiting': ({ subject: { name: host }, figures: { command, obstacle } }) =>
    explainWait(command, host, obstacle),
  'check-needs-own-name': ({ subject: { name: service }, figures: { name } }) => ({
    symptom: t`The health check of ${service} looks up ${name}, a name that resolves only once a task is healthy.`,
    cause: t`So the check waits for its own success.`,
    command: `docker service inspect ${service}`,
    remedy: t`Let the check call localhost instead of ${name}.`,
  }),
  'env-not-read': ({ subject: { name: service }, figures }) => {
    const variables = listOf(figures.variables);
    return {
      symptom: t`docker stack deploy did not read .env to fill in ${variables} for ${service}.`,
      cause: t`Unlike docker compose, it uses only the variables that the shell has exported. Any other is empty, or takes its default.`,
      command: `docker service inspect --pretty ${service}`,
      remedy: dotEnvRemedy(),
    };
  },
  'port-open-to-all': ({ subject: { name: service }, figures: { address, port: number } }) => {
    const port = String(number);
    return {
      symptom: t`Port ${port} of ${service} is published on every node, not only on ${address}.`,
      cause: anyAddressCause(),
      command: 'docker service ls',
      remedy: anyAddressRemedy(),
    };
  },
  'depends-on-ignored': ({ subject: { name: service }, figures }) => {
    const dependencies = listOf(figures.dependencies);
    return {
      symptom: t`A stack ignores depends_on, so ${service} does not wait for ${dependencies}.`,
      cause: t`Swarm starts each service independently of the others.`,
      command: servicePs(service),
      remedy: startOrderRemedy(),
    };
  },
  'image-rebuilt': ({ subject: { name: service }, figures: { image, node, isRetried } }) => ({
    symptom: t`${image} was built on ${node}, but tasks of ${service} still run the old image.`,
    cause: isRetried
      ? t`The update left the service's image reference as it was, so Swarm saw no reason to replace a task.`
      : t`A build changes only the images of one node. Swarm replaces tasks when the service changes.`,
    command: servicePs(service),
    remedy: t`Push the image to a registry under a new tag, and give the service that tag with docker service update --image.`,
  }),
  'stop-waiting': ({ figures: { container: name, node, isTask, isRemoved, signal, graceSeconds, others = 0 } }) => {
    const [container, grace] = [shortContainerName(name), duration(graceSeconds)];
    return {
      symptom: isRemoved
        ? t`The removed task ${container} on ${node} has not exited on ${signal}.`
        : t`${container} on ${node} has not exited on ${signal}.`,
      cause: sentences(
        t`Docker waits for up to ${grace}, the grace period, and then kills it.`,
        others > 0 &&
          plural(others, {
            one: 'One more container has not exited either.',
            other: '# more containers have not exited either.',
          }),
      ),
      command: 'docker ps',
      host: node,
      remedy: sentences(
        t`The program may still be finishing. Process 1 of a container ignores a signal that it has no handler for. Add a handler, or use --init. If the program does get the signal, it may expect another --stop-signal.`,
        isTask ? t`To wait less, set --stop-grace-period.` : t`To wait less, use docker stop -t.`,
      ),
    };
  },
  'update-drops-requests': ({ subject: { name: service } }) => ({
    symptom: t`Requests reached tasks of ${service} that were not listening.`,
    cause: t`Without a health check, Swarm sends requests to a new task as soon as its container has started.`,
    command: `docker service inspect ${service}`,
    remedy: t`Add a check with --health-cmd. A task then gets requests, and the update goes on, only once it is healthy.`,
  }),
};

function explainWait(command: string, host: string, obstacle: Obstacle): FindingWords {
  const forLeader = (cause: string, remedy: string): FindingWords => ({
    symptom: t`${command} on ${host} is waiting for a leader.`,
    cause: sentences(leaderCause(), cause),
    command: 'docker info',
    host,
    remedy,
  });
  // The host itself may still act as the leader.
  const forMajority = (cause: string, remedy: string): FindingWords => ({
    ...forLeader(cause, remedy),
    symptom: t`${command} on ${host} is waiting for a majority of the managers.`,
  });
  switch (obstacle.is) {
    case 'election':
      return forLeader(t`No leader has taken over yet.`, quorumRemedy());
    case 'quorum':
      return forMajority(t`Without a quorum, nothing is committed, and no leader can be elected.`, quorumRemedy());
    case 'cut-off':
      return forMajority(
        t`${host} is cut off from the majority of the managers.`,
        t`Run the command on another manager.`,
      );
    case 'logs': {
      const { service, node } = obstacle;
      return {
        symptom: t`${command} is waiting, and ${node} does not answer.`,
        cause: t`Logs stay on the node that wrote them, so the command asks every node that has or had a task of ${service}.`,
        command: servicePs(service),
        remedy: t`Press Ctrl-C. To read the logs of one task, give its ID instead of the service.`,
      };
    }
    case 'node': {
      const { service, node } = obstacle;
      return {
        symptom: t`${command} is waiting for a task of ${service} on ${node}.`,
        cause: t`${node} does not answer, and the leader counts on it until it is marked Down.`,
        command: servicePs(service),
        remedy: detachRemedy(),
      };
    }
    case 'tasks': {
      const { service } = obstacle;
      return {
        symptom: t`${command} is still waiting for the tasks of ${service}.`,
        cause: t`It has no time limit.`,
        command: servicePs(service),
        remedy: detachRemedy(),
      };
    }
  }
}

const detachRemedy = (): string => t`Ctrl-C ends only the waiting, not the change. With --detach, it does not wait.`;

const FAILURES: ReadonlySet<FindingCode> = new Set(['crash-loop', 'task-rejected', 'unhealthy', 'not-restarted']);

/** Returns the notes that belong in the caption of a service's problem: one that may be behind it, and the command that it holds up. */
export function notesBeside({ id, code, subject }: Finding, findings: readonly Finding[]): Finding[] {
  if (subject.kind !== 'service') return [];
  const hasFailingCalls = findings.some((one) => one.code === 'requests-failing' && one.figures.from === subject.name);
  const mayLackDependency = code === 'unhealthy' ? hasFailingCalls : code !== 'task-rejected';
  const mayExplain = (note: Finding): boolean =>
    note.code === 'env-not-read' ||
    (note.code === 'check-needs-own-name' && code === 'unhealthy') ||
    (note.code === 'depends-on-ignored' && note.figures.isAhead && mayLackDependency);
  const hints = FAILURES.has(code) ? findings.filter((note) => note.subject.id === subject.id && mayExplain(note)) : [];
  const hint = hints.find((note) => note.code === 'check-needs-own-name') ?? hints[0];
  const waiting = findings.find(
    ({ code, cause }) => code === 'command-waiting' && cause && 'finding' in cause && cause.finding === id,
  );
  return [hint, waiting].filter((note) => note !== undefined);
}
