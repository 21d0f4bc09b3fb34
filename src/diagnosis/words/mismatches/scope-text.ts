/** Says what a command acts on, and which command or host has what the user was looking for. */
import { t } from '@lingui/core/macro';
import { LISTS } from '../../../protocol/command-report.ts';
import type { ScopeMismatch } from '../../../protocol/mismatch.ts';
import type { Explanation } from '../findings/words.ts';
import { code, shortList } from '../wording.ts';

/** The verbs that containers and services have in common. */
const COMMON_VERBS = ['rm', 'logs', 'inspect', 'update'];

/** `node` is the host that ran the command. */
export function explainScope(mismatch: ScopeMismatch, command: string, node: string): Explanation {
  const verb = command.split(' ').at(-1) ?? '';
  switch (mismatch.is) {
    case 'other-hosts':
      return explainOtherHosts(mismatch, command, node);
    case 'service':
      return explainService(mismatch, command, verb);
    case 'stack': {
      const instead = code(`docker stack ps ${mismatch.name}`);
      return {
        cause: t`Compose sees only its own containers on ${node}, so use ${instead} for the stack.`,
        command: 'docker stack ls',
      };
    }
    case 'container': {
      const { name, node: host } = mismatch;
      const instead = code(COMMON_VERBS.includes(verb) ? `docker ${verb} ${name}` : 'docker ps');
      return {
        cause: t`${name} is a plain container, not a service, so use ${instead} on ${host}.`,
        remedy: t`Only \`docker service create\` and \`docker stack deploy\` make services.`,
        command: 'docker ps',
        host,
      };
    }
    case 'swarm-object':
      return {
        cause: t`Compose starts plain containers, and only services get a swarm's secrets and configs, so use \`docker stack deploy\`.`,
        remedy: t`To stay with Compose, replace \`external: true\` with \`file:\` and a path.`,
        command: '',
      };
    case 'member':
      return explainMember(mismatch, node);
  }
}

function explainOtherHosts(
  mismatch: ScopeMismatch & { is: 'other-hosts' },
  command: string,
  node: string,
): Explanation {
  const { objects, service } = mismatch;
  const nodes = shortList(mismatch.nodes);
  if (service) {
    const instead = `docker service ps ${service}`;
    return {
      cause: t`It sees only this node's containers, while \`${instead}\` shows tasks on ${nodes}.`,
      remedy: t`For \`docker exec\` or \`docker logs\`, switch to the terminal of a node that runs a task.`,
      command: instead,
    };
  }
  const causes = {
    containers: () => t`It sees only the containers on ${node}, so run it on ${nodes}.`,
    volumes: () => t`It sees only the volumes on ${node}, so run it on ${nodes}.`,
    images: () => t`It sees only the images on ${node}, so run it on ${nodes}.`,
  };
  const listing = objects === 'volumes' ? 'docker volume ls' : 'docker ps -a';
  return { cause: causes[objects](), command: LISTS.test(command) ? command : listing, host: mismatch.nodes[0] };
}

function explainService({ name, node }: { name: string; node?: string }, command: string, verb: string): Explanation {
  if (command.startsWith('docker stack ')) {
    const instead = verb === 'services' ? 'docker service ls' : `docker service ${verb} ${name}`;
    return { cause: t`${name} is a service and not a stack, so use \`${instead}\`.`, command: 'docker stack ls' };
  }
  const instead = serviceCommandFor(verb, name);
  return {
    cause: instead
      ? t`${name} is a service, not a container, so use \`${instead}\`.`
      : node
        ? t`${name} is a service, not a container, so use a name from \`docker ps\` on ${node}.`
        : t`${name} is a service, not a container, so use a name from \`docker ps\`.`,
    remedy: t`On a manager, use a command for services, such as \`docker service logs ${name}\`. On the task's node, use a name that \`docker ps\` shows.`,
    command: `docker service ps ${name}`,
  };
}

/** Returns the command that does to a service what this verb does to a container, if there is one. */
function serviceCommandFor(verb: string, service: string): string | null {
  if (COMMON_VERBS.includes(verb)) return `docker service ${verb} ${service}`;
  if (verb === 'restart') return `docker service update --force ${service}`;
  return ['start', 'stop', 'kill'].includes(verb) ? 'docker service scale' : null;
}

function explainMember({ role, outsider }: ScopeMismatch & { is: 'member' }, node: string): Explanation {
  return {
    cause: outsider
      ? t`${node} is already in this swarm, so type the join command on another host, such as ${outsider}.`
      : t`${node} is already in this swarm, and the join command is for another host.`,
    remedy:
      role === 'manager'
        ? t`Do not follow Docker's advice to leave: that takes a manager from the swarm, and ends it with the last.`
        : t`To make it a manager, run \`docker node promote ${node}\` on a manager.`,
    command: 'docker node ls',
  };
}
