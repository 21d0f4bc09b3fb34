/** Sentences for networks, gossip and lost messages. */
import { plural, t } from '@lingui/core/macro';
import { shortContainerName, withoutPrefixLength } from '../../../diagnosis/words/docker-terms.ts';
import { linkFailureText } from '../../../diagnosis/words/reasons.ts';
import { captionLines, joinNames } from '../../../diagnosis/words/wording.ts';
import type { NetworkPayloads } from '../../../protocol/event-payloads.ts';
import type { SentenceTable } from '../event-subjects.ts';
import { messageName } from '../message-names.ts';

/** Says that `count` nodes learned the same news about an endpoint. */
export function endpointNewsText(
  { what, name, address, network }: NetworkPayloads['gossip.endpoint'],
  host: string,
  count = 1,
): string {
  const task = shortContainerName(name);
  switch (what) {
    case 'new':
    case 'changed':
      return plural(count, {
        one: `${host} learned the IP of ${task} on ${network}, ${address} (gossip).`,
        other: `# nodes learned the IP of ${task} on ${network}, ${address} (gossip).`,
      });
    case 'disabled':
      return plural(count, {
        one: `${host} learned that ${task} takes no new connections on ${network} (gossip).`,
        other: `# nodes learned that ${task} takes no new connections on ${network} (gossip).`,
      });
    case 'gone':
      return plural(count, {
        one: `${host} dropped the endpoint of ${task} on ${network} (gossip).`,
        other: `# nodes dropped the endpoint of ${task} on ${network} (gossip).`,
      });
  }
}

export const networkSentences: SentenceTable<NetworkPayloads> = {
  'network.created': ({ name }) => captionLines(t`The network ${name} was created.`),
  'network.removed': ({ name }) => captionLines(t`The network ${name} was removed.`),
  'network.allocated': ({ name, subnet }) =>
    captionLines(
      subnet
        ? t`The network ${name} was allocated the subnet ${subnet}.`
        : t`The network ${name} is local to each node and needs no subnet.`,
    ),
  'network.present': ({ name, vni }, { host }) =>
    captionLines(t`${host} joined the overlay network ${name} (VNI ${vni}).`),
  'network.absent': ({ name }, { host }) =>
    captionLines(t`${host} left the overlay network ${name}.`, t`No task on this node uses it any more.`),
  'network.keys': (_, { host }) => captionLines(t`${host} received the network encryption keys.`),
  'node.attached': (attachment, { node }) => {
    const count = attachment.addresses.length;
    const addresses = joinNames(attachment.addresses.map(withoutPrefixLength));
    if (count === 0) return captionLines(t`${node} released its overlay IP addresses.`);
    return captionLines(
      plural(count, {
        one: `${node} has the overlay IP address ${addresses}.`,
        other: `${node} has the overlay IP addresses ${addresses}.`,
      }),
    );
  },
  'attachment.created': ({ network }, { node }) =>
    captionLines(t`A standalone container on ${node} was attached to ${network}.`),
  'attachment.removed': (_, { node }) =>
    captionLines(t`A standalone container on ${node} was detached from an overlay network.`),
  'endpoint.enabled': (_, { host, container: task }) => captionLines(t`${host} added ${task} to service discovery.`),
  'endpoint.disabled': (_, { host, container: task }) =>
    captionLines(t`${host} removed ${task} from service discovery.`),
  'gossip.member.alive': ({ machine: member }, { host }) =>
    captionLines(t`${host} marked ${member} as alive (gossip).`),
  'gossip.member.suspect': ({ machine: member }, { host }) =>
    captionLines(
      t`${host} suspects that ${member} has failed (gossip).`,
      t`Its own probes, or those of a node that told it, got no reply.`,
    ),
  'gossip.member.failed': ({ machine: member }, { host }) =>
    captionLines(t`${host} marked ${member} as failed (gossip).`, t`It stops sending traffic to the tasks there.`),
  'gossip.member.left': ({ machine: member }, { host }) =>
    captionLines(t`${host} learned that ${member} has left (gossip).`),
  'gossip.endpoint': (news, { host, container: task }) => {
    if (!news.own) return captionLines(endpointNewsText(news, host));
    const { address, network } = news;
    const isUp = news.what === 'new' || news.what === 'changed';
    return captionLines(
      isUp
        ? t`${host} announced the IP of ${task} on ${network}, ${address} (gossip).`
        : t`${host} withdrew the endpoint of ${task} on ${network} (gossip).`,
    );
  },
  'gossip.unreadable': ({ from, key }, { host }) =>
    captionLines(t`${host} cannot decrypt gossip from ${from}.`, t`It does not have key ${key}.`),
  'net.dropped': ({ to, reasonCode, ...lost }, { host }) => {
    const message = messageName(lost.message);
    return captionLines(t`A message from ${host} to ${to} was lost (${message}).`, linkFailureText(reasonCode));
  },
};
