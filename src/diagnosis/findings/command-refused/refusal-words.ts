/** Explains why Docker refused a command. Its own message is in the terminal, so these give the rule behind it. */

import { t } from '@lingui/core/macro';
import { onlyReads } from '../../../protocol/command-report.ts';
import type { FindingFigures } from '../../../protocol/finding.ts';
import { immutableAdvice, registryAdvice } from '../../words/container-remedies.ts';
import { outageRemedy } from '../../words/findings/outage-text.ts';
import {
  anyAddressCause,
  anyAddressRemedy,
  dotEnvRemedy,
  startOrderRemedy,
} from '../../words/findings/refusal-words.ts';
import { DEMOTE, leaveSwarm, type Remedy, runCommand } from '../../words/findings/remedy.ts';
import type { Explanation } from '../../words/findings/words.ts';
import { shortList } from '../../words/wording.ts';
import { explainInput } from './input-words.ts';
import { counterpartOf } from './misplaced-options.ts';

/** `command` lets the user check the cause, on `host`. If omitted it is a default listing, and '' offers none. */
const explain = (cause: string, remedy: Remedy, command?: string, host?: string): Explanation => ({
  cause,
  remedy,
  command,
  host,
});

const JOIN_TOKEN = 'docker swarm join-token worker';

const joinRemedy = (node: string): Remedy => [
  runCommand(JOIN_TOKEN),
  t`On a manager, that prints the whole command for ${node}, with the address that it has to reach.`,
];

function counterpartText(given: string, name: string): string {
  const { option, command = '' } = counterpartOf(given, name) ?? {};
  return option ? t`Use \`${option}\` in place of \`${name}\`.` : t`The option \`${name}\` belongs to \`${command}\`.`;
}

function pruneText(command: string, node: string): string {
  if (command.includes(' volume '))
    return t`It removes only unused volumes on ${node}, and named ones only with \`--all\`.`;
  if (command.includes(' image '))
    return t`It removes only unused images on ${node}, and tagged ones only with \`--all\`.`;
  return command.includes(' network ')
    ? t`It removes only the networks that you have created and that nothing uses.`
    : t`It looks only at ${node}, and found nothing to remove there.`;
}

/**
 * `node` is the host that ran the command. `names` are the objects in Docker's error, and `user` is what holds on to
 * them, such as the service that uses a port.
 */
