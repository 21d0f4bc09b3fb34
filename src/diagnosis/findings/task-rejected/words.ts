/** The user-facing text for the finding that a task's container cannot start. `figures` is the data from rule.ts. */

import { plural, t } from '@lingui/core/macro';
import { REGISTRY_ON_HOST } from '../../../docker/image-reference.ts';
import { programMismatchIn } from '../../../docker/program-mismatch.ts';
import type { FindingFigures } from '../../../protocol/finding.ts';
import { bindAdvice, loginAdvice, platformAdvice, registryAdvice } from '../../words/container-remedies.ts';
import { errorText, shortImageName } from '../../words/docker-terms.ts';
import { runCommand } from '../../words/findings/remedy.ts';
import { type Explanation, explanationOf, type FindingTextBuilder } from '../../words/findings/words.ts';
import { explainMismatch } from '../../words/mismatches/mismatch-text.ts';
import { taskName } from '../../words/names.ts';

export const words: FindingTextBuilder<'task-rejected'> = ({ subject: { name: service }, figures }) => {
  const { count } = figures;
  const task = taskName(figures.task, figures.node);
  return {
    symptom: figures.isJob
      ? t`The tasks of the job ${service} cannot be started.`
      : plural(count, { one: `${task} cannot be started.`, other: `# tasks of ${service} cannot be started.` }),
    ...rejection(service, figures),
  };
};

const keptOptions = (): string =>
  t`A volume keeps the options that it was created with, so remove it from each node to change them.`;

function nfsCheck(why: string): string {
  if (/invalid argument|no such host|simulated/.test(why))
    return t`Check the options: \`addr=\` names the server, and \`device\` is a colon and the exported folder.`;
  return why.includes('timed out')
    ? t`Check that no firewall drops port 2049/tcp of the NFS server.`
    : t`Check that the NFS server runs and exports the folder to this node.`;
}

function notInOwnRegistry(image: string, error: string): Explanation {
  const address = image.slice(0, image.indexOf('/'));
  return {
    cause: t`The node cannot pull its image: the registry at ${address} is not running, or does not have it.`,
    details: t`Last error: “${error}”.`,
    remedy: [
      t`Check the name and the tag with \`docker pull ${image}\`.`,
      t`Push the image while the registry runs. A new task of the registry starts empty, unless it has the same volume.`,
    ],
  };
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
      if (!similar && REGISTRY_ON_HOST.test(image)) return notInOwnRegistry(image, error);
      return {
        cause: similar
          ? t`The node cannot pull ${image}: did you mean ${similar}?`
          : t`The node cannot pull its image: is ${image} misspelt, or was it built and never pushed?`,
        details: !similar && t`Last error: “${error}”.`,
        remedy: [
          similar
            ? runCommand(`docker service update --image ${similar} ${service}`)
            : t`Check the name and the tag with \`docker pull ${image}\`.`,
          t`In a stack, correct the file too. An image that you built has to be pushed to a registry.`,
        ],
      };
    case 'no-registry':
      return explanationOf(registryAdvice(image, node));
    case 'no-login':
    case 'wrong-login':
      return explanationOf(loginAdvice(reason, pinned));
    case 'platform':
      return explanationOf(platformAdvice());
    case 'bind-source':
      return explanationOf(bindAdvice(error, node));
    case 'nfs-mount':
      return {
        cause: t`${node} cannot mount the NFS volume: “${why}”.`,
        remedy: [nfsCheck(why), keptOptions()],
      };
    case 'volume-mount':
      return {
        cause: t`${node} cannot mount the volume: “${why}”.`,
        remedy: [
          t`Check the volume's options. The folder of a bound volume must exist on every node that may run the task.`,
          keptOptions(),
        ],
      };
    case 'port-taken':
      return {
        cause: t`Something else on ${node} already uses its host-mode port.`,
        remedy: t`Publish another port, or free this one. A container, another program or the routing mesh may hold it.`,
      };
    case 'network-name':
      return {
        cause: t`${node} probably has a local network with the name of the task's overlay.`,
        remedy: t`Look for it with \`docker network ls\` on ${node}. Remove it if nothing needs it, or use an overlay with another name.`,
      };
    case 'no-address':
      return {
        cause: t`${node} had no address of its own on the task's overlay network.`,
        remedy: t`Run fewer tasks on that network, or move the service to one with a larger subnet.`,
      };
    case 'disk-full':
      return {
        cause: t`The disk of ${node} was full at the last attempt.`,
        remedy: t`If it still is, free space on ${node}.`,
      };
    case null: {
      const mismatch = programMismatchIn(message);
      if (mismatch) return explainMismatch(mismatch);
      const program = /exec: "(.+)": (executable file not found|stat .* no such file)/.exec(error)?.[1];
      if (!program)
        return { cause: t`Last error: “${error}”.`, remedy: t`Update the service to correct what the error names.` };
      return {
        cause: t`Its image has no program named \`${program}\`.`,
        remedy: t`Name a program that the image has.`,
      };
    }
  }
}
