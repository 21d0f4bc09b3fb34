/** Explains why Docker refused a command. Docker's own message stays in the terminal, so these sentences give the rule behind it. */

import { t } from '@lingui/core/macro';
import { onlyReads } from '../../../protocol/command-report.ts';
import type { FindingFigures } from '../../../protocol/finding.ts';
import { immutableAdvice } from '../../words/container-remedies.ts';
import {
  anyAddressCause,
  anyAddressRemedy,
  dotEnvRemedy,
  leaderCause,
  quorumRemedy,
  startOrderRemedy,
} from '../../words/findings/refusal-words.ts';
import { type FindingWords, sentences } from '../../words/findings/words.ts';
import { listOf } from '../../words/wording.ts';

type Explanation = Omit<FindingWords, 'symptom'>;

const explain = (cause: string, remedy: string, command: string, host?: string): Explanation => ({
  cause,
  remedy,
  command,
  ...(host && { host }),
});

/** `node` is the host whose daemon the command was for. */
export function explainRefusal(
  { command, reason, names, user, similar, manager, isOnLaptop, hasAutolock }: FindingFigures['command-refused'],
  node: string,
): Explanation {
  const name = listOf(names);
  const hint = similar && t`A similar name is ${similar}.`;
  switch (reason) {
    case 'worker':
      return explain(
        t`${node} is a worker. Only managers hold the swarm's state, so only they can show or change it.`,
        t`Run the command on a manager of its swarm, if one is left.`,
        'docker info',
        node,
      );
    case 'no-swarm':
    case 'no-manager-here':
      return explain(
        t`${node} is not in a swarm. Services, stacks and nodes exist only in swarm mode.`,
        manager
          ? sentences(
              t`Run the command on a manager, such as ${manager}.`,
              isOnLaptop
                ? t`eval $(docker-machine env ${manager}) sends this terminal's commands there.`
                : t`docker swarm join adds ${node} to its swarm.`,
            )
          : t`Start a swarm with docker swarm init, or join one with docker swarm join.`,
        'docker info',
        node,
      );
    case 'nothing-to-leave':
      return explain(t`${node} is not in a swarm, so there is nothing to leave.`, '', 'docker info', node);
    case 'in-swarm':
      return explain(
        t`A node belongs to one swarm at a time, and ${node} had already entered one.`,
        sentences(
          t`To start or join another swarm, run docker swarm leave first. A manager needs --force for that, and leaving deletes its copy of the swarm's state.`,
          command === 'docker swarm init' &&
            !hasAutolock &&
            t`To recover from a lost quorum and keep the services, add --force-new-cluster on a manager instead.`,
        ),
        'docker info',
        node,
      );
    case 'joining':
      return explain(
        t`${node} is still trying to join a swarm, and has not reached it.`,
        t`To give up that attempt, run docker swarm leave on ${node}.`,
        'docker info',
        node,
      );
    case 'locked':
      return explain(
        t`${node} is locked. With autolock, a manager that restarts cannot decrypt its state without the unlock key.`,
        t`Run docker swarm unlock on ${node}, and enter the key.`,
        'docker info',
        node,
      );
    case 'bad-token':
      return explain(
        t`A node needs one of the swarm's two current join tokens, complete and unchanged.`,
        t`Copy the whole command that docker swarm join-token prints on a manager.`,
        'docker swarm join-token worker',
      );
    case 'no-manager-there':
      return explain(
        t`${node} could not connect to that address. A node joins through a running manager, by default on port 2377.`,
        t`Use the address that docker swarm join-token prints on a manager, and check that ${node} reaches it.`,
        'docker swarm join-token worker',
      );
    case 'no-leader':
      return explain(
        sentences(leaderCause(), t`${node} knew of no leader. Electing one takes more than half of the managers.`),
        quorumRemedy(),
        'docker info',
        node,
      );
    case 'timed-out':
      if (onlyReads(command))
        return explain(
          sentences(leaderCause(), t`${node} got no answer from a leader in time.`),
          t`Repeat the command once the swarm has a leader.`,
          'docker info',
          node,
        );
      return explain(
        t`${node} got no answer from a leader in time. A change may have taken effect all the same, or may do so later.`,
        t`Once the swarm has a leader, check the result before you repeat the command.`,
        'docker node ls',
      );
    case 'lost-leadership':
      return explain(
        t`The manager that got the change was no longer the leader, or stepped down before a majority had confirmed it. It takes effect only if the next leader has it in its log.`,
        t`Once the swarm has a leader, check the result before you repeat the command.`,
        'docker node ls',
      );
    case 'manager-stopped':
      return explain(
        t`The manager on ${node} stopped while the command was waiting for its answer.`,
        t`Check the result on a manager before you repeat the command.`,
        'docker info',
        node,
      );
    case 'out-of-contact':
      return explain(
        sentences(leaderCause(), t`${node} is out of contact with the leader.`),
        t`Run the command on another manager.`,
        'docker info',
        node,
      );
    case 'out-of-sequence':
      return explain(
        t`The object changed between the command's read and its write. Swarm rejects a write that is based on an old version.`,
        t`Run the command again.`,
        '',
      );
    case 'service-name':
      return explain(
        t`A service named ${name} already exists. Names are unique in a swarm, whatever their case.`,
        t`Change it with docker service update, or choose another name.`,
        'docker service ls',
      );
    case 'container-name':
      return explain(
        t`The name ${name} was taken on ${node}. A container keeps its name until it is removed, even after it has stopped.`,
        t`Remove the old container with docker rm, or choose another name.`,
        'docker ps -a',
        node,
      );
    case 'network-name':
      return explain(
        t`${node} already had a network named ${name}.`,
        command === 'docker stack deploy'
          ? t`A stack uses an existing network only if its file declares it as external. Do that, or remove the network with docker network rm.`
          : t`If it has the driver that you need, use it. Otherwise remove it with docker network rm, or choose another name.`,
        'docker network ls',
        node,
      );
    case 'file-name': {
      const [cause, remedy] = immutableAdvice();
      return explain(
        sentences(t`The name ${name} is taken, whatever its case.`, cause),
        remedy,
        'docker config ls; docker secret ls',
      );
    }
    case 'service-port':
      return explain(
        t`${user} already publishes port ${name}. The routing mesh needs its port on every node, so it cannot share it with another service.`,
        t`Publish another port, or remove this one from ${user}.`,
        'docker service ls',
      );
    case 'host-port':
      return explain(
        t`Port ${name} was taken on ${node}. A container, another program or the routing mesh already used it.`,
        sentences(
          t`Publish another port, or stop what uses this one.`,
          command === 'docker run' &&
            t`If this attempt has left a container, remove it with docker rm before you use its name again.`,
        ),
        'ss -ltn',
        node,
      );
    case 'host-address':
      return explain(anyAddressCause(), anyAddressRemedy(), '');
    case 'not-attachable':
      return explain(
        t`${name} is not attachable. Only services can use a swarm network that was created without --attachable.`,
        name === 'ingress'
          ? t`The ingress network cannot be made attachable. Use an overlay network of your own.`
          : t`Create the network again with -d overlay --attachable, or with attachable: true in the stack file. It cannot be changed in place.`,
        `docker network inspect -f '{{.Attachable}}' ${name}`,
      );
    case 'local-network':
      return explain(
        t`${name} exists only on ${node}. A service needs a network that the whole swarm knows.`,
        t`Remove ${name}, and create it again with -d overlay. In a stack file, set its driver to overlay instead.`,
        'docker network ls',
        node,
      );
    case 'external-network':
      return explain(
        t`The stack file declares ${name} as external, so Docker expects it to exist and does not create it.`,
        t`Run docker network create -d overlay ${name}, and deploy again.`,
        'docker network ls',
      );
    case 'network-going':
      return explain(
        t`${name} was still being removed. A node lists a network until its containers have stopped, so the deployment did not create it again.`,
        t`After docker stack rm, wait until docker network ls no longer lists ${name}. Then deploy again.`,
        'docker network ls',
        node,
      );
    case 'no-network':
      return explain(
        sentences(
          t`The swarm has no network named ${name}. A network that is local to one node, such as a bridge, does not count.`,
          hint,
        ),
        t`Check the name, which in a stack begins with the stack's. Or remove any local network of that name, and create one with docker network create -d overlay.`,
        'docker network ls',
      );
    case 'unknown-network':
      return explain(
        sentences(t`${node} found no network named ${name}.`, hint),
        t`Check the name. A removed network stays listed until its containers have stopped. A worker knows an overlay network only while one of its containers uses it.`,
        'docker network ls',
        node,
      );
    case 'no-service':
      return explain(
        sentences(t`The swarm has no service named ${name}.`, hint),
        t`Use the whole name that docker service ls shows. In a stack, it begins with the stack's name.`,
        'docker service ls',
      );
    case 'no-node':
      return explain(
        sentences(t`The swarm has no node named ${name}.`, hint),
        t`Use a host name or an ID that docker node ls shows. A host is a node only once it has joined.`,
        'docker node ls',
      );
    case 'ambiguous-node':
      return explain(
        t`Several nodes are named ${name}, or have an ID that begins so. A host gets a new node each time it joins.`,
        t`Use the whole ID that docker node ls shows.`,
        'docker node ls',
      );
    case 'no-stack':
      return explain(
        sentences(t`The swarm has no task of a stack named ${name}.`, hint),
        t`Check the name that you gave docker stack deploy, and that the stack wants any replicas. For a single service, run docker service ps.`,
        'docker stack ls',
      );
    case 'no-secret':
      return explain(
        t`The swarm has no secret named ${name}.`,
        t`Check the name, which in a stack begins with the stack's. Or create it first with docker secret create.`,
        'docker secret ls',
      );
    case 'no-config':
      return explain(
        t`The swarm has no config named ${name}.`,
        t`Check the name, which in a stack begins with the stack's. Or create it first with docker config create.`,
        'docker config ls',
      );
    case 'no-container':
      return explain(
        sentences(
          t`${node} has no container named ${name}.`,
          user
            ? t`That is the ID of the task ${user}, not of its container.`
            : hint || t`A daemon knows only the containers on its own node.`,
        ),
        t`Use a name or an ID that docker ps shows on that node. The name of a task's container ends with the task's ID.`,
        'docker ps -a',
        node,
      );
    case 'service-as-container':
      return explain(
        t`${name} is a service, not a container. The containers of its tasks have longer names.`,
        t`On a manager, use a docker service command, such as docker service logs ${name}. On the task's node, use a name that docker ps shows.`,
        `docker service ps ${name}`,
      );
    case 'no-volume':
      return explain(
        sentences(t`${node} has no volume named ${name}.`, hint || t`A volume belongs to one node.`),
        t`Check the name, and run the command on the node whose container used the volume.`,
        'docker volume ls',
        node,
      );
    case 'no-image':
      return explain(
        sentences(t`The registry has no image ${name} that ${node} may pull.`, similar && t`Did you mean ${similar}?`),
        t`Check the name and the tag. A private image needs docker login, and one that was built on another node has to be pushed to a registry first.`,
        'docker image ls',
        node,
      );
    case 'network-in-use':
      return explain(
        sentences(
          t`A network cannot be removed while a service, a task or a container uses it.`,
          user && t`The service ${user} uses it.`,
        ),
        t`Remove or disconnect what uses it, wait for the containers to stop, and try again.`,
        user ? `docker service inspect --pretty ${user}` : name ? `docker network inspect ${name}` : 'docker ps',
        node,
      );
    case 'immutable':
      return explain(...immutableAdvice(), 'docker config ls; docker secret ls');
    case 'file-in-use':
      return explain(
        t`${name} is used by ${user}. A config or secret stays as long as a service refers to it, because new tasks need it.`,
        t`Take it out of the service first, with docker service update and --secret-rm or --config-rm.`,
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
        t`Without --force, Swarm removes only a node that is Down, and ${name} was not.`,
        t`A failed node is marked Down by itself, and a working one after docker swarm leave. Try again once ${name} is Down.`,
        'docker node ls',
      );
    case 'not-demoted':
      return explain(
        t`A manager counts towards the quorum, even while it is down. Only a worker can be removed.`,
        t`Demote ${name} first, with docker node demote. That is allowed if the other managers are enough for a quorum.`,
        'docker node ls',
      );
    case 'last-manager':
      return explain(
        t`A swarm needs at least one manager, because only managers hold its state.`,
        t`Promote another node first.`,
        'docker node ls',
      );
    case 'costs-quorum':
      return explain(
        t`Without that manager, too few of the remaining ones would be reachable to form a majority.`,
        t`Bring unreachable managers back, or demote those first. After a promotion, wait until that node is Reachable.`,
        'docker node ls',
      );
    case 'last-manager-leaves':
      return explain(
        t`${node} is the only manager. If it leaves, the swarm's services, networks, configs and secrets are lost.`,
        t`To end the swarm, add --force. To keep it, promote another node and demote ${node} first.`,
        'docker node ls',
      );
    case 'needed-manager-leaves':
    case 'manager-leaves':
      return explain(
        t`A manager that leaves still counts towards the quorum, as one that never answers.`,
        reason === 'manager-leaves'
          ? t`Run docker node demote ${node} first, and then leave.`
          : t`First bring back the missing managers, or demote those that are gone for good. Then run docker node demote ${node}, and leave.`,
        'docker node ls',
      );
    case 'cut-off-manager-leaves':
      return explain(
        t`${node} is out of contact with the leader, so it would not learn of a demotion.`,
        t`Bring it back in contact, and demote it if nobody has yet. Or add --force, and then demote and remove its entry on another manager.`,
        'docker node ls',
      );
    case 'removed-manager-leaves':
      return explain(
        t`It still believes that it is a manager, although the swarm does not list it.`,
        t`Run docker swarm leave --force on ${node}. After that it can join again.`,
        'docker node ls',
      );
    case 'mode-change':
      return explain(
        t`A service keeps the mode that it was created with, such as replicated or global.`,
        t`Remove the service, and create it again in the other mode.`,
        'docker service ls',
      );
    case 'not-replicated':
      return explain(
        t`A global service has no number of replicas. It runs one task on every eligible node.`,
        t`Use constraints to choose its nodes.`,
        'docker service ls',
      );
    case 'no-previous-spec':
      return explain(
        t`A rollback restores the spec from before the last update, and Swarm has none for this service.`,
        t`Set what you want with docker service update.`,
        '',
      );
    case 'depends-on-condition':
      return explain(
        t`Conditions in depends_on work only with docker compose. A stack accepts a plain list, and ignores that too.`,
        sentences(t`Remove depends_on.`, startOrderRemedy()),
        '',
      );
    case 'env-not-read':
      return explain(
        t`The stack file needs ${name}. Unlike docker compose, docker stack deploy does not read .env to fill in variables.`,
        dotEnvRemedy(),
        '',
      );
  }
}
