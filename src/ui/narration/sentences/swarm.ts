/** Sentences for membership, settings, certificates, keys, secrets and configs. */
import { plural, t } from '@lingui/core/macro';
import { rotationText, settingChanges } from '../../../diagnosis/words/cluster-settings.ts';
import { say } from '../../../diagnosis/words/wording.ts';
import type { SwarmPayloads } from '../../../protocol/event-payloads.ts';
import type { SentenceTable } from '../event-subjects.ts';

export const swarmSentences: SentenceTable<SwarmPayloads> = {
  'swarm.init': (_, { host }) => say(t`${host} initialised a swarm.`),
  'swarm.join': (_, { host }) => say(t`${host} is joining the swarm.`),
  'swarm.leave': ({ isRefused }, { host }) =>
    say(isRefused ? t`${host} could not join as a manager.` : t`${host} left the swarm.`),
  'swarm.force-new-cluster': (_, { host }) =>
    say(t`${host} forced a new cluster and is its only manager.`, t`Services, tasks and nodes are kept.`),
  'swarm.locked': (_, { host }) =>
    say(t`${host} is locked.`, t`It cannot rejoin until you run docker swarm unlock on it.`),
  'swarm.unlock': (_, { host }) => say(t`${host} was unlocked.`),
  'swarm.expired': (_, { host }) =>
    say(
      t`By its own clock, the certificate of ${host} has expired.`,
      t`If that clock is right, it must leave the swarm and join again.`,
    ),
  'manager.unlock-key': ({ locks }, { host }) =>
    locks
      ? say(t`${host} turned autolock on.`, t`It will need the unlock key after a restart.`)
      : say(t`${host} turned autolock off.`),
  'cluster.updated': (data) =>
    say(t`The swarm was updated.`, ...data.rotated.map(rotationText), ...settingChanges(data)),
  'ca.rotation.started': () => say(t`A root CA rotation started.`, t`Every node needs a new certificate.`),
  'ca.rotation.asked': ({ nodes }) =>
    say(
      plural(nodes, {
        one: 'The leader asked # node to renew its certificate.',
        other: 'The leader asked # nodes to renew their certificates.',
      }),
    ),
  'ca.rotation.completed': () => say(t`The root CA rotation is complete.`, t`Both join tokens have changed.`),
  'certificate.due': (_, { host }) =>
    say(t`${host} is renewing its certificate.`, t`More than half of its validity period has passed.`),
  'certificate.root': (_, { host }) => say(t`${host} trusts the new root CA.`),
  'node.certificate': ({ role, newRoot }, { node }) =>
    say(
      role === 'manager' ? t`${node} was issued a manager certificate.` : t`${node} was issued a worker certificate.`,
      newRoot ? t`The new root CA signed it.` : '',
    ),
  'keys.created': () => say(t`The leader created the network encryption keys.`),
  'keys.rotated': () => say(t`The leader rotated the network encryption keys.`),
  'secret.created': ({ name }) =>
    say(
      t`The secret ${name} was created.`,
      t`Every manager stores it. A worker receives it only with a task that uses it.`,
    ),
  'secret.updated': ({ name }) => say(t`The labels of the secret ${name} were updated.`),
  'secret.removed': ({ name }) => say(t`The secret ${name} was removed.`),
  'secret.delivered': ({ name }, { host }) => say(t`${host} received the secret ${name}.`),
  'secret.withdrawn': ({ name }, { host }) =>
    say(t`${host} discarded the secret ${name}.`, t`No task on this node uses it any more.`),
  'config.created': ({ name }) =>
    say(
      t`The config ${name} was created.`,
      t`Every manager stores it. A worker receives it only with a task that uses it.`,
    ),
  'config.updated': ({ name }) => say(t`The labels of the config ${name} were updated.`),
  'config.removed': ({ name }) => say(t`The config ${name} was removed.`),
  'config.delivered': ({ name }, { host }) => say(t`${host} received the config ${name}.`),
  'config.withdrawn': ({ name }, { host }) =>
    say(t`${host} discarded the config ${name}.`, t`No task on this node uses it any more.`),
};