export function explainRefusal(
  { command, reason, names, user, similar, manager, isOnLaptop, hasAutolock }: FindingFigures['command-refused'],
  node: string,
): Explanation {
  const name = shortList(names);
  const orSimilar = (cause: string): string => (similar ? t`${name} was not found: did you mean ${similar}?` : cause);
  const explainOnNode = (cause: string, remedy?: Remedy): Explanation => explain(cause, remedy, 'docker info', node);
  switch (reason) {
    case 'worker':
      return explainOnNode(
        t`${node} is a worker, and only managers can show or change the swarm.`,
        t`Run the command on a manager of its swarm, if one is left.`,
      );
    case 'no-swarm':
    case 'no-manager-here':
      if (!manager)
        return explainOnNode(
          t`${node} is not in a swarm yet: \`docker swarm init\` starts one.`,
          runCommand('docker swarm init', { host: node }),
        );
      return explainOnNode(
        t`${node} is not in a swarm, so run the command on a manager, such as ${manager}.`,
        isOnLaptop
          ? t`\`eval $(docker-machine env ${manager})\` sends this terminal's commands there.`
          : joinRemedy(node),
      );
    case 'nothing-to-leave':
      return explainOnNode(t`${node} is not in a swarm, so there is nothing to leave.`);
    case 'in-swarm':
      return explainOnNode(t`A node belongs to one swarm at a time, and ${node} had already entered one.`, [
        t`To start or join another swarm, run \`docker swarm leave\` first. A manager needs \`--force\` for that, and leaving deletes its copy of the swarm's state.`,
        command === 'docker swarm init' &&
          !hasAutolock &&
          t`To recover from a lost quorum and keep the services, add \`--force-new-cluster\` on a manager instead.`,
      ]);
    case 'joining':
      return explainOnNode(
        t`${node} is still trying to join a swarm, and has not reached it.`,
        leaveSwarm(node, false, 'giving-up'),
      );
    case 'locked':
      return explainOnNode(
        t`${node} is locked until \`docker swarm unlock\` gets the key.`,
        outageRemedy(node, 'locked'),
      );
    case 'bad-token':
      return explain(
        t`A node needs one of the swarm's two current join tokens, complete and unchanged.`,
        joinRemedy(node),
        JOIN_TOKEN,
      );
    case 'no-manager-there':
      return explain(
        t`${node} could not connect to that address, which has to be a running manager's, by default with port 2377.`,
        joinRemedy(node),
        JOIN_TOKEN,
      );
    case 'join-at-loopback':
      return explain(
        t`${name} is ${node} itself, so use the manager's address on the network.`,
        joinRemedy(node),
        JOIN_TOKEN,
      );
    case 'joiner-unreachable':
      return explain(
        t`The leader could not connect back to ${node} on port 2377: check its firewall and advertised address.`,
        t`Open 2377/tcp on ${node}, or correct its \`--advertise-addr\`, and join again.`,
        'sudo iptables -S INPUT',
        node,
      );
    case 'no-ingress':
      return explain(
        t`The routing mesh needs an ingress network: \`docker network create -d overlay --ingress ingress\`.`,
        [
          runCommand('docker network create -d overlay --ingress ingress'),
          t`A port with \`mode=host\` needs no such network.`,
        ],
        'docker network ls',
      );
    case 'dnsrr-with-mesh':
      return explain(
        t`The routing mesh needs a virtual IP, so with \`dnsrr\` a port can be published only in host mode.`,
        [
          command === 'docker stack deploy'
            ? t`Remove \`endpoint_mode: dnsrr\`, or write each port in the long syntax, with \`mode: host\`.`
            : t`Use \`--endpoint-mode vip\`, or publish each port as \`mode=host,published=PORT,target=PORT\`.`,
          command === 'docker service update' &&
            t`If the service publishes a port already, remove that in the same command, with \`--publish-rm TARGET_PORT\`.`,
          t`A port in host mode is open only on the nodes that run a task, and allows one task per node.`,
        ],
        '',
      );
    case 'second-ingress':
      return explain(
        t`The routing mesh has only one ingress network, so remove the old one first.`,
        t`It can be removed once no service publishes a port through it.`,
        'docker network ls',
      );
    case 'no-leader':
      if (command === 'docker swarm join')
        return explainOnNode(
          t`The manager that ${node} asked knew of no leader.`,
          t`Repeat the command once the swarm has a leader.`,
        );
      return explainOnNode(t`${node} knew of no leader, and electing one takes more than half of the managers.`, {
        is: 'await-election',
      });
    case 'timed-out':
    case 'lost-leadership':
      if (onlyReads(command))
        return explainOnNode(
          t`${node} got no answer from a leader in time.`,
          t`Repeat the command once the swarm has a leader.`,
        );
      return explain(
        t`No leader confirmed the change, but it may take effect all the same.`,
        t`Once the swarm has a leader, check the result before you repeat the command.`,
      );
    case 'manager-stopped':
      return explainOnNode(
        t`The manager on ${node} stopped while the command was waiting for its answer.`,
        t`Check the result on a manager before you repeat the command.`,
      );
    case 'out-of-contact':
      return explainOnNode(t`${node} is out of contact with the leader.`, t`Run the command on another manager.`);
    case 'out-of-sequence':
      return explain(t`Something else changed the object at the same time.`, t`Run the command again.`, '');
    case 'service-name':
      return explain(
        t`A service named ${name} already exists.`,
        t`Update that service, or choose a name that differs in more than case.`,
        'docker service ls',
      );
    case 'container-name':
      return explain(
        t`The name ${name} was taken on ${node}, where even a stopped container keeps its name.`,
        t`Remove the old container with \`docker rm ${name}\`, or choose another name.`,
        'docker ps -a',
        node,
      );
    case 'network-name':
      return explain(
        t`${node} already had a network named ${name}.`,
        command === 'docker stack deploy'
          ? t`A stack uses an existing network only if its file declares it as external. Do that, or remove the network with \`docker network rm ${name}\`.`
          : t`If it has the driver that you need, use it. Otherwise remove it with \`docker network rm ${name}\`, or choose another name.`,
        'docker network ls',
        node,
      );
    case 'file-name':
      return explain(
        t`The name ${name} is taken, and the content of a config or secret never changes.`,
        immutableAdvice()[1],
        'docker config ls; docker secret ls',
      );
    case 'service-port':
      return explain(
        t`${user} already publishes port ${name}, and the routing mesh cannot share a port between services.`,
        t`Publish another port, or remove this one from ${user}.`,
        'docker service ls',
      );
    case 'host-port':
      return explain(
        user
          ? t`The service ${user} publishes port ${name} on every node.`
          : t`Port ${name} was taken on ${node} by a container, another program or the routing mesh.`,
        t`Publish another port, or stop what uses this one. If this attempt has left a container, remove it before you use its name again.`,
        'ss -ltn',
        node,
      );
    case 'host-address':
      return explain(anyAddressCause(), anyAddressRemedy(), '');
    case 'not-attachable':
      return explain(
        t`${name} is not attachable: without \`--attachable\`, only services can use a swarm network.`,
        name === 'ingress'
          ? t`The ingress network cannot be made attachable. Use an overlay network of your own.`
          : t`Create the network again with \`-d overlay --attachable\`, or with \`attachable: true\` in the stack file. It cannot be changed in place.`,
        `docker network inspect -f '{{.Attachable}}' ${name}`,
      );
    case 'local-network':
      return explain(
        t`${name} exists only on ${node}, but a service needs an overlay network.`,
        t`Run \`docker network rm ${name}\`. Then create it with \`-d overlay\`, or deploy again with \`driver: overlay\` in the stack file.`,
        'docker network ls',
        node,
      );
    case 'external-network':
      return explain(
        t`The stack file declares ${name} as external, so Docker expects it to exist and does not create it.`,
        [runCommand(`docker network create -d overlay ${name}`), t`Then deploy again.`],
        'docker network ls',
      );
    case 'network-going':
      return explain(
        t`${name} was still being removed, so the deployment did not create it again.`,
        t`Wait until \`docker network ls\` no longer lists ${name}. Then deploy again.`,
        'docker network ls',
        node,
      );
    case 'no-network':
      return explain(
        orSimilar(t`The swarm has no network named ${name}, and a service needs one made with \`-d overlay\`.`),
        t`Check the name, which in a stack begins with the stack's. Or remove any local network of that name, and create one with \`docker network create -d overlay ${name}\`.`,
        'docker network ls',
      );
    case 'unknown-network':
      return explain(
        orSimilar(t`${node} found no network named ${name}.`),
        t`Check the name. A removed network stays listed until its containers have stopped. A worker knows an overlay network only while one of its containers uses it.`,
        'docker network ls',
        node,
      );
    case 'no-service':
      return explain(
        orSimilar(t`The swarm has no service named ${name}.`),
        t`Use the whole name that \`docker service ls\` shows. In a stack, it begins with the stack's name.`,
        'docker service ls',
      );
    case 'no-node':
      return explain(
        orSimilar(t`The swarm has no node named ${name}.`),
        t`Use a host name or an ID that \`docker node ls\` shows. A host is a node only once it has joined.`,
      );
    case 'no-machine':
      return explain(orSimilar(t`There is no machine named ${name}.`), null, 'docker-machine ls');
    case 'machine-name':
      return explain(t`A machine named ${name} exists already.`, null, 'docker-machine ls');
    case 'ambiguous-node':
      return explain(
        t`Several nodes are named ${name}, or have an ID that begins so.`,
        t`Use the whole ID that \`docker node ls\` shows.`,
      );
    case 'empty-stack':
      return explain(
        orSimilar(t`The swarm has no matching service in a stack named ${name}.`),
        t`Check the name of the stack, and any filter.`,
        'docker stack ls',
      );
    case 'has-role':
      return explain(
        user === 'manager' ? t`${name} is a manager already.` : t`${name} is a worker already.`,
        null,
        'docker node ls',
      );
    case 'nothing-to-prune':
      return explain(pruneText(command, node), null, 'docker system df', node);
    case 'has-state':
      return explain(
        command.endsWith('start') ? t`The container was already running.` : t`The container was not running.`,
        null,
        'docker ps -a',
        node,
      );
    case 'no-project':
      return explain(
        t`${node} has no container of the Compose project ${name}.`,
        t`Run it on the host and in the folder where the project was started. For a stack, use \`docker stack rm\`.`,
        'docker compose ls',
        node,
      );
    case 'no-stack':
      return explain(
        orSimilar(t`The swarm has no task of a stack named ${name}.`),
        t`Check the name of the stack, and that it wants any replicas. For a single service, run \`docker service ps ${name}\`.`,
        'docker stack ls',
      );
    case 'no-secret':
      return explain(
        t`The swarm has no secret named ${name}.`,
        t`Check the name, which in a stack begins with the stack's. Or create it first with \`docker secret create ${name} FILE\`.`,
        'docker secret ls',
      );
    case 'no-config':
      return explain(
        t`The swarm has no config named ${name}.`,
        t`Check the name, which in a stack begins with the stack's. Or create it first with \`docker config create ${name} FILE\`.`,
        'docker config ls',
      );
    case 'no-container':
      return explain(
        user === name
          ? t`${name} is a task, and its container has a longer name that only its own node knows.`
          : user
            ? t`That is the ID of the task ${user}, not of its container.`
            : orSimilar(t`${node} has no container named ${name}, and cannot see those of other nodes.`),
        t`Use a name or an ID that \`docker ps\` shows on that node. The name of a task's container ends with the task's ID.`,
        'docker ps -a',
        node,
      );
    case 'no-volume':
      return explain(
        orSimilar(t`${node} has no volume named ${name}, and cannot see those of other nodes.`),
        t`Check the name, and run the command on the node whose container used the volume.`,
        'docker volume ls',
        node,
      );
    case 'no-registry':
      return explain(...registryAdvice(name, node), 'docker service ls', node);
    case 'no-image':
      return explain(
        orSimilar(t`The registry has no image ${name} that ${node} may pull.`),
        t`Check the name and the tag. A private image needs \`docker login\`, and one that was built on another node has to be pushed to a registry first.`,
        'docker image ls',
        node,
      );
    case 'network-in-use':
      return explain(
        user
          ? t`A network cannot be removed while the service ${user} uses it.`
          : t`A network cannot be removed while a service, a task or a container uses it.`,
        t`Remove or disconnect what uses it, wait for the containers to stop, and try again.`,
        user ? `docker service inspect --pretty ${user}` : name ? `docker network inspect ${name}` : 'docker ps',
        node,
      );
    case 'immutable':
      return explain(...immutableAdvice(), 'docker config ls; docker secret ls');
    case 'file-in-use':
      return explain(
        t`${name} is used by ${user}, whose new tasks need it.`,
        t`Take it out of the service first, by an update with \`--secret-rm\` or \`--config-rm\`.`,
        `docker service inspect --pretty ${user.replaceAll(',', '')}`,
      );
    case 'volume-in-use':
      return explain(
        t`A volume cannot be removed while a container refers to it, even one that has stopped.`,
        t`Remove those containers first. If a service still runs tasks on this node, remove the service or its mount before that.`,
        `docker ps -a --filter volume=${name}`,
        node,
      );
    case 'not-down':
      return explain(
        t`Without \`--force\`, Swarm removes only a node that is Down, and ${name} was not.`,
        t`A failed node is marked Down by itself, and a working one after \`docker swarm leave\`. Try again once ${name} is Down.`,
      );
    case 'not-demoted':
      return explain(t`Only a worker can be removed, so demote the manager first.`, [
        t`Check that the other managers are enough for a quorum.`,
        runCommand(DEMOTE, { node: names.join(' '), when: 'advice-followed' }),
      ]);
    case 'last-manager':
      return explain(
        t`A swarm needs at least one manager, because only managers hold its state.`,
        t`Promote another node first.`,
      );
    case 'costs-quorum':
      return explain(
        t`Without that manager, too few of the remaining ones would be reachable to form a majority.`,
        t`Bring unreachable managers back, or demote those first. After a promotion, wait until that node is Reachable.`,
      );
    case 'last-manager-leaves':
      return explain(
        t`${node} is the only manager, so leaving ends the swarm and takes \`--force\`.`,
        t`To keep its services, networks, configs and secrets, promote another node and demote ${node} first.`,
      );
    case 'needed-manager-leaves':
    case 'manager-leaves':
      return explain(t`A manager that leaves still counts towards the quorum, so demote it first.`, [
        reason === 'needed-manager-leaves' &&
          t`First bring back the missing managers, or demote those that are gone for good.`,
        runCommand(DEMOTE, { node, when: reason === 'manager-leaves' ? undefined : 'advice-followed' }),
        leaveSwarm(node, false, 'advice-followed'),
      ]);
    case 'cut-off-manager-leaves':
      return explain(
        t`${node} is out of contact with the leader, so it would not learn of a demotion.`,
        t`Bring it back in contact, and demote it if nobody has yet. Or add \`--force\`, and then demote and remove its entry on another manager.`,
      );
    case 'removed-manager-leaves':
      return explain(t`It still believes that it is a manager, although the swarm does not list it.`, [
        leaveSwarm(node, true),
        t`After that it can join again.`,
      ]);
    case 'mode-change':
      return explain(
        t`A service keeps the mode that it was created with, such as replicated or global.`,
        t`Remove the service, and create it again in the other mode.`,
        'docker service ls',
      );
    case 'not-replicated':
      return explain(
        t`A global service has no number of replicas, because it runs one task on every eligible node.`,
        t`Use constraints to choose its nodes.`,
        'docker service ls',
      );
    case 'no-previous-spec':
      return explain(
        t`A rollback restores the spec from before the last update, and Swarm has none for this service.`,
        t`Update the service to the settings that you want.`,
        '',
      );
    case 'misplaced-option':
      return explain(counterpartText(command, name), null, `${command} --help`);
    case 'option-after-image':
      return explain(
        t`\`${name}\` came after the image, so Docker took it for the container's command.`,
        t`Put Docker's own options before the image.`,
        '',
      );
    case 'push-denied':
      return explain(
        t`After \`docker login\`, the image's name has to begin with your account: \`docker tag IMAGE ACCOUNT/IMAGE\`.`,
        null,
        '',
      );
    case 'build-only':
      return explain(t`A stack builds nothing, so ${name} needs an \`image:\` that every node can pull.`, null, '');
    case 'container-verb':
      return explain(
        name === 'restart'
          ? t`To replace the tasks of a service, run \`docker service update --force SERVICE\`.`
          : t`A service is not stopped or started, but scaled: \`docker service scale SERVICE=COUNT\`.`,
        null,
        'docker service ls',
      );
    case 'port-twice':
      return explain(
        t`It publishes that port already, so add \`--publish-rm OLD_TARGET_PORT\` to the same command.`,
        null,
        'docker service ls',
      );
    case 'depends-on-condition':
      return explain(
        t`Conditions in \`depends_on\` work only with \`docker compose\`, and a stack ignores even a plain list.`,
        [t`Remove \`depends_on\`.`, startOrderRemedy()],
        '',
      );
    case 'env-not-read':
      return explain(
        t`The stack file needs ${name}, but only \`docker compose\` reads variables from .env.`,
        dotEnvRemedy(),
        '',
      );
    default:
      return explainInput(reason, name, user);
  }
}
