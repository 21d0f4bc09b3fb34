/** The words for findings about one node. */
import { plural, t } from '@lingui/core/macro';
import type { Finding, NodeFigures } from '../../../protocol/finding.ts';
import { MANAGER_PORT } from '../../../protocol/swarm-ports.ts';
import { errorText } from '../docker-terms.ts';
import { listOf } from '../wording.ts';
import { firewallText } from './network-words.ts';
import { outageReason, outageRemedy, outageText } from './outage-text.ts';
import { sentences, type WordsTable } from './words.ts';

type Code =
  | 'join-pending'
  | 'node-silent'
  | 'node-down'
  | 'node-left'
  | 'node-removed'
  | 'node-orphaned'
  | 'node-rejoining'
  | 'node-drained'
  | 'node-paused'
  | 'node-idle'
  | 'manager-stopped'
  | 'rotation-blocked'
  | 'demotion-blocked'
  | 'disk-full'
  | 'disk-slow'
  | 'clock-wrong';

const NODE_LS = 'docker node ls';

export const nodeWords: WordsTable<Code> = {
  'join-pending': ({ subject: { name: node }, figures: { remotes, isManager, isAlone } }, cause) => {
    const address = listOf(remotes);
    const symptom = t`${node} has not finished joining a swarm.`;
    const leave = isManager ? 'docker swarm leave --force' : 'docker swarm leave';
    if (isAlone)
      return {
        symptom,
        cause: t`No other host is a manager, so there is no swarm to join.`,
        command: 'docker info',
        host: node,
        remedy: t`Run ${leave} on ${node}.`,
      };
    return {
      symptom,
      cause: isManager
        ? t`It has a manager’s certificate, but is not in the Raft group. A leader adds a manager only if it can connect to its advertised address.`
        : t`It has no certificate yet, and keeps trying ${address}.`,
      command: 'docker info',
      host: node,
      remedy: cause
        ? ''
        : isManager
          ? t`Check its --advertise-addr, and that a leader reaches port 2377 there. To give up, run docker swarm leave --force on ${node}.`
          : t`Check that the address is a manager’s, that ${node} reaches it, and that the swarm has a leader. To give up, run docker swarm leave on ${node}.`,
    };
  },
  'node-silent': ({ subject: { name: node }, figures }, cause) => {
    const { outage, also, agent, state, tasks, hasLeader } = figures;
    return {
      symptom: outage
        ? outageText(node, outage)
        : figures.isUnreachable && state === 'ready'
          ? t`The manager ${node} is unreachable.`
          : t`The managers do not hear from ${node}.`,
      cause: sentences(
        !outage && silenceCause(cause, agent),
        alsoText(also),
        state === 'down'
          ? t`It has been marked Down.`
          : hasLeader
            ? t`It is not marked Down yet.`
            : t`Without a working leader, nobody marks it Down.`,
        tasks > 0 &&
          plural(tasks, {
            one: 'The managers still count its task as running.',
            other: 'The managers still count its # tasks as running.',
          }),
      ),
      command: NODE_LS,
      remedy: absenceRemedy(node, figures, false, cause),
    };
  },
  'node-down': ({ subject: { name: node }, figures }, cause) => {
    const { outage, also, role, agent, isVoting, isRepaired, stillRunning, listed, otherLeader } = figures;
    return {
      symptom: t`${node} is marked Down.`,
      cause: otherLeader
        ? t`It works in the other swarm, which ${otherLeader} leads.`
        : sentences(
            outage
              ? outageReason(outage)
              : isRepaired
                ? t`A fault has been repaired. Unless another remains, it is Ready again once a leader has heard from it.`
                : silenceCause(cause, agent) ||
                  (agent
                    ? t`Its daemon runs, and its agent keeps trying the managers that it knows.`
                    : t`Its heartbeats stopped reaching the leader, for a reason that the managers cannot see.`),
            alsoText(also),
            stillRunning > 0 && stillRunningText(stillRunning),
            listed > 0 &&
              plural(listed, {
                one: 'docker service ls still counts its task as running.',
                other: 'docker service ls still counts its # tasks as running.',
              }),
            role === 'manager' &&
              !isVoting &&
              t`It still counts as a manager, so the swarm tolerates one failure fewer.`,
          ),
      command: NODE_LS,
      remedy: otherLeader || isRepaired ? '' : absenceRemedy(node, figures, true, cause),
    };
  },
  'node-left': ({
    subject: { id, name: node },
    figures: { role, outage, isDown, hasRejoined, twin, isOff, hasNoManager, isBeingDemoted },
  }) => {
    // Two entries of one name can only be told apart by id.
    const entry = twin ? id.slice(0, 12) : node;
    return {
      symptom: hasRejoined
        ? t`An old entry of ${node} remains, and the host has joined as a new node.`
        : outageText(node, outage),
      cause: sentences(
        isOff && outageReason('power'),
        isDown
          ? t`The entry stays in the list as Down until you remove it.`
          : !hasNoManager && t`The managers were not told, so they treat it as a silent node.`,
        role === 'manager' &&
          !hasNoManager &&
          (isBeingDemoted
            ? t`Its demotion is unfinished, so it still counts as a manager that does not vote.`
            : t`It was not demoted, so it still counts as a manager that does not vote.`),
      ),
      command: NODE_LS,
      remedy: hasNoManager
        ? ''
        : isBeingDemoted
          ? t`Once it is a worker and Down, run docker node rm ${entry}.`
          : removal(entry, role, isDown),
    };
  },
  'node-removed': ({
    subject: { name: node },
    figures: { isManager, stillRunning, isFrozen, isDisconnected, isOnlyManager },
  }) => ({
    symptom: t`${node} was removed from the swarm, but has not left it.`,
    cause: sentences(
      isOnlyManager
        ? t`${node} is the only manager, and still leads it.`
        : t`Removing a node only deletes its entry. The managers now refuse its agent.`,
      alsoText(isDisconnected && ['cable']),
      stillRunning > 0 && stillRunningText(stillRunning),
    ),
    command: 'docker info',
    host: node,
    remedy: sentences(
      isFrozen && outageRemedy(node, 'paused'),
      isDisconnected && outageRemedy(node, 'cable'),
      isOnlyManager
        ? t`Promote another node. If ${node} leaves before that one is a manager, the swarm's state is lost.`
        : isManager
          ? t`Run docker swarm leave --force on ${node}. After that it can join again.`
          : t`Run docker swarm leave on ${node}. After that it can join again.`,
    ),
  }),
  'node-orphaned': ({ subject: { name: node } }) => ({
    symptom: t`${node} still belongs to a swarm that no longer exists.`,
    cause: t`Its managers are gone, and the swarm that another docker swarm init has created does not know it.`,
    command: 'docker info',
    host: node,
    remedy: t`Run docker swarm leave on ${node}. After that it can join again.`,
  }),
  'node-rejoining': ({ subject: { name: node }, figures }) => ({
    symptom: figures.isHealed
      ? t`Restored links have given ${node} a way back, and it has not rejoined the swarm yet.`
      : t`${node} is back, and has not rejoined the swarm yet.`,
    cause:
      figures.role === 'manager'
        ? t`A manager has rejoined once it leads, or follows a leader that has heard from it.`
        : t`It has rejoined once a leader has heard from it.`,
    command: NODE_LS,
    remedy: '',
  }),
  'node-drained': ({ subject: { name: node }, figures: { tasks } }) => ({
    symptom: t`${node} is drained.`,
    cause:
      tasks > 0
        ? plural(tasks, { one: 'One of its tasks has not ended yet.', other: '# of its tasks have not ended yet.' })
        : t`A drained node stays in the swarm, but gets no tasks.`,
    command: NODE_LS,
    remedy: t`To use it again, run docker node update --availability active ${node}.`,
  }),
  'node-paused': ({ subject: { name: node }, figures: { lacks } }) => {
    const services = listOf(lacks);
    return {
      symptom: t`${node} is paused.`,
      cause: sentences(
        t`Pausing stops no task, but a paused node gets no new ones.`,
        services &&
          plural(lacks.length, {
            one: `The global service ${services} has no task there.`,
            other: `The global services ${services} have no task there.`,
          }),
      ),
      command: NODE_LS,
      remedy: t`To use it again, run docker node update --availability active ${node}.`,
    };
  },
  'node-idle': ({ subject: { name: node } }) => ({
    symptom: t`${node} is available, but runs no task.`,
    cause: t`Swarm does not rebalance, so only new tasks go there.`,
    command: `docker node ps ${node}`,
    remedy: t`Scale a service up, or restart its tasks with docker service update --force.`,
  }),
  'manager-stopped': ({ subject: { name: node }, figures }) => {
    const error = errorText(figures.error);
    return {
      symptom: t`The manager on ${node} has stopped.`,
      cause: t`Last error: ${error}.`,
      command: 'docker info',
      host: node,
      remedy: t`Remove the cause of the error. The daemon on ${node} keeps trying to start the manager again.`,
    };
  },
  'rotation-blocked': ({ subject: { name: node }, figures: { hasLeft } }) => ({
    command: "docker info --format '{{.Swarm.Cluster.RootRotationInProgress}}'",
    ...(hasLeft
      ? {
          symptom: t`The rotation of the root certificate cannot finish while an old entry of ${node} remains.`,
          cause: t`Every node in the list has to renew its certificate.`,
          remedy: t`Remove that entry.`,
        }
      : {
          symptom: t`The rotation of the root certificate cannot finish without ${node}.`,
          cause: t`Every node has to renew its certificate, and ${node} is Down.`,
          remedy: t`The rotation stops waiting for that node once it has returned, or its entry has been removed.`,
        }),
  }),
  'demotion-blocked': ({ subject: { name: node }, figures: { unreachable } }) => {
    const others = listOf(unreachable);
    return {
      symptom: t`The demotion of ${node} has not taken effect.`,
      cause: sentences(
        t`The leader removes a manager only if a majority of the remaining ones is reachable.`,
        plural(unreachable.length, { one: `${others} is Unreachable.`, other: `${others} are Unreachable.` }),
      ),
      command: 'docker node ls',
      remedy: t`Bring back or demote the Unreachable managers. The leader keeps trying.`,
    };
  },
  'disk-full': ({ subject: { name: node }, figures: { isManager, hasStoppedManager } }) => ({
    symptom: t`The disk of ${node} is full.`,
    cause: sentences(
      t`That stops no container, but no image can be pulled and no container created.`,
      hasStoppedManager
        ? t`Its manager has stopped, because it cannot write its Raft log.`
        : isManager && t`A manager stops at its next write.`,
    ),
    command: 'df -h',
    host: node,
    remedy: t`Free space on ${node}. In the simulation, that is an item in the node's menu.`,
  }),
  'disk-slow': ({ subject: { name: node }, figures }) => {
    const syncMs = String(figures.syncMs);
    return {
      symptom: t`The disk of ${node} takes ${syncMs} ms for each write.`,
      cause: t`A manager stores each vote and each Raft entry before it answers, so elections and changes that need it wait.`,
      command: NODE_LS,
      remedy: t`Give ${node} a faster disk, or stop whatever else keeps its disk busy.`,
    };
  },
  'clock-wrong': ({ subject: { name: node }, figures: { rate, aheadSeconds, silences } }) => {
    const seconds = String(Math.round(Math.abs(aheadSeconds)));
    const percent = String(Math.round(rate * 100));
    const time =
      aheadSeconds > 0
        ? t`The clock of ${node} is ${seconds} s ahead.`
        : t`The clock of ${node} is ${seconds} s behind.`;
    return {
      symptom: rate === 1 ? time : t`The clock of ${node} runs at ${percent}% of the true speed.`,
      cause:
        rate === 1
          ? t`Its timestamps are wrong, and a certificate can seem expired or not valid yet. Its timers are not affected.`
          : silences
            ? t`The leader expects heartbeats sooner than they are sent, so it can mark a working node Down.`
            : t`Its heartbeats and timeouts follow that clock.`,
      command: 'date',
      host: node,
      remedy: t`Correct the clock of ${node}.`,
    };
  },
};

