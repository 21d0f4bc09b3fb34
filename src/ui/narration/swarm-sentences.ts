/** What is said of the swarm's own affairs: its settings, certificates, locks and managers, and the secrets and configs that it keeps. */
import { t } from '@lingui/core/macro';
import { settingChanges } from './cluster-settings.ts';
import type { Facts } from './facts.ts';
import { because, listed, roleText, type Sentence, say } from './sentence.ts';

const entryText = (facts: Facts) => t`up to entry ${facts.text('index')}`;

/** The manager that an entry lets in or out; one that nobody knows any more is told by its place in Raft. */
function member(facts: Facts): string {
  const nodeId = facts.text('nodeId');
  return (
    facts.names.node(nodeId) ??
    (nodeId ? t`node ${nodeId.slice(0, 12)}` : t`member ${facts.text('raftId').slice(0, 12)}`)
  );
}

function certificateSentence(facts: Facts): Sentence {
  const role = facts.text('role');
  return say(
    role ? t`${facts.node} gets a ${roleText(role)}'s certificate.` : t`${facts.node} gets a certificate.`,
    facts.event.data?.newRoot === true ? t`The new root has signed it.` : '',
  );
}

function clusterSentence(facts: Facts): Sentence {
  const rotated = facts.list('rotated');
  if (rotated.length > 0)
    return say(
      t`The swarm has a new ${listed(rotated)}.`,
      rotated.some((key) => key.endsWith('token')) ? t`Nodes that have joined are not affected.` : '',
    );
  const changes = settingChanges(facts.event.data ?? {});
  return say(t`The swarm has new settings.`, because(changes.join(', ')));
}

function askedSentence(facts: Facts): Sentence {
  const count = facts.number('nodes') ?? 0;
  return say(
    t`${count} ${count === 1 ? t`node is` : t`nodes are`} to get new certificates.`,
    t`The new root signs them.`,
  );
}

function lockSentence(facts: Facts): Sentence {
  return facts.event.data?.locks === true
    ? say(t`${facts.host} locks its disk.`, t`After a restart it will need the unlock key.`)
    : say(t`${facts.host} no longer locks its disk.`);
}

/** `the`: what it is called at the beginning of a sentence. */
const kept = (what: string, the: string) => ({
  [`${what}.created`]: (facts: Facts) =>
    say(t`${the} ${facts.text('name')} is created.`, t`It goes only to nodes with a task that needs it.`),
  [`${what}.updated`]: (facts: Facts) => say(t`${the} ${facts.text('name')} has new labels.`),
  [`${what}.removed`]: (facts: Facts) => say(t`${the} ${facts.text('name')} is removed.`),
});

export const swarmSentences: Readonly<Record<string, (facts: Facts) => Sentence>> = {
  'cluster.updated': clusterSentence,
  'ca.rotation.started': () =>
    say(t`The swarm gets a new root certificate.`, t`Every node needs a new certificate now.`),
  'ca.rotation.asked': askedSentence,
  'ca.rotation.completed': () =>
    say(t`The new root certificate is in force.`, t`All nodes have certificates by it; both join tokens are new.`),
  'certificate.due': (facts) => say(t`${facts.host} asks for a new certificate.`, t`Its own is past half of its life.`),
  'certificate.root': (facts) => say(t`${facts.host} trusts the new root certificate.`),
  'node.certificate': certificateSentence,
  'keys.created': () => say(t`The swarm makes the keys of its networks.`),
  'keys.rotated': () => say(t`The swarm has new keys for its networks.`),
  'network.keys': (facts) => say(t`${facts.host} has the keys of the networks.`),

  'manager.unlock-key': lockSentence,
  'swarm.locked': (facts) =>
    say(t`${facts.host} is locked.`, t`It takes no part until somebody gives it the key: docker swarm unlock`),
  'swarm.unlock': (facts) => say(t`${facts.host} is unlocked.`),
  'swarm.expired': (facts) =>
    say(
      t`The certificate of ${facts.host} has run out.`,
      t`It cannot come back: it must leave the swarm and join anew.`,
    ),
  'swarm.force-new-cluster': (facts) =>
    say(
      t`${facts.host} goes on as the only manager.`,
      t`It keeps services, tasks and nodes; the other managers are out.`,
    ),

  'raft.snapshot': (facts) =>
    say(
      t`${facts.host} puts its log ${entryText(facts)} into a snapshot.`,
      t`What is in it need not be kept as entries.`,
    ),
  'raft.snapshot.restored': (facts) =>
    say(
      t`${facts.host} gets a snapshot ${entryText(facts)}.`,
      t`The entries that it lacks are no longer in the log of the leader.`,
    ),
  'raft.member.add': (facts) => say(t`${facts.host} counts ${member(facts)} among the managers.`),
  'raft.member.remove': (facts) => say(t`${facts.host} counts ${member(facts)} among the managers no more.`),
  'raft.log-lost': (facts) =>
    say(t`${facts.host} has lost its log.`, t`It cannot know what it has promised, so it joins as a new member.`),
  'manager.failed': (facts) => say(t`The manager on ${facts.host} stops.`, because(facts.text('error'))),

  ...kept('secret', t`The secret`),
  ...kept('config', t`The config`),
};
