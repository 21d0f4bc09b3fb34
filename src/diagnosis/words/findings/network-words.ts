/** The words for findings about links, ports, overlay networks and requests. */

import { plural, t } from '@lingui/core/macro';
import type { ContainerRefusal } from '../../../protocol/connection-view.ts';
import type { Finding, FindingFigures } from '../../../protocol/finding.ts';
import type { BlockedBy } from '../../../protocol/firewall.ts';
import { idleRemedy, mtuRemedy, overlapRemedy } from '../network-remedies.ts';
import { dropDetailText, dropReasonText } from '../reasons.ts';
import { listOf } from '../wording.ts';
import { outageRemedy, outageText } from './outage-text.ts';
import { type FindingWords, sentences, type WordsTable } from './words.ts';

type Code =
  | 'partition'
  | 'link-degraded'
  | 'vxlan-blocked'
  | 'port-blocked'
  | 'mtu-mismatch'
  | 'subnet-overlap'
  | 'address-unreachable'
  | 'idle-timeout'
  | 'server-errors'
  | 'requests-failing';

const listRules = (by: BlockedBy = 'INPUT'): string =>
  by === 'ufw' ? 'sudo ufw status verbose' : `sudo iptables -S ${by}`;

export const networkWords: WordsTable<Code> = {
  partition: ({ figures }) => {
    const {
      link: [from, to],
      pairs,
      disconnected,
      unreachable = [],
    } = figures;
    const { symptom, cause } = cutText(figures);
    const managers = listOf(unreachable);
    return {
      symptom,
      cause: sentences(
        cause,
        managers &&
          plural(unreachable.length, {
            one: `The manager ${managers} is marked Unreachable.`,
            other: `The managers ${managers} are marked Unreachable.`,
          }),
      ),
      command: pairs === 0 ? 'ip link show eth0' : `ping -c 1 ${to}`,
      host: from,
      remedy: disconnected ? outageRemedy(disconnected, 'cable') : t`Restore the links.`,
    };
  },
  'link-degraded': ({ figures }) => {
    const {
      link: [from, to],
      pairs,
    } = figures;
    return {
      symptom: degradedText(figures),
      cause: sentences(
        pairs > 1 && plural(pairs - 1, { one: 'One more link is degraded.', other: '# more links are degraded.' }),
        figures.isOneWay ? t`A connection needs both directions.` : t`All traffic between these hosts uses it.`,
      ),
      command: `ping -c 10 ${to}`,
      host: from,
      remedy: figures.isClogged ? t`Restore the links.` : restoreQuality(),
    };
  },
  'vxlan-blocked': ({ subject: { name: node }, figures: { port, by, from } }) => {
    const senders = listOf(from ?? []);
    return {
      symptom: firewallText(node, `${port}/udp`, from),
      cause: from
        ? t`That port carries overlay traffic as VXLAN, so no such packet from ${senders} reaches ${node}. The managers do not check that port.`
        : t`That port carries overlay traffic as VXLAN, so no such packet from another node reaches ${node}. The managers do not check that port.`,
      command: listRules(by),
      host: node,
      remedy: openPort(node, `${port}/udp`, by),
    };
  },
  'port-blocked': ({ subject: { name: node }, figures }) => {
    const port = `${figures.port}/${figures.protocol}`;
    const uses = {
      management: t`Other managers and agents need that port to reach this manager.`,
      gossip: t`Gossip uses that port to tell the nodes where the tasks are.`,
      published: t`A service publishes that port, so clients cannot enter at this node.`,
    };
    return {
      symptom: firewallText(node, port, figures.from),
      cause: uses[figures.carries],
      command: listRules(figures.by ?? (figures.carries === 'published' ? 'DOCKER-USER' : 'INPUT')),
      host: node,
      remedy: openPort(node, port, figures.by),
    };
  },
  'mtu-mismatch': ({ subject: { name: node }, figures }) => {
    const { network } = figures;
    const [mtu, needed] = [String(figures.mtu), String(figures.needed)];
    const [cause = '', recreate] = mtuRemedy(network, figures.mtu - 50);
    return {
      symptom: t`The MTU of ${node} is ${mtu}, but the network ${network} sends packets of up to ${needed} bytes.`,
      cause,
      command: 'ip link show eth0',
      host: node,
      remedy: sentences(t`Raise the MTU of ${node} to ${needed}, or lower the network's.`, recreate),
    };
  },
  'subnet-overlap': ({ subject: { name: network }, figures: { subnet, host, address, isIngress } }) => {
    const [cause = '', remedy = ''] = overlapRemedy(network, isIngress);
    return {
      symptom: t`The subnet of ${network}, ${subnet}, contains the address of ${host}, ${address}.`,
      cause,
      command: `docker network inspect ${network}`,
      remedy,
    };
  },
  'address-unreachable': ({ subject: { name: node }, figures: { address } }) => ({
    symptom: t`${node} advertises ${address}, at which no other host reaches it.`,
    cause: t`Other nodes use the advertised address to reach a manager, so they cannot join there.`,
    command: 'docker swarm join-token worker',
    remedy: t`If ${node} is the only manager, run docker swarm init --force-new-cluster there with another --advertise-addr. Otherwise it has to leave and join again.`,
  }),
  'idle-timeout': ({ subject: { name: service }, figures: { target, idleSeconds: seconds } }) => {
    const [cause = '', remedy = ''] = idleRemedy(target);
    return {
      symptom: t`A connection from ${service} to ${target} was lost after ${seconds} s without traffic.`,
      cause,
      command: `docker service logs ${service}`,
      remedy,
    };
  },
  'server-errors': ({ subject: { name: service }, figures }) => {
    const [port, status] = [String(figures.port), String(figures.status)];
    return {
      symptom: t`${service} answers clients on port ${port} with HTTP ${status}.`,
      cause: t`Their requests arrive, and the program reports an error. Swarm does not look at the replies.`,
      command: `docker service logs --tail 20 ${service}`,
      remedy: t`Read the reply and the log of ${service}. Check its settings and the services that it calls.`,
    };
  },
  'requests-failing': ({ subject: { name: service }, figures }, cause) => {
    const { from, target, detail } = figures;
    const port = String(figures.port);
    const entry =
      detail && 'node' in detail
        ? detail.node
        : (figures.via ?? ((detail && 'from' in detail && detail.from) || 'localhost'));
    const address = figures.port > 0 ? `${target}:${port}` : target;
    return {
      symptom:
        from === null
          ? t`Client requests to ${service} on port ${port} fail.`
          : t`Requests from ${from} to ${address} fail.`,
      cause: figures.isPassedOn
        ? t`${service} cannot answer in time, because a request between the services fails.`
        : failureCause(figures, cause),
      command: from === null ? `curl -m 2 ${entry}:${port}` : `docker service logs ${from}`,
      ...(figures.tryFrom && { host: figures.tryFrom }),
      remedy: cause ? '' : failureRemedy(service, figures),
    };
  },
};

