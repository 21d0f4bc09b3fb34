/** The words for findings about tasks that do not start or do not stay up. */

import { plural, t } from '@lingui/core/macro';
import type { ExitFigures, FindingFigures } from '../../../protocol/finding.ts';
import { bindAdvice, loginAdvice, memoryAdvice, platformAdvice, wrongPlatformAdvice } from '../container-remedies.ts';
import { errorText, shortImageName } from '../docker-terms.ts';
import { listOf } from '../wording.ts';
import { servicePs, taskName } from './service-words.ts';
import { type FindingWords, sentences, type WordsTable } from './words.ts';

type Explanation = Pick<FindingWords, 'cause' | 'remedy'>;

const logsOf = (service: string): string => `docker service logs ${service}`;

export const taskWords: WordsTable<
  'task-rejected' | 'task-failed' | 'crash-loop' | 'task-paused' | 'unhealthy' | 'not-restarted'
> = {
  'task-rejected': ({ subject: { name: service }, figures }) => {
    const { count } = figures;
    const task = taskName(figures.task, figures.node);
    return {
      symptom: figures.isJob
        ? t`The tasks of the job ${service} cannot be started.`
        : plural(count, { one: `${task} cannot be started.`, other: `# tasks of ${service} cannot be started.` }),
      ...rejection(service, figures),
      command: servicePs(service),
    };
  },
  'task-failed': ({ subject: { name: service }, figures }) => ({
    symptom: exitText(figures),
    cause: sentences(
      figures.reason.is !== 'finished' && exitExplanation(figures).cause,
      figures.isStartedAgain && t`Its container has been started again by hand, but a task that has ended stays ended.`,
      t`Replacing it takes a leader, a restart policy that allows it, and a suitable node.`,
      othersEnded(figures.others),
    ),
    command: servicePs(service),
    remedy: '',
  }),
  'crash-loop': ({ subject: { name: service }, figures }) => {
    const { exitCode, slots, others = 0, nearly = 0 } = figures;
    const { cause, remedy } = loopExplanation(figures);
    const task = taskName(figures.task, figures.node);
    return {
      symptom:
        exitCode === null
          ? t`${task} keeps exiting.`
          : figures.isJob
            ? t`The tasks of the job ${service} keep exiting with code ${exitCode}.`
            : plural(slots, {
                one: `${task} keeps exiting with code ${exitCode}.`,
                other: `# tasks of ${service} keep exiting with code ${exitCode}.`,
              }),
      cause: sentences(
        cause,
        others > 0 &&
          plural(others, {
            one: 'One more task keeps exiting with another code.',
            other: '# more tasks keep exiting with other codes.',
          }),
        nearly > 0 &&
          (figures.isGlobal
            ? plural(nearly, {
                one: 'On one more node, two tasks in a row have exited.',
                other: 'On # more nodes, two tasks in a row have exited.',
              })
            : plural(nearly, {
                one: 'In one more replica, two tasks in a row have exited.',
                other: 'In # more replicas, two tasks in a row have exited.',
              })),
      ),
      remedy,
      command: figures.reason.is === 'error' ? logsOf(service) : servicePs(service),
    };
  },
  'task-paused': ({ figures: { task, node, container, others } }) => ({
    symptom: t`The container of ${task} on ${node} is paused.`,
    cause: sentences(
      t`Swarm still counts the task as running, and a request that goes to it gets no answer.`,
      others > 0 &&
        plural(others, {
          one: 'One more task of the service is paused.',
          other: '# more tasks of the service are paused.',
        }),
    ),
    command: 'docker ps',
    host: node,
    remedy: t`Run docker unpause ${container} on ${node}.`,
  }),
  unhealthy: ({ subject: { name: service }, figures }) => {
    const { task: name, node, stopped, others = 0, output } = figures;
    const task = taskName(name, node);
    return {
      symptom:
        stopped > 1
          ? t`${task} keeps failing its health check.`
          : stopped === 1
            ? t`${task} was stopped as unhealthy.`
            : t`${task} fails its health check.`,
      cause: sentences(
        others > 0 &&
          plural(others, { one: 'One more task has failed the check.', other: '# more tasks have failed the check.' }),
        output && t`The check says: “${output}”`,
        stopped > 0
          ? t`Swarm replaces an unhealthy task, and sends no requests to a new one until it is healthy.`
          : t`Swarm stops the task if too many checks in a row fail.`,
      ),
      ...(node && stopped === 0 ? { command: 'docker ps', host: node } : { command: servicePs(service) }),
      remedy: healthRemedy(figures),
    };
  },
  'not-restarted': ({
    subject: { name: service },
    figures: { task: name, count, policy, exit, isOutdated, isMixed, isRejected },
  }) => {
    const task = taskName(name, exit?.node);
    return {
      // The container of a task that was lost with its node may still run.
      symptom:
        isRejected && (count === 1 || !isMixed)
          ? plural(count, {
              one: `${task} could not be started, and is not tried again.`,
              other: `# tasks of ${service} could not be started, and are not tried again.`,
            })
          : exit
            ? plural(count, {
                one: `${task} has ended, and is not restarted.`,
                other: `# tasks of ${service} have ended, and are not restarted.`,
              })
            : plural(count, {
                one: `A task of ${service} is not replaced.`,
                other: `# tasks of ${service} are not replaced.`,
              }),
      cause: sentences(
        policyText(policy, exit?.exitCode),
        isOutdated && t`The task keeps the policy of the spec that it was created with.`,
        isMixed && t`They did not all end in the same way.`,
        exit && exit.exitCode !== null && exitText(exit),
        exit && exit.reason.is !== 'finished' && exitExplanation(exit).cause,
      ),
      command: servicePs(service),
      remedy: t`Remove the cause, then run docker service update --force ${service}.`,
    };
  },
};

