/**
 * Words a mismatch (`protocol/mismatch.ts`). The cause is one sentence that sets what was given against what would have
 * worked. It follows the symptom of any finding, so it does not depend on that.
 */
import { t } from '@lingui/core/macro';
import type { ContainerRefusal } from '../../../protocol/connection-view.ts';
import type {
  FileMismatch,
  Mismatch,
  NameMismatch,
  ProgramMismatch,
  ScopeMismatch,
} from '../../../protocol/mismatch.ts';
import type { Explanation } from '../findings/words.ts';
import { code, shortList } from '../wording.ts';
import { explainLogin } from './login-text.ts';

/** The mismatches of a file and of a scope also depend on their command, and have files of their own. */
export function explainMismatch(mismatch: Exclude<Mismatch, FileMismatch | ScopeMismatch>): Explanation {
  switch (mismatch.of) {
    case 'login':
      return explainLogin(mismatch);
    case 'name':
      return { ...explainName(mismatch), ...variableText(mismatch) };
    case 'address':
      return explainAddress(mismatch.refusal);
    case 'program':
      return explainProgram(mismatch);
  }
}

function explainName({ meant, known, ...mismatch }: NameMismatch): Explanation {
  const [given, name, names] = [code(mismatch.given), code(meant?.name ?? ''), shortList(known.map(code))];
  const rename = t`Write ${name} in place of ${given} in the caller's variables, command or code.`;
  const remedy = t`Check that a service has that name and a running task, and that both are on the same overlay network.`;
  switch (meant?.by) {
    case 'container-name':
      return {
        cause: t`${given} is a \`container_name\`, which Swarm ignores, so use the service's name, ${name}.`,
        remedy: rename,
      };
    case 'image':
      return { cause: t`${given} is only the name of an image, so use the service's name, ${name}.`, remedy: rename };
    case 'task':
      return {
        cause: t`${given} names a single task or container, so use the service's name, ${name}.`,
        remedy: rename,
      };
    case 'spelling': {
      const similar = meant.name;
      return { cause: t`Did you mean ${similar}?`, remedy: rename };
    }
    case 'network':
      return {
        cause: t`That name is unknown on the caller's networks, because ${name} is on none of them.`,
        remedy: t`Put both on one overlay network: list it under \`networks\` of each service in the stack file, or attach it with \`docker service update --network-add\`.`,
      };
    case undefined:
      return {
        cause: names
          ? t`That name is unknown on the caller's networks, which have ${names}.`
          : t`That name is unknown on the caller's networks.`,
        remedy,
      };
  }
}

/** Says which variable to change, if that is known. */
function variableText({ meant, known, ...mismatch }: NameMismatch): Partial<Explanation> {
  if (!mismatch.variable) return {};
  const [given, variable] = [code(mismatch.given), code(mismatch.variable)];
  const [name, names] = [code(meant?.name ?? ''), shortList(known.map(code))];
  const remedy = t`Write ${name} in place of ${given} in ${variable}.`;
  switch (meant?.by) {
    case 'container-name':
      return {
        cause: t`${given} is a \`container_name\`, which Swarm ignores, so write ${name} in ${variable}.`,
        remedy,
      };
    case 'image':
      return { cause: t`${given} is only the name of an image, so write ${name} in ${variable}.`, remedy };
    case 'task':
      return { cause: t`${given} names a single task or container, so write ${name} in ${variable}.`, remedy };
    case 'spelling': {
      const similar = meant.name;
      return { cause: t`Did you mean ${similar} in ${variable}?`, remedy };
    }
    case 'network':
      return {};
    case undefined:
      return names
        ? { cause: t`That name in ${variable} is unknown on the caller's networks, which have ${names}.` }
        : {};
  }
}

function explainAddress(refusal: ContainerRefusal): Explanation {
  if (refusal.is === 'loopback')
    return {
      cause: t`The program listens only on 127.0.0.1, inside its container, and not on 0.0.0.0.`,
      remedy: t`Make the program listen on 0.0.0.0.`,
    };
  if (refusal.is === 'other-address') {
    const addresses = shortList(refusal.addresses);
    return {
      cause: t`The program listens only on ${addresses}, and the call went to another address of its container.`,
      remedy: t`Make the program listen on 0.0.0.0.`,
    };
  }
  if (refusal.is !== 'other-port')
    return {
      cause:
        refusal.is === 'old-task'
          ? t`The call reached a task that was started before that port was published.`
          : t`The call reached a container in which no program was listening.`,
      remedy: t`Its program may still be starting. Give the service a health check, so that it gets requests only once it is ready.`,
    };
  const [port, ports] = [String(refusal.port), shortList(refusal.listening.map(String))];
  return {
    cause: refusal.followsExpose
      ? t`The call reached port ${port} of a stand-in, which listens only on ${ports} because of EXPOSE in your Dockerfile.`
      : t`The call reached port ${port} of a container whose program listens on ${ports}.`,
    remedy: t`Call the port on which the program listens, or make it the target port. Check that the image is the right one.`,
  };
}

function explainProgram({ first, needsShell }: ProgramMismatch): Explanation {
  const word = code(`"${first} …"`);
  if (needsShell) {
    const form = code(`sh -c "${first} …"`);
    return {
      cause: t`The quoted ${word} is taken as one program's name, so hand it to a shell: ${form}.`,
      remedy: t`In a list, \`sh\`, \`-c\` and the command line are three items.`,
    };
  }
  return {
    cause: t`The quoted ${word} is taken as one program's name, so split it into separate words.`,
    remedy: t`On a command line, remove the quotes. In a list, give the program and each argument an item of its own.`,
  };
}