export const restoreQuality = (): string =>
  t`Restore the links. If tc has changed them, undo that where it was run: sudo tc qdisc del dev eth0 root.`;

export function firewallText(node: string, port: string, from?: readonly string[]): string {
  if (!from) return t`A firewall on ${node} blocks port ${port}.`;
  const senders = listOf(from);
  return t`A firewall on ${node} blocks port ${port} from ${senders}.`;
}

export function openPort(node: string, port: string, by?: BlockedBy): string {
  if (by === 'ufw') return t`Allow port ${port} in ufw on ${node}. If a rule denies it, delete that rule.`;
  return sentences(
    t`Open port ${port} on ${node}.`,
    by && t`The first rule that matches decides, so delete one that drops it, or insert yours with iptables -I.`,
  );
}

function cutText({
  cutOff,
  link: [from, to],
  pairs,
  disconnected,
  unrelated = 0,
  isOneWay,
}: FindingFigures['partition']): Pick<FindingWords, 'symptom' | 'cause'> {
  const apart = t`A cut link stops no host, but the two sides cannot reach each other.`;
  if (disconnected)
    return {
      symptom: outageText(disconnected, 'cable'),
      cause: pairs === 0 ? t`Its containers keep running, but no client reaches them.` : apart,
    };
  const node = listOf(cutOff);
  if (node)
    return {
      symptom: t`A partition has cut off ${node}.`,
      cause: sentences(
        plural(cutOff.length, {
          one: `A cut link stops no host, but ${node} reaches no manager that is part of a majority.`,
          other: `A cut link stops no host, but ${node} reach no manager that is part of a majority.`,
        }),
        unrelated > 0 && plural(unrelated, { one: 'One other link is cut too.', other: '# other links are cut too.' }),
      ),
    };
  if (pairs === 1 && isOneWay)
    return {
      symptom: t`The link from ${from} to ${to} is cut.`,
      cause: t`Only that direction is cut, but a connection needs both.`,
    };
  return {
    symptom: plural(pairs, {
      one: `The link between ${from} and ${to} is cut.`,
      other: `# links are cut, such as the one between ${from} and ${to}.`,
    }),
    cause: apart,
  };
}

/** Beside packet loss, a shorter delay would only distract. */
const WORTH_NAMING_MS = 100;

function degradedText({
  link: [from, to],
  isClogged,
  loss,
  delayMs,
  jitterMs,
  isOneWay,
}: FindingFigures['link-degraded']): string {
  if (isClogged) return t`The link from ${from} to ${to} is clogged.`;
  const link = isOneWay ? t`The link from ${from} to ${to}` : t`The link between ${from} and ${to}`;
  const percent = Number((loss * 100).toFixed(3));
  const most = Math.round(delayMs + (jitterMs ?? 0));
  if (loss > 0 && most >= WORTH_NAMING_MS)
    return jitterMs
      ? t`${link} loses ${percent}% of its packets, and delays each by up to ${most} ms.`
      : t`${link} loses ${percent}% of its packets, and delays each by ${delayMs} ms.`;
  if (loss > 0) return t`${link} loses ${percent}% of its packets.`;
  return jitterMs
    ? t`${link} delays each packet by up to ${most} ms.`
    : t`${link} delays each packet by ${delayMs} ms.`;
}