const othersEnded = (others = 0): string =>
  others > 0 ? plural(others, { one: 'One more task has ended too.', other: '# more tasks have ended too.' }) : '';

/** The errors of common resolvers and servers for a name that DNS does not know. */
const UNKNOWN_NAME =
  /host not found|name not found|no such host|could not translate host name|name or service not known|ENOTFOUND/i;

const mayStayUp = (service: string): string => t`It reaches ${service} again, so it may stay up now.`;

function healthRemedy({ unreached: target, isReached, output }: FindingFigures['unhealthy']): string {
  if (!target && output.includes('exceeded timeout'))
    return t`Find out why the check is slow, or allow it more time with --health-timeout.`;
  if (output.includes('"/bin/sh": executable file not found'))
    return t`The image has no shell, which --health-cmd needs. Give the test as ["CMD", …] in a stack file, or turn it off with --no-healthcheck.`;
  if (target && isReached) return mayStayUp(target);
  return target
    ? t`First find out why it cannot reach ${target}. If the check still fails after that, run its command in the container with docker exec.`
    : t`Run the check's command in the container with docker exec. If it is wrong, correct it with --health-cmd. If the program starts slowly, set --health-start-period.`;
}

export function exitText({ task, node, exitCode }: Pick<ExitFigures, 'task' | 'node' | 'exitCode'>): string {
  if (exitCode === null || !node) return t`${task} has ended.`;
  return t`${task} on ${node} exited with code ${exitCode}.`;
}

function policyText(policy: FindingFigures['not-restarted']['policy'], exitCode: number | null | undefined): string {
  if (policy?.condition === 'none') return t`Its restart condition is none.`;
  if (policy?.condition === 'on-failure' && exitCode === 0)
    return t`Its restart condition is on-failure, and exit code 0 is no failure.`;
  if (!policy?.maxAttempts) return t`Its restart policy allows no more restarts.`;
  return plural(policy.maxAttempts, {
    one: 'Its restart policy allows one attempt (max_attempts), which is used up.',
    other: 'Its restart policy allows # attempts (max_attempts), which are used up.',
  });
}

/** Advice is a list of sentences, of which the last is the remedy. */
const explanationOf = (advice: readonly string[]): Explanation => ({
  cause: sentences(...advice.slice(0, -1)),
  remedy: advice.at(-1) ?? '',
});

function exitExplanation({ reason, log, node, error: message }: ExitFigures): Explanation {
  switch (reason.is) {
    case 'out-of-memory':
      return explanationOf(memoryAdvice(reason));
    case 'wrong-platform':
      return explanationOf(wrongPlatformAdvice(reason, node ?? ''));
    case 'finished':
      return {
        cause: t`Its command ends without an error, and a service restarts whatever ends.`,
        remedy: t`Give it a command that keeps running. For work that ends, remove the service and create it with --mode replicated-job or global-job.`,
      };
    case 'killed':
      return { cause: t`It was ended from outside.`, remedy: '' };
    case 'unhealthy':
      return { cause: t`Swarm stopped it as unhealthy.`, remedy: '' };
    case 'error': {
      const error = errorText(message);
      return {
        cause: log
          ? t`Its log says: “${log}”`
          : error
            ? t`Last error: ${error}.`
            : t`Its log is empty, or its log driver keeps none.`,
        remedy: UNKNOWN_NAME.test(log)
          ? t`Check that a service has that name and a running task, and that both are on the same overlay network.`
          : t`Read the whole log, then correct the command, the environment or the image with docker service update.`,
      };
    }
  }
}