export const stillRunningText = (count: number): string =>
  plural(count, {
    one: 'One old container still runs there, out of the managers’ reach.',
    other: '# old containers still run there, out of the managers’ reach.',
  });

function removal(entry: string, role: NodeFigures['role'], isDown: boolean): string {
  if (role === 'worker')
    return isDown ? t`Run docker node rm ${entry}.` : t`Once it is Down, run docker node rm ${entry}.`;
  return isDown
    ? t`Run docker node demote ${entry}, and then docker node rm ${entry}.`
    : t`Run docker node demote ${entry}, and once it is Down, docker node rm ${entry}.`;
}

const alsoText = (also: NodeFigures['also'] = []): string =>
  sentences(
    also.includes('cable') && t`It is also disconnected.`,
    also.includes('partition') && t`Its links to the managers are cut too.`,
  );

function absenceRemedy(
  node: string,
  { role, outage, also = [], agent }: NodeFigures,
  isDown: boolean,
  cause: Finding | undefined,
): string {
  if (outage === 'machine-removed') return removal(node, role, isDown);
  if (outage === 'error' && cause) return '';
  if (agent?.dropsReplies)
    return t`Accept replies on ${node}: sudo iptables -I INPUT -m conntrack --ctstate ESTABLISHED -j ACCEPT.`;
  if (agent?.error && !cause)
    return t`If the clocks are right, run docker swarm leave --force on ${node}, and join it again.`;
  // The finding that silences a working node has the remedy.
  if (agent || (!outage && silenceCause(cause))) return '';
  return sentences(...[outage, ...also].map((fault) => outageRemedy(node, fault)));
}

function silenceCause(cause: Finding | undefined, agent?: NodeFigures['agent']): string {
  if (agent?.dropsReplies) return t`Its firewall drops the managers’ replies.`;
  if (agent?.error) {
    const [error, node] = [agent.error, cause?.subject.name];
    return sentences(t`Its agent is refused: ${error}.`, node && t`The clock of ${node} is wrong.`);
  }
  const leader = agent?.cutFrom;
  if (leader) return t`Its link to the leader ${leader} is cut.`;
  if (cause?.code === 'clock-wrong') return t`A wrong clock makes its heartbeats come too late.`;
  if (cause?.code === 'link-degraded') return t`Its heartbeats are lost or delayed on a bad link.`;
  if (cause?.code === 'partition')
    return cause.figures.disconnected
      ? t`The only manager is disconnected.`
      : t`A link between it and a manager is cut.`;
  return cause?.code === 'port-blocked'
    ? firewallText(cause.subject.name, String(MANAGER_PORT), cause.figures.from)
    : '';
}