function refusalText(refusal: ContainerRefusal): string {
  if (refusal.is === 'old-task') return t`Some reach an old task, which was started before that port was published.`;
  if (refusal.is !== 'other-port') return t`They arrive, but no program listens on the target port.`;
  const [port, ports] = [String(refusal.port), listOf(refusal.listening.map(String))];
  return plural(refusal.listening.length, {
    one: `They arrive at port ${port} of a task, whose program listens on port ${ports}.`,
    other: `They arrive at port ${port} of a task, whose program listens on ports ${ports}.`,
  });
}

function failureRemedy(
  service: string,
  { reason, detail, refusal, isUnlearned, isByName, isUnpublished }: FindingFigures['requests-failing'],
): string {
  if (refusal?.is === 'other-port' && isByName)
    return t`A published port does not apply to a call by service name. Call the port on which the program listens, and check that the image is the right one.`;
  if (refusal?.is === 'other-port' && isUnpublished)
    return t`Call the port on which the program listens, and check that the image is the right one.`;
  if (refusal?.is === 'other-port')
    return t`Check that the target port is the one on which the program listens, and that the image is the right one.`;
  if (refusal)
    return t`Check the command and the log of the service that is called. Its program may still be starting.`;
  if (isUnlearned)
    return t`Gossip carries that news, which can take a minute. If it lasts, check port 7946 between the nodes.`;
  if (reason === 'name not found')
    return t`Check that a service has that name and a running task, and that both are on the same overlay network.`;
  if (detail?.code === 'firewall') {
    const { node } = detail;
    return t`Allow that traffic in the firewall of ${node}.`;
  }
  return detail?.code === 'server-silent'
    ? t`Read the log of ${service}. It may be waiting for another service.`
    : t`The Network view shows where a request ends.`;
}

function failureCause(
  {
    reason,
    detail,
    refusal,
    isUnlearned,
    isRemoved,
    hasOnlyOldTasks,
    hasStaleTasks,
  }: FindingFigures['requests-failing'],
  cause: Finding | undefined,
): string {
  if (isRemoved && !cause) return t`A service of that name has been removed.`;
  if (refusal && cause?.code === 'update-running') {
    const service = cause.subject.name;
    return sentences(refusalText(refusal), t`An update of ${service} is unfinished.`);
  }
  if (refusal) return refusalText(refusal);
  const result = dropReasonText(reason);
  const seen = detail ? dropDetailText(detail) : t`Result: ${result}.`;
  if (!cause && isUnlearned)
    return t`The service runs on a shared network, but the caller's node has not learned of its tasks.`;
  if (!cause && reason === 'name not found') return t`That name is unknown on the caller's networks.`;
  if (!cause) return detail?.code === 'firewall' ? seen : sentences(seen, t`The cause is unknown.`);
  const { name: service } = cause.subject;
  const node = service;
  if (cause.code === 'port-blocked' && cause.figures.carries === 'gossip')
    return t`Gossip is blocked on ${node}, so some nodes do not know where the tasks are.`;
  if (cause.code === 'partition' && !detail)
    return t`Gossip does not cross a partition, so some nodes do not know where the tasks are.`;
  if (cause.code === 'node-rejoining') return t`${node} is back, but has no overlay network until it has rejoined.`;
  // The node may have failed in another way since the request.
  const outage = 'outage' in cause.figures ? cause.figures.outage : null;
  if (outage === 'paused' && (!detail || detail.code === 'no-reply'))
    return sentences(
      outageText(node, outage),
      t`It takes no part in the gossip that tells the nodes where the tasks are.`,
    );
  if (cause.code === 'node-left' && cause.figures.isOff) return outageText(node, 'power');
  if (outage) return outageText(node, outage);
  if (cause.code === 'link-degraded' && detail && ['server-silent', 'no-reply'].includes(detail.code))
    return sentences(
      cause.figures.pairs > 1 ? t`Several links are degraded.` : degradedText(cause.figures),
      t`No reply arrived in time.`,
    );
  if (cause.subject.kind !== 'service') return seen;
  if (cause.code === 'task-paused') return t`A task of ${service} is paused, and does not answer.`;
  if (cause.code === 'scaled-to-zero') return t`${service} is scaled to 0 replicas.`;
  if (hasOnlyOldTasks)
    return t`All running tasks of ${service} were started before that port was published, so no node accepts it.`;
  if (reason === 'port not published' || cause.code === 'no-eligible-node' || cause.code === 'service-finished') {
    if (hasStaleTasks) return t`${service} has no running task on a node that the managers reach.`;
    return reason === 'port not published'
      ? t`${service} has no running task, so no node accepts its port.`
      : t`${service} has no running task.`;
  }
  return sentences(
    cause.code === 'update-running'
      ? t`An update of ${service} is unfinished.`
      : t`${service} has fewer working tasks than it wants.`,
    seen,
  );
}