/** A failed request need not be the reason for the exit, so it is stated beside the log. */
function loopExplanation(figures: FindingFigures['crash-loop']): Explanation {
  const { cause, remedy } = exitExplanation(figures);
  const { unreached: target, isReached, regained = [], reason, lacks, stillFailing } = figures;
  const prospect = (reached: string): string =>
    stillFailing ? t`Its last request to ${stillFailing} failed too.` : mayStayUp(reached);
  if (lacks && (!target || isReached) && reason.is === 'error')
    return {
      cause: sentences(cause, t`${lacks}, which it uses, has no running task.`),
      remedy: t`First get ${lacks} running. If it still exits after that, read its whole log.`,
    };
  const service = listOf(regained);
  if (service && (!target || isReached) && reason.is === 'error')
    return {
      cause: sentences(
        cause,
        regained.length > 1
          ? t`Tasks of ${service}, which it uses, had just ended.`
          : t`A task of ${service}, which it uses, had just ended.`,
        prospect(service),
      ),
      remedy: '',
    };
  if (!target || reason.is !== 'error') return { cause, remedy };
  return {
    cause: sentences(cause, t`Its request to ${target} had just failed.`, isReached && prospect(target)),
    remedy: isReached
      ? ''
      : t`First find out why it cannot reach ${target}, and whether the other services that it uses run. If it still exits after that, read its whole log.`,
  };
}

const keptOptions = (): string =>
  t`A volume keeps the options that it was created with, so remove it from each node to change them.`;

function nfsCheck(why: string): string {
  if (/invalid argument|no such host|simulated/.test(why))
    return t`Check the options: addr= names the server, and device is a colon and the exported folder.`;
  return why.includes('timed out')
    ? t`Check that no firewall drops port 2049/tcp of the NFS server.`
    : t`Check that the NFS server runs and exports the folder to this node.`;
}

function rejection(
  service: string,
  { reason, node: host, error: message, image: pinned, similar }: FindingFigures['task-rejected'],
): Explanation {
  const [error, image, node] = [errorText(message), shortImageName(pinned), host ?? ''];
  // The kernel's reason ends Docker's long error.
  const why = error.replace(/^.*: /, '');
  switch (reason) {
    case 'no-image':
      if (similar)
        return {
          cause: t`The node cannot pull ${image}. Did you mean ${similar}?`,
          remedy: t`Correct the name with docker service update --image ${similar} ${service}, or in the stack file. An image that you built has to be pushed to a registry.`,
        };
      return {
        cause: t`The node cannot pull its image. Last error: ${error}.`,
        remedy: t`Check the name and the tag with docker pull ${image}. An image that you built has to be pushed to a registry.`,
      };
    case 'no-login':
    case 'wrong-login':
      return explanationOf(loginAdvice(reason, pinned));
    case 'platform':
      return explanationOf(platformAdvice());
    case 'bind-source':
      return explanationOf(bindAdvice(error, node));
    case 'nfs-mount':
      return {
        cause: t`${node} cannot mount the NFS volume: ${why}.`,
        remedy: sentences(nfsCheck(why), keptOptions()),
      };
    case 'volume-mount':
      return {
        cause: t`${node} cannot mount the volume: ${why}.`,
        remedy: sentences(
          t`Check the volume's options with docker volume inspect on ${node}. The folder of a bound volume must exist on every node that may run the task.`,
          keptOptions(),
        ),
      };
    case 'port-taken':
      return {
        cause: t`Something else on ${node} already uses its host-mode port.`,
        remedy: t`Publish another port, or free this one. A container, another program or the routing mesh may hold it.`,
      };
    case 'no-address':
      return {
        cause: t`A node needs an address of its own on each overlay network of its tasks, and ${node} had none.`,
        remedy: t`Run fewer tasks on that network, or move the service to one with a larger subnet.`,
      };
    case 'disk-full':
      return {
        cause: t`The disk of ${node} was full at the last attempt.`,
        remedy: t`If it still is, free space on ${node}.`,
      };
    case null:
      return { cause: t`Last error: ${error}.`, remedy: t`Correct what the error names with docker service update.` };
  }
}
