/** What is said of the swarm's own affairs: its settings, certificates, locks and managers, and the secrets and configs that it keeps. */
import { settingChanges } from './cluster-settings.ts';
import type { Facts } from './facts.ts';
import { because, listed, roleText, type Sentence, say } from './sentence.ts';

const entryText = (facts: Facts) => `up to entry ${facts.text('index')}`;

/** The manager that an entry lets in or out; one that nobody knows any more is told by its place in Raft. */
function member(facts: Facts): string {
  const nodeId = facts.text('nodeId');
  return (
    facts.names.node(nodeId) ?? (nodeId ? `node ${nodeId.slice(0, 12)}` : `member ${facts.text('raftId').slice(0, 12)}`)
  );
}

function certificateSentence(facts: Facts): Sentence {
  const role = facts.text('role');
  return say(
    role ? `${facts.node} gets a ${roleText(role)}'s certificate.` : `${facts.node} gets a certificate.`,
    facts.event.data?.newRoot === true ? 'The new root has signed it.' : '',
  );
}

function clusterSentence(facts: Facts): Sentence {
  const rotated = facts.list('rotated');
  if (rotated.length > 0)
    return say(
      `The swarm has a new ${listed(rotated)}.`,
      rotated.some((key) => key.endsWith('token')) ? 'Nodes that have joined are not affected.' : '',
    );
  const changes = settingChanges(facts.event.data ?? {});
  return say('The swarm has new settings.', because(changes.join(', ')));
}

function askedSentence(facts: Facts): Sentence {
  const count = facts.number('nodes') ?? 0;
  return say(`${count} ${count === 1 ? 'node is' : 'nodes are'} to get new certificates.`, 'The new root signs them.');
}

function lockSentence(facts: Facts): Sentence {
  return facts.event.data?.locks === true
    ? say(`${facts.host} locks its disk.`, 'After a restart it will need the unlock key.')
    : say(`${facts.host} no longer locks its disk.`);
}

/** `the`: what it is called at the beginning of a sentence. */
const kept = (what: string, the: string) => ({
  [`${what}.created`]: (facts: Facts) =>
    say(`${the} ${facts.text('name')} is created.`, 'It goes only to nodes with a task that needs it.'),
  [`${what}.updated`]: (facts: Facts) => say(`${the} ${facts.text('name')} has new labels.`),
  [`${what}.removed`]: (facts: Facts) => say(`${the} ${facts.text('name')} is removed.`),
});

export const swarmSentences: Readonly<Record<string, (facts: Facts) => Sentence>> = {
  'cluster.updated': clusterSentence,
  'ca.rotation.started': () => say('The swarm gets a new root certificate.', 'Every node needs a new certificate now.'),
  'ca.rotation.asked': askedSentence,
  'ca.rotation.completed': () =>
    say('The new root certificate is in force.', 'All nodes have certificates by it; both join tokens are new.'),
  'certificate.due': (facts) => say(`${facts.host} asks for a new certificate.`, 'Its own is past half of its life.'),
  'certificate.root': (facts) => say(`${facts.host} trusts the new root certificate.`),
  'node.certificate': certificateSentence,
  'keys.created': () => say('The swarm makes the keys of its networks.'),
  'keys.rotated': () => say('The swarm has new keys for its networks.'),
  'network.keys': (facts) => say(`${facts.host} has the keys of the networks.`),

  'manager.unlock-key': lockSentence,
  'swarm.locked': (facts) =>
    say(`${facts.host} is locked.`, 'It takes no part until somebody gives it the key: docker swarm unlock'),
  'swarm.unlock': (facts) => say(`${facts.host} is unlocked.`),
  'swarm.expired': (facts) =>
    say(`The certificate of ${facts.host} has run out.`, 'It cannot come back: it must leave the swarm and join anew.'),
  'swarm.force-new-cluster': (facts) =>
    say(
      `${facts.host} goes on as the only manager.`,
      'It keeps services, tasks and nodes; the other managers are out.',
    ),

  'raft.snapshot': (facts) =>
    say(
      `${facts.host} puts its log ${entryText(facts)} into a snapshot.`,
      'What is in it need not be kept as entries.',
    ),
  'raft.snapshot.restored': (facts) =>
    say(
      `${facts.host} gets a snapshot ${entryText(facts)}.`,
      'The entries that it lacks are no longer in the log of the leader.',
    ),
  'raft.member.add': (facts) => say(`${facts.host} counts ${member(facts)} among the managers.`),
  'raft.member.remove': (facts) => say(`${facts.host} counts ${member(facts)} among the managers no more.`),
  'raft.log-lost': (facts) =>
    say(`${facts.host} has lost its log.`, 'It cannot know what it has promised, so it joins as a new member.'),
  'manager.failed': (facts) => say(`The manager on ${facts.host} stops.`, because(facts.text('error'))),

  ...kept('secret', 'The secret'),
  ...kept('config', 'The config'),
};
